package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.app.impl.format.JsonState;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.app.impl.state.DiscardedValues;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.impl.state.ConvertingState.ConversionFailure;
import io.vertxraft.impl.state.StateAccount;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies the log to a transactional replica, and keeps the leader's fork of it. Confined to the
 * state machine's context.
 */
final class Transactions {
  private static final Buffer NO_REPLY = Buffer.buffer(0);

  private final Replica<?> replica;

  /** Null unless this member has evaluated the latest entries. */
  private volatile Evaluator<?> evaluator;

  Transactions(Replica<?> replica) {
    this.replica = replica;
  }

  void restart(StateAccount account, TaskFeed feed) {
    evaluator = new Evaluator<>(replica, account, feed);
  }

  /** Returns the fork; may be called on any thread. */
  Evaluator<?> evaluator() {
    return evaluator;
  }

  /** Returns whether a leader has {@link Declarations} to make; may be called on any thread. */
  boolean hasDeclarations() {
    Evaluator<?> current = evaluator;
    ManagedState<?> rows = replica.managed();
    return (current != null && current.deletion() != null)
        || (rows != null && !Declarations.due(rows).isEmpty());
  }

  /** Returns what an operator should know; may be called on any thread. */
  List<String> notices() {
    Evaluator<?> current = evaluator;
    DiscardedValues deletion = current == null ? null : current.deletion();
    ManagedState<?> rows = replica.managed();
    List<String> remaining = rows == null ? List.of() : rows.types().remaining();
    if (deletion != null) {
      return List.of(
          format(
              "discarded values are being deleted: %d %% of the rows are done",
              deletion.percentDone()));
    }
    List<String> notices = new ArrayList<>();
    // Only the leader learns that the write has succeeded since.
    String endedChain = current == null ? null : replica.endedChains().text();
    if (endedChain != null) {
      notices.add(endedChain);
    }
    String deferral = current == null ? null : current.deferral();
    if (deferral != null) {
      notices.add(deferral);
    }
    if (!remaining.isEmpty()) {
      notices.add(
          format(
              "the rows keep the discarded values of %.500s: run raftctl delete-discarded once you want no rollback",
              String.join(", ", remaining)));
    }
    return notices;
  }

  /**
   * Applies a command and returns its reply.
   *
   * @throws ConversionFailure if this release cannot run the group
   */
  Buffer apply(Command command, StartCheck check) {
    replica.revisions().formatVersion(command.formatVersion());
    if (command.isSessionEnd()) {
      Timer end = Timer.ofSessionEnd(command.sessionId(), command.timeMs(), command.index());
      replica.timers().add(end);
      if (evaluator != null) {
        evaluator.add(end);
      }
    }
    if (command.isNotification()) {
      return NO_REPLY;
    } else if (!Effects.isIn(command.payloadView())) {
      throw new ConversionFailure(
          "the log has the writes of a model that runs on every member, but this one is"
              + " transactional: give it a higher version, and pass the managed model to after; the"
              + " data is unchanged. If that model was created by RaftModel.json: "
              + JsonState.STEPS,
          null);
    }
    ManagedState.Version rows = evaluator == null ? null : evaluator.take(command);
    if (rows == null) {
      // Another member leads, and the fork would keep old rows on the heap.
      evaluator = null;
    }
    return EffectsApplication.apply(replica, command, rows, check);
  }
}
