package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.json.graph.HashOrder;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.ModelStateMachine.Copies;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.testkit.impl.RecordedCall;
import io.vertxraft.impl.logging.Logs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Repeats calls on loaded copies of a JSON state, as a member does that has restarted. The methods
 * throw {@link AssertionError} if a copy behaves differently.
 *
 * @param <S> the type of the state
 */
final class RestartCheck<S> {
  private static final Logger LOG = Logs.of(RestartCheck.class);

  /** Each call pays for the check of so much JSON, which keeps long tests linear. */
  private static final long CHECKED_BYTES_PER_CALL = 8 * 1024;

  /** The results of a call; both are null if it has failed. */
  private record Outcome<S>(
      RecordedCall results, ModelStateMachine<S> machine, Throwable failure) {}

  private final Model<S> model;

  /** By the kind of call, so that a rare one is checked in a large state too. */
  private final Map<String, Long> bytesUntilCheck = new HashMap<>();

  /** The kinds of write of which a warning has been logged. */
  private final Set<String> warned = new HashSet<>();

  RestartCheck(Model<S> model) {
    this.model = model;
  }

  /** Checks that the handler receives all fields of a write or query. */
  static void requireComplete(Registered<?> registered, Object value) {
    try {
      String lost =
          registered
              .encoding()
              .losses()
              .in(value, () -> registered.decode(registered.encode(value)));
      if (lost != null) {
        throw new AssertionError(format("%s loses data in its JSON: %s", registered, lost));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Lets {@code apply} run a call on the live state, and checks the result. */
  RecordedCall write(ModelStateMachine<S> live, String subject, Supplier<RecordedCall> apply) {
    if (!isDue(subject)) {
      return apply.get();
    }
    try {
      Copies<S> before = live.copies();
      RecordedCall call = apply.get();
      bytesUntilCheck.put(subject, live.verifyState());
      if (before != null) {
        // A managed model has copies only while it runs its JSON predecessor.
        if (model.isJson()) {
          requireNoLoss(live, call);
          warnOfKeptChange(live, before, call);
        }
        requireSame(live, before, call);
      }
      return call;
    } catch (IOException e) {
      throw cannotBeSaved(e);
    }
  }

  /** Checks the reply of the live state to a query. */
  void query(ModelStateMachine<S> live, Registered<S> registered, Buffer query, Buffer reply) {
    if (!isDue(registered.toString())) {
      return;
    }
    try {
      bytesUntilCheck.put(registered.toString(), live.verifyState());
      Copies<S> copies = live.copies();
      if (copies == null || live.running() != model) {
        return;
      }
      Function<ModelStateMachine<S>, Object> answer =
          machine -> Answers.withoutOrder(registered, machine.query(query).result());
      Object expected = Answers.withoutOrder(registered, reply);
      // A query may read a clock, or select by the order of a hash table.
      if (!expected.equals(answer.apply(copies.load(null)))
          && expected.equals(answer.apply(live))
          && answer
              .apply(copies.load(new HashOrder(property -> false)))
              .equals(answer.apply(copies.load(new HashOrder(property -> true))))) {
        throw new AssertionError(
            format(
                "%s has another result on a loaded copy of the state: use only the saved fields, and rebuild transient ones with RaftModel.afterLoad",
                registered));
      }
    } catch (IOException e) {
      throw cannotBeSaved(e);
    }
  }

  private boolean isDue(String subject) {
    return bytesUntilCheck.merge(subject, -CHECKED_BYTES_PER_CALL, Long::sum) <= 0;
  }

  private static AssertionError cannotBeSaved(IOException cause) {
    return new AssertionError("the state cannot be saved: " + cause.getMessage(), cause);
  }

  private void requireNoLoss(ModelStateMachine<S> live, RecordedCall call) throws IOException {
    String lost = model.stateLosses().in(live.state(), () -> live.copies().load(null).state());
    if (lost != null) {
      throw new AssertionError(
          format("after %s, a restart would lose data: %s", call.describe(), lost));
    }
  }

  /** Does not fail, because a handler may count its refusals on purpose. */
  private void warnOfKeptChange(ModelStateMachine<S> live, Copies<S> before, RecordedCall call)
      throws IOException {
    if (CommandRefusedException.in(call.reply()) == null || warned.contains(call.subject())) {
      return;
    }
    ModelStateMachine<S> earlier = before.load(null);
    boolean hasFiredTimer = earlier.wakeAtMs() <= call.timeMs();
    String changed =
        hasFiredTimer ? null : model.stateJson().difference(earlier.state(), live.state());
    if (changed != null) {
      warned.add(call.subject());
      LOG.log(
          Logger.Level.WARNING,
          format(
              "%s was refused after it had changed %s, and the change stays: refuse before the first change",
              call.describe(), changed));
    }
  }

  /** Compares copies of the state before a call with the state machine that has applied it. */
  private void requireSame(ModelStateMachine<S> live, Copies<S> before, RecordedCall call)
      throws IOException {
    Outcome<S> expected = new Outcome<>(call, live, null);
    HashOrder all = new HashOrder(property -> true);
    Outcome<S> reversed = run(before, call, all);
    if (difference(expected, reversed) == null) {
      return;
    }
    // The tables of these copies are substitutes, so only a difference between them shows the
    // order.
    Outcome<S> forward = run(before, call, new HashOrder(property -> false));
    String ofOrder = difference(forward, reversed);
    if (ofOrder != null
        && difference(forward, run(before, call, new HashOrder(property -> false))) == null) {
      List<String> tables = new ArrayList<>();
      for (String property : all.properties()) {
        if (difference(forward, run(before, call, new HashOrder(property::equals))) != null) {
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
    Outcome<S> loaded = run(before, call, null);
    String ofLoad = difference(expected, loaded);
    if (ofLoad != null) {
      throw new AssertionError(
          format(
              "%s differs in %s on a loaded copy of the state: a handler must use only the write, its context and the saved fields, compare with equals, and store no view of another collection",
              call.describe(), ofLoad),
          loaded.failure());
    }
  }

  private Outcome<S> run(Copies<S> copies, RecordedCall call, HashOrder order) {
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
