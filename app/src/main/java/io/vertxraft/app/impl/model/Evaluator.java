package io.vertxraft.app.impl.model;

import static io.vertxraft.app.impl.model.Fork.NO_REPLY;
import static io.vertxraft.app.impl.model.Fork.POSTPONED_MS;
import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.model.Fork.Outcome;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.StateSize.Room;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.app.impl.service.Expiry;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.app.impl.state.DiscardedValues;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.lang.System.Logger;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/**
 * Decides what a leader evaluates next on its {@link Fork}, and returns the effects. Confined to
 * the state machine's context.
 *
 * @param <S> the type of the state
 */
final class Evaluator<S> {
  /** An idle leader has a moment for keys only at each tick, and for rows after each commit. */
  private static final int KEYS_PER_MOMENT = 256;

  private static final int ROWS_PER_MOMENT = 64;

  private static final Logger LOG = Logs.of(Evaluator.class);

  private final Replica<S> applied;
  private final Fork<S> fork;
  private final Replica<S> replica;
  private final Declarations declarations;
  private final Freezes freezes;
  private final AtomicInteger unappliedFreezes = new AtomicInteger();
  private final KeyedWrites keyedWrites;
  private final TaskRecords<S> taskRecords;
  private final TaskDispatch dispatch;
  private final Removals keyRemovals;
  private final Removals expiry;

  /** The log time until which this fork alone holds a timer back. */
  private long deferredUntilMs;

  /** Describes that timer; null if there is none. */
  private volatile String deferral;

  Evaluator(Replica<S> applied, Freezes freezes, TaskFeed feed) {
    this.applied = applied;
    this.fork = new Fork<>(applied, freezes, feed);
    this.freezes = freezes;
    this.replica = fork.replica();
    this.declarations = new Declarations(replica);
    IdempotencyKeys keys = new IdempotencyKeys(replica.managed());
    this.keyedWrites = new KeyedWrites(fork, keys);
    this.taskRecords = new TaskRecords<>(fork);
    this.dispatch = new TaskDispatch(fork, taskRecords, feed);
    this.keyRemovals = new Removals("(keys)", keys, KEYS_PER_MOMENT, replica.revisions());
    this.expiry =
        new Removals(
            "(expiry)", new Expiry(replica.managed()), ROWS_PER_MOMENT, replica.revisions());
  }

  /** Names the handler that runs or ran last; may be called on any thread. */
  String subject() {
    return fork.subject();
  }

  /** Returns the timers of the fork; may be called on any thread. */
  Timers timers() {
    return replica.timers();
  }

  /** Adds a timer that the applied replica has got without a call. */
  void add(Timer sessionEnd) {
    replica.timers().add(sessionEnd);
    fork.size().count(0);
  }

  /** See {@link Fork#take}. */
  ManagedState.Version take(Command command) {
    return fork.take(command);
  }

  /** Returns when the next timer is due, which is later for one that this fork holds back. */
  long wakeAtMs() {
    return Math.max(
        applied.timers().nextDueMs(), Math.min(replica.timers().nextDueMs(), deferredUntilMs));
  }

  /** Describes the timer that this fork holds back, or returns null; callable on any thread. */
  String deferral() {
    return deferral;
  }

  private void enter(Moment at) {
    if (deferral != null && at.timeMs() >= deferredUntilMs) {
      deferral = null;
    }
    replica.enter(at.term());
    replica.revisions().formatVersion(at.formatVersion());
  }

  /** Returns the effects of a freeze that is due, or null. */
  private Buffer freeze() {
    byte[] effects = freezes.next(replica);
    if (effects == null) {
      return null;
    }
    Buffer pending = fork.pending(effects);
    unappliedFreezes.incrementAndGet();
    fork.whenApplied(unappliedFreezes::decrementAndGet);
    return pending;
  }

  private Buffer pending(byte[] effects) {
    return effects == null ? null : fork.pending(effects);
  }

  /**
   * Returns whether the fork keeps frozen changes that no limit counts yet, and that a slow flush
   * may keep from being applied; may be called on any thread.
   */
  boolean hasUnappliedFreeze() {
    return unappliedFreezes.get() > 0;
  }

  /** Returns the running deletion, or null; may be called on any thread. */
  DiscardedValues deletion() {
    return replica.managed().runningDeletion();
  }

  /**
   * Returns the next of the {@link Declarations}, freezes, or removes expired rows; or returns
   * null.
   */
  Buffer evaluateBackground(Moment at) {
    enter(at);
    Buffer effects = pending(declarations.beforeCall());
    effects = effects == null ? freeze() : effects;
    effects = effects == null ? pending(declarations.nextOfDeletion(at.entryBytesMax())) : effects;
    return effects == null ? pending(expiry.next(at)) : effects;
  }

  /** Returns a declaration that must precede a call, or else does what is due; or returns null. */
  Buffer evaluateDue(Moment at) {
    enter(at);
    Buffer effects = pending(declarations.beforeCall());
    effects = effects == null ? freeze() : effects;
    effects = effects == null ? pending(keyRemovals.next(at)) : effects;
    effects = effects == null ? pending(expiry.next(at)) : effects;
    if (effects != null) {
      return effects;
    }
    Timer timer = replica.timers().pollDue(at.timeMs());
    return timer == null ? null : fork.pending(fire(timer, at));
  }

  /** Returns the next record of an attempt, or a declaration that must precede it; or null. */
  Buffer evaluateRecord(Moment at) {
    enter(at);
    byte[] declaration = fork.tasks().at(at).isEmpty() ? null : declarations.beforeCall();
    return declaration == null ? dispatch.next(at) : fork.pending(declaration);
  }

  private byte[] fire(Timer timer, Moment at) {
    String tag = timer.tag();
    fork.begin(tag);
    long sessionId = timer.endedSession();
    Outcome outcome =
        fork.run(
            fork.newCall(at, sessionId, sessionId == 0, at.entryBytesMax()),
            Room.LIMIT,
            call -> {
              call.effects().removeTimer(timer.id());
              if (sessionId != 0) {
                fork.model().sessionEnd().accept(replica.state(), call);
              } else {
                Registered<S> write = fork.model().tagged(Kind.WRITE, tag);
                fork.handle(write, Buffer.buffer(timer.payload()), call, UnaryOperator.identity());
              }
              return NO_REPLY;
            });
    if (outcome.effects() != null) {
      return outcome.effects().array();
    }
    EffectsWriter undone = EffectsWriter.unlimited(tag);
    if (OutOfMemory.in(outcome.cause()) != null) {
      defer(timer, at, outcome.cause());
      return undone.finish(replica.revisions(), NO_REPLY);
    }
    undone.removeTimer(timer.id());
    boolean isTemporary =
        StateSize.isFull(outcome.cause()) || TemporaryRefusals.includes(outcome.cause());
    if (!isTemporary && outcome.cause() instanceof CommandRefusedException refusal) {
      if (!applied.isProbed()) {
        applied.endedChains().refused(tag, refusal);
      }
    } else {
      if (!isTemporary) {
        fork.report(outcome, at, "it runs again in a minute");
      }
      Timer later = new Timer(timer.id(), at.timeMs() + POSTPONED_MS, 0, tag, timer.payload());
      replica.timers().add(later);
      undone.addTimer(later);
    }
    return undone.finish(replica.revisions(), NO_REPLY);
  }

  /**
   * Holds a timer back on this fork only, so it stays due for the next leader. If writes waited for
   * it, a timer that always exhausts the heap would stop the group.
   */
  private void defer(Timer timer, Moment at, Throwable cause) {
    deferredUntilMs = at.timeMs() + POSTPONED_MS;
    replica
        .timers()
        .add(new Timer(timer.id(), deferredUntilMs, timer.index(), timer.tag(), timer.payload()));
    deferral =
        format(
            "the leader has run out of memory in a timer of %s, which runs again in a minute: raise"
                + " -Xmx, or make the handler need less memory",
            subject());
    LOG.log(Logger.Level.WARNING, deferral, cause);
  }

  /** Runs a command, and returns effects of at most {@code bytesMax}. */
  Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
    enter(at);
    Frame frame = Frame.parse(command);
    if (AttemptEnd.isIn(frame)) {
      return taskRecords.report(AttemptEnd.parse(frame), at);
    } else if (KeyedWrite.isIn(frame)) {
      return keyedWrites.evaluate(KeyedWrite.parse(frame), at, sessionId, bytesMax);
    }
    fork.begin(frame.tag());
    Outcome outcome =
        fork.run(
            fork.newCall(at, sessionId, false, bytesMax),
            frame.tag().equals(OperatorCalls.ChangeTasks.TAG) ? Room.UNLIMITED : Room.LIMIT,
            call -> fork.replyTo(frame, call));
    CommandRefusedException refusal = fork.refusalIn(outcome, at);
    return refusal == null
        ? fork.pending(outcome)
        : fork.onlyReply(refusal.toReply(), at, bytesMax);
  }
}
