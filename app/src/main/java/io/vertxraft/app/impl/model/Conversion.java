package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.VertxException;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.ReadBudget;
import io.vertxraft.app.impl.state.UntouchedRows;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.state.Thrown;
import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The step from an earlier model to one with rows; see {@code RaftModel.after}.
 *
 * @param version the group's version from which the later model runs
 * @param convert null if the later model is transactional, and takes over the rows as they are
 * @param <E> the type of the earlier state
 * @param <S> the type of the later state
 */
record Conversion<E, S>(Model<E> earlier, int version, BiConsumer<E, S> convert) {
  /**
   * Converts a replica of any predecessor of a model. Blocks, and may change the old state.
   *
   * @param formatVersion that of the group
   */
  static <S> Replica<S> to(Model<S> model, Replica<?> replica, int formatVersion) {
    boolean keeps = ModelCapability.KEPT_CONTAINERS.isIn(formatVersion);
    return to(model, replica, keeps ? UntouchedRows::keep : dropped -> {});
  }

  @SuppressWarnings("unchecked") // the replica has that model
  private static <S> Replica<S> to(
      Model<S> model, Replica<?> replica, Consumer<UntouchedRows> untouched) {
    return replica.model() == model
        ? (Replica<S>) replica
        : model.conversion().run(model, replica, untouched);
  }

  /**
   * Converts a copy of a snapshot and discards it, so that a faulty conversion stops one member,
   * while a rollback is possible, instead of all members at the switch. The log may hold the switch
   * already, so this refuses nothing that the switch accepts.
   */
  static void rehearse(Model<?> model, Replica<?> copy) throws IOException {
    SnapshotFiles.requireTimers(model, copy.timers().all());
    to(model, copy, copy.revisions().formatVersion());
  }

  /** Like {@link #rehearse}, for a group that has not switched; also refuses a loss of rows. */
  static void rehearsePending(Model<?> model, Replica<?> copy, int formatVersion)
      throws IOException {
    SnapshotFiles.requireTimers(model, copy.timers().all());
    to(model, copy, rows -> keepOrRefuse(rows, formatVersion));
  }

  private static void keepOrRefuse(UntouchedRows rows, int formatVersion) {
    String obstacle = rows.obstacle();
    if (obstacle == null && !ModelCapability.KEPT_CONTAINERS.isIn(formatVersion)) {
      obstacle = "keeping them needs " + ModelCapability.KEPT_CONTAINERS.remedy();
    }
    if (obstacle != null) {
      throw new VertxException(
          format(
              "the conversion would drop the rows of %s, which it does not write, because %s. In"
                  + " the function that was passed to after, convert them, or call %1$s().clear()"
                  + " or set(null) to drop them; the data is unchanged",
              rows.name(), obstacle),
          true);
    }
    rows.keep();
  }

  private Replica<S> run(Model<S> later, Replica<?> replica, Consumer<UntouchedRows> untouched) {
    Replica<E> old = to(earlier, replica, untouched);
    Replica<S> converted = old.successor(later);
    if (later.isTransactional()) {
      converted.managed().inherit(old.managed());
      return converted;
    }
    ManagedState<E> rows = earlier.hasRows() ? old.managed().fork(ReadBudget.UNLIMITED) : null;
    try {
      converted.managed().begin();
      convert.accept(rows == null ? old.state() : rows.state(), converted.state());
      converted.managed().commit();
    } catch (Exception | AssertionError | StackOverflowError e) {
      OutOfMemory.rethrowFrom(e);
      throw new VertxException(
          format(
              "the conversion to version %d threw %s: correct the function that was passed to"
                  + " after; the data is unchanged",
              version, Thrown.name(e)),
          e,
          true);
    }
    if (rows != null) {
      boolean isInUse = old.revisions().revision() > 0;
      UntouchedRows.find(rows, converted.managed(), isInUse).forEach(untouched);
    }
    return converted;
  }
}
