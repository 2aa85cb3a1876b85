package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.evolution.DiscardedValues;
import io.vertxraft.app.impl.json.StoredJson;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.app.impl.rows.ManagedState;
import io.vertxraft.app.impl.service.Expiry;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.app.impl.service.TaskRow;
import io.vertxraft.app.impl.service.Tasks;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.impl.state.StateAccount;
import io.vertxraft.impl.state.Thrown;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the handlers of a transactional model on the leader's fork of a replica, and returns their
 * effects. Whatever a handler throws undoes only its call. An {@link OutOfMemoryError} is no
 * outcome of a call and never reaches the log. Confined to the state machine's context.
 *
 * @param <S> the type of the state
 */
final class Evaluator<S> {
  /** How long a timer waits after it is undone: for a corrected release, or for space. */
  static final long POSTPONED_MS = 60_000;

  /** An idle leader has a moment for keys only at each tick, and for rows after each commit. */
  private static final int KEYS_PER_MOMENT = 256;

  private static final int ROWS_PER_MOMENT = 64;

  private static final Logger LOG = Logs.of(Evaluator.class);
  private static final Buffer NO_REPLY = Buffer.buffer(0);

  /** A call that has not been applied yet. */
  private record Pending(
      ManagedState.Version before, ByteBuffer effects, ManagedState.Version after) {}

  /**
   * The outcome of a handler.
   *
   * @param effects null if the call is undone
   * @param cause why it is undone; null if that is the size of its effects
   */
  private record Outcome(ByteBuffer effects, Throwable cause) {}

  private final Replica<S> applied;
  private final Replica<S> fork;
  private final Model<S> model;
  private final Declarations declarations;
  private final IdempotencyKeys keys;
  private final Tasks tasks;
  private final Removals keyRemovals;
  private final Removals expiry;
  private final StateSize size;
  private final ArrayDeque<Pending> pending = new ArrayDeque<>();

  /** The rows after the last pending call. */
  private ManagedState.Version latest;

  /** The events of the call that has just been committed. */
  private long emittedBytes;

  private volatile String tag = "";

  /** The log time until which this fork alone holds a timer back. */
  private long deferredUntilMs;

  /** Describes that timer; null if there is none. */
  private volatile String deferral;

  Evaluator(Replica<S> applied, StateAccount account) {
    this.applied = applied;
    this.fork = applied.fork();
    this.model = applied.model();
    this.declarations = new Declarations(fork);
    this.keys = new IdempotencyKeys(fork.managed());
    this.tasks = new Tasks(fork.managed());
    this.keyRemovals = new Removals("(keys)", keys, KEYS_PER_MOMENT, fork.revisions());
    this.expiry =
        new Removals("(expiry)", new Expiry(fork.managed()), ROWS_PER_MOMENT, fork.revisions());
    this.size = new StateSize(fork, applied.events().bytes(), account);
    this.latest = fork.managed().version();
  }

  /** Names the handler that runs or ran last; may be called on any thread. */
  String subject() {
    String current = tag;
    return current.equals(Timers.SESSION_END) ? "onSessionEnd" : format("write '%s'", current);
  }

  /** Returns the timers of the fork; may be called on any thread. */
  Timers timers() {
    return fork.timers();
  }

  /** Adds a timer that the applied replica has got without a call. */
  void add(Timer sessionEnd) {
    fork.timers().add(sessionEnd);
    size.count(0);
  }

  /** Returns the rows after a command if this fork has evaluated it next; otherwise null. */
  ManagedState.Version take(Command command) {
    Pending next = pending.poll();
    return next != null
            && applied.managed().isAt(next.before())
            && next.effects().equals(command.payloadView())
        ? next.after()
        : null;
  }

  private Buffer pending(byte[] effects) {
    ManagedState.Version before = latest;
    latest = fork.managed().version();
    size.count(emittedBytes);
    emittedBytes = 0;
    pending.add(new Pending(before, ByteBuffer.wrap(effects), latest));
    return Buffer.buffer(effects);
  }

  /** Returns when the next timer is due, which is later for one that this fork holds back. */
  long wakeAtMs() {
    return Math.max(
        applied.timers().nextDueMs(), Math.min(fork.timers().nextDueMs(), deferredUntilMs));
  }

  /** Describes the timer that this fork holds back, or returns null; callable on any thread. */
  String deferral() {
    return deferral;
  }

  private void enter(Moment at) {
    if (deferral != null && at.timeMs() >= deferredUntilMs) {
      deferral = null;
    }
    fork.enter(at.term());
    fork.revisions().formatVersion(at.formatVersion());
  }

  /** Returns the running deletion, or null; may be called on any thread. */
  DiscardedValues deletion() {
    return fork.managed().runningDeletion();
  }

  /** Returns the next of the {@link Declarations}, or removes expired rows; or returns null. */
  Buffer evaluateBackground(Moment at) {
    enter(at);
    byte[] effects = declarations.next(at.entryBytesMax());
    effects = effects == null ? expiry.next(at) : effects;
    return effects == null ? null : pending(effects);
  }

  /** Returns a declaration that must precede a call, or else does what is due; or returns null. */
  Buffer evaluateDue(Moment at) {
    enter(at);
    byte[] declaration = declarations.beforeCall();
    if (declaration != null) {
      return pending(declaration);
    }
    byte[] removal = keyRemovals.next(at);
    removal = removal == null ? expiry.next(at) : removal;
    if (removal != null) {
      return pending(removal);
    }
    Timer timer = fork.timers().pollDue(at.timeMs());
    return timer == null ? null : pending(fire(timer, at));
  }

  private byte[] fire(Timer timer, Moment at) {
    tag = timer.tag();
    EffectsWriter out = new EffectsWriter(tag, at.entryBytesMax(), at.entryBytesMax());
    long sessionId = timer.endedSession();
    Outcome outcome =
        run(
            new HandlerCall(fork, at, sessionId, sessionId == 0, out),
            out,
            true,
            call -> {
              out.removeTimer(timer.id());
              if (sessionId != 0) {
                model.sessionEnd().accept(fork.state(), call);
              } else {
                handle(model.tagged(Kind.WRITE, tag), Buffer.buffer(timer.payload()), at, call);
              }
              return NO_REPLY;
            });
    if (outcome.effects() != null) {
      return outcome.effects().array();
    }
    EffectsWriter undone = EffectsWriter.unlimited(tag);
    if (OutOfMemory.in(outcome.cause()) != null) {
      defer(timer, at, outcome.cause());
      return undone.finish(fork.revisions(), NO_REPLY);
    }
    undone.removeTimer(timer.id());
    boolean isFull = StateSize.isFull(outcome.cause());
    if (!isFull && outcome.cause() instanceof CommandRefusedException refusal) {
      if (!applied.isProbed()) {
        applied.endedChains().refused(tag, refusal);
      }
    } else {
      if (!isFull) {
        report(outcome, at, "it runs again in a minute");
      }
      Timer later = new Timer(timer.id(), at.timeMs() + POSTPONED_MS, 0, tag, timer.payload());
      fork.timers().add(later);
      undone.addTimer(later);
    }
    return undone.finish(fork.revisions(), NO_REPLY);
  }

  /**
   * Holds a timer back on this fork only, so it stays due for the next leader. If writes waited for
   * it, a timer that always exhausts the heap would stop the group.
   */
  private void defer(Timer timer, Moment at, Throwable cause) {
    deferredUntilMs = at.timeMs() + POSTPONED_MS;
    fork.timers().add(new Timer(timer.id(), deferredUntilMs, timer.index(), tag, timer.payload()));
    deferral =
        format(
            "the leader has run out of memory in a timer of %s, which runs again in a minute: raise"
                + " -Xmx, or make the handler need less memory",
            subject());
    LOG.log(Logger.Level.WARNING, deferral, cause);
  }

  /** Runs a write, and returns effects of at most {@code bytesMax}. */
  Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
    enter(at);
    Frame frame = Frame.parse(command);
    if (AttemptEnd.isIn(frame)) {
      return evaluate(AttemptEnd.parse(frame), at, bytesMax);
    }
    KeyedWrite keyed = KeyedWrite.isIn(frame) ? KeyedWrite.parse(frame) : null;
    Frame write = keyed == null ? frame : keyed.write();
    tag = write.tag();
    Outcome outcome = run(keyed, at, sessionId, bytesMax, call -> replyTo(write, at, call));
    CommandRefusedException refusal = refusalIn(outcome, at);
    if (keyed != null && refusal != null && isFinal(refusal) && !keys.isRetained(keyed.key())) {
      // Otherwise a delayed attempt could succeed after its caller was refused.
      Buffer reply = refusal.toReply();
      outcome = run(keyed, at, sessionId, bytesMax, call -> reply);
      refusal = refusalIn(outcome, at);
    }
    return refusal == null
        ? pending(outcome.effects().array())
        : onlyReply(refusal.toReply(), at, bytesMax);
  }

  private Buffer onlyReply(Buffer reply, Moment at, int bytesMax) {
    byte[] effects =
        new EffectsWriter(tag, bytesMax, at.entryBytesMax()).finish(fork.revisions(), reply);
    return pending(effects == null ? Effects.ofTooLarge(at.entryBytesMax()) : effects);
  }

  /** Ends a task together with its result, or records a failure; unless another attempt has. */
  private Buffer evaluate(AttemptEnd end, Moment at, int bytesMax) {
    tag = end.result() == null ? AttemptEnd.TAG : end.result().tag();
    TaskRow row = tasks.waiting(end.key());
    if (row == null || (end.error() != null && !end.follows(row))) {
      return onlyReply(NO_REPLY, at, bytesMax);
    }
    EffectsWriter out = new EffectsWriter(tag, bytesMax, at.entryBytesMax());
    // A full state records a failure too, without its text, or the task would hold up the others.
    boolean isLimited = !"".equals(end.error());
    Outcome outcome =
        run(
            new HandlerCall(fork, at, 0, false, out),
            out,
            isLimited,
            call -> conclude(end, row, at, call, out));
    CommandRefusedException refusal = refusalIn(outcome, at);
    if (refusal == null) {
      return pending(outcome.effects().array());
    } else if (outcome.cause() instanceof DisputedTime) {
      Buffer later =
          new CommandRefusedException(AttemptEnd.DEFERRED, refusal.getMessage()).toReply();
      return onlyReply(later, at, bytesMax);
    } else if (end.error() != null && StateSize.isFull(refusal)) {
      return evaluate(end.failed(""), at, bytesMax);
    } else if (end.error() != null) {
      return onlyReply(refusal.toReply(), at, bytesMax);
    }
    // A result may arrive after the timeout of its attempt has been recorded.
    AttemptEnd failed =
        end.following(row)
            .failed(format("its result was refused: %s: %s", refusal.kind(), refusal.getMessage()));
    if ((isFinal(refusal) || StateSize.isFull(refusal)) && !applied.isProbed()) {
      String text =
          format(
              "an attempt of the task %s has failed, because %s was refused with %s",
              end.key(), subject(), refusal.kind());
      applied.failures().log(AttemptEnd.TAG + tag, text, null, at.timeMs());
    }
    return evaluate(isFinal(refusal) ? failed.last() : failed, at, bytesMax);
  }

  private Buffer conclude(
      AttemptEnd end, TaskRow row, Moment at, HandlerCall call, EffectsWriter out) {
    if (end.error() != null) {
      long dueMs = at.timeMs() + Math.max(0, end.backoffMs());
      TaskRow next =
          end.attempt() < 0
              ? row.interrupted(dueMs, end.error())
              : row.with(end.attempt(), dueMs, end.error());
      tasks.fail(end.key(), row, next, end.backoffMs() < 0, out);
    } else {
      tasks.end(end.key(), row, out);
    }
    if (end.result() != null) {
      handle(model.tagged(Kind.WRITE, tag), end.result().payload(), at, call);
    }
    return NO_REPLY;
  }

  private Buffer replyTo(Frame frame, Moment at, HandlerCall call) {
    Registered<S> write = model.tagged(Kind.WRITE, frame.tag());
    return Replies.encode(write, handle(write, frame.payload(), at, call), at.formatVersion());
  }

  /** Returns null if the write has taken effect. */
  private CommandRefusedException refusalIn(Outcome outcome, Moment at) {
    if (outcome.effects() != null) {
      return null;
    }
    OutOfMemory.rethrowFrom(outcome.cause());
    return outcome.cause() instanceof CommandRefusedException refused
        ? refused
        : refusalOfFailure(outcome, at);
  }

  /** Returns whether a refusal tells the caller not to retry. */
  private static boolean isFinal(CommandRefusedException refusal) {
    return DataRefusals.includes(refusal)
        || !(refusal.kind().equals(WriteHandler.FAILED) || StateSize.isFull(refusal));
  }

  private Buffer once(KeyedWrite keyed, Moment at, EffectsWriter out, Supplier<Buffer> first) {
    String digest = keyed.digest(model.tagged(Kind.WRITE, tag));
    Buffer reply = keys.replyTo(keyed.key(), digest);
    if (reply == null) {
      reply = first.get();
      keys.add(keyed.key(), digest, reply, at.timeMs(), keyed.retentionMs(), out);
    }
    return reply;
  }

  private CommandRefusedException refusalOfFailure(Outcome outcome, Moment at) {
    Throwable cause =
        outcome.cause() == null ? new EffectsWriter.Full(at.entryBytesMax()) : outcome.cause();
    CommandRefusedException invalid = DataRefusals.of(subject(), cause);
    return invalid != null ? invalid : report(outcome, at, "the call has no effect");
  }

  private Object handle(Registered<S> write, Buffer payload, Moment at, HandlerCall call) {
    Object decoded = write.decode(payload, at.formatVersion());
    StoredJson json = write.encoding().stored();
    if (json != null && (json.holdsStored() || fork.managed().types().hasUnknown())) {
      fork.managed().mergeFor(json.callerOf(payload, decoded));
    }
    return write.handler().handle(fork.state(), decoded, call);
  }

  /** Runs a write; with a key, only if that is not retained. */
  private Outcome run(
      KeyedWrite keyed,
      Moment at,
      long sessionId,
      int bytesMax,
      Function<HandlerCall, Buffer> write) {
    EffectsWriter out = new EffectsWriter(tag, bytesMax, at.entryBytesMax());
    return run(
        new HandlerCall(fork, at, sessionId, false, out),
        out,
        // A retry adds a row to the queue, but the task must run before it frees any.
        !tag.equals(OperatorCalls.ChangeTasks.TAG),
        keyed == null ? write : call -> once(keyed, at, out, () -> write.apply(call)));
  }

  /** Runs a transaction, which the state limit refuses only if {@code isLimited}. */
  private Outcome run(
      HandlerCall call,
      EffectsWriter out,
      boolean isLimited,
      Function<HandlerCall, Buffer> handler) {
    ManagedState<S> rows = fork.managed();
    rows.begin(out);
    Throwable cause = null;
    boolean isCommitting = false;
    try {
      Buffer reply = handler.apply(call);
      byte[] effects = out.finish(fork.revisions(), reply);
      if (effects != null) {
        if (isLimited) {
          size.requireRoom(out.emittedBytes());
        }
        isCommitting = true;
        Set<String> dropped = rows.commit();
        emittedBytes = out.emittedBytes();
        if (!dropped.isEmpty()) {
          applied.dropped().add(subject(), dropped);
        }
        call.commit();
        applied.endedChains().ran(tag, out.hasScheduledItself());
        return new Outcome(ByteBuffer.wrap(effects), null);
      }
    } catch (Throwable thrown) {
      if (isCommitting) {
        // A partial commit cannot be undone, so this fork must not be used again.
        OutOfMemory.rethrowFrom(thrown);
      }
      // Even an error leaves the fork intact, because its trees are immutable.
      cause = thrown;
    }
    call.rollBack();
    rows.rollBack();
    return new Outcome(null, cause);
  }

  /** Raises the alarm, and returns what a caller receives. */
  private CommandRefusedException report(Outcome outcome, Moment at, String consequence) {
    Throwable cause = outcome.cause();
    String problem =
        cause == null
            ? Effects.tooLarge(at.entryBytesMax())
            : cause instanceof DisputedTime ? cause.getMessage() : null;
    String message =
        problem != null
            ? format("in %s, %s; %s", subject(), problem, consequence)
            : format(
                "the handler of %s threw %s after log index %d; %s",
                subject(), Thrown.name(cause), at.lastIndex(), consequence);
    // A disputed time is no fault of the handler, and has the alarm CLOCK_SKEW.
    if (!applied.isProbed() && !(cause instanceof DisputedTime)) {
      applied.failures().report(subject(), message, cause, at.timeMs());
    }
    return new CommandRefusedException(WriteHandler.FAILED, message);
  }
}
