package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.json.HashOrder;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Repeats a call on loaded copies of the state before it, as a member does that has restarted.
 *
 * @param <S> the type of the state
 */
record RestartCheck<S>(Model<S> model, ModelStateMachine.Copies<S> copies, RecordedCall call) {
  /** The results of the call; both are null if it has failed. */
  private record Outcome<S>(
      RecordedCall results, ModelStateMachine<S> machine, Throwable failure) {}

  /**
   * Compares the copies with the state machine that has applied the call.
   *
   * @throws AssertionError if they differ
   */
  void requireSame(ModelStateMachine<S> live) throws IOException {
    Outcome<S> expected = new Outcome<>(call, live, null);
    HashOrder all = new HashOrder(property -> true);
    Outcome<S> reversed = run(all);
    if (difference(expected, reversed) == null) {
      return;
    }
    // The tables of these copies are substitutes, so only a difference between them shows the
    // order.
    Outcome<S> forward = run(new HashOrder(property -> false));
    String ofOrder = difference(forward, reversed);
    if (ofOrder != null && difference(forward, run(new HashOrder(property -> false))) == null) {
      List<String> tables = new ArrayList<>();
      for (String property : all.properties()) {
        if (difference(forward, run(new HashOrder(property::equals))) != null) {
          tables.add(property);
        }
      }
      throw new AssertionError(
          format(
              "%s depends on the iteration order of the hash table in %s, which may differ between members and changes %s: use a linked or sorted map or set, or break ties by the key",
              call.describe(),
              String.join(" and ", tables.isEmpty() ? all.properties() : tables),
              ofOrder));
    }
    Outcome<S> loaded = run(null);
    String ofLoad = difference(expected, loaded);
    if (ofLoad != null) {
      throw new AssertionError(
          format(
              "%s differs in %s on a loaded copy of the state: a handler must use only the write, its context and the saved fields, compare with equals, and store no view of another collection",
              call.describe(), ofLoad),
          loaded.failure());
    }
  }

  private Outcome<S> run(HashOrder order) {
    try {
      ModelStateMachine<S> copy = copies.load(order);
      return new Outcome<>(call.applyTo(model, copy), copy, null);
    } catch (IOException | RuntimeException | AssertionError e) {
      return new Outcome<>(null, null, e);
    }
  }

  /** Names what differs, or returns null. */
  private String difference(Outcome<S> one, Outcome<S> other) throws IOException {
    if (one.failure() != null || other.failure() != null) {
      return one.failure() != null && other.failure() != null ? null : "whether it throws";
    }
    if (!comparable(one.results().reply()).equals(comparable(other.results().reply()))) {
      return "its reply";
    }
    return one.results().events().equals(other.results().events())
        ? one.machine().differenceFrom(other.machine())
        : "its events";
  }

  /** Members compare only the kind of a refusal. */
  private static Object comparable(Buffer reply) {
    CommandRefusedException refused = CommandRefusedException.in(reply);
    return refused == null ? reply : refused.kind();
  }
}
