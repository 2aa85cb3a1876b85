package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.VertxException;
import java.io.IOException;
import java.util.function.BiConsumer;

/**
 * The step from an earlier model to a managed one; see {@code RaftModel.after}.
 *
 * @param version the group's version from which the later model runs
 * @param <E> the type of the earlier state
 * @param <S> the type of the later state
 */
record Conversion<E, S>(Model<E> earlier, int version, BiConsumer<E, S> convert) {
  /** Converts a replica of any predecessor of a model. Blocks, and may change the old state. */
  @SuppressWarnings("unchecked") // the replica has that model
  static <S> Replica<S> to(Model<S> model, Replica<?> replica) {
    return replica.model() == model ? (Replica<S>) replica : model.conversion().run(model, replica);
  }

  /**
   * Converts a copy and discards it, so that a faulty conversion stops one member, while a rollback
   * is possible, instead of all members at the switch.
   */
  static void rehearse(Model<?> model, Replica<?> copy) throws IOException {
    SnapshotFiles.requireTimers(model, copy.timers().all());
    to(model, copy);
  }

  private Replica<S> run(Model<S> later, Replica<?> replica) {
    Replica<E> old = to(earlier, replica);
    Replica<S> converted = old.successor(later);
    try {
      converted.managed().begin();
      convert.accept(old.state(), converted.state());
      converted.managed().commit();
    } catch (Exception | AssertionError | StackOverflowError e) {
      throw new VertxException(
          format(
              "the conversion to version %d threw %s: correct the function that was passed to"
                  + " after; the data is unchanged",
              version, e),
          e,
          true);
    }
    return converted;
  }
}
