package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.TemporaryRefusalException;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.json.StoredJson;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.StateSize.Room;
import io.vertxraft.app.impl.service.Tasks;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.impl.state.Thrown;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A leader's fork of a transactional replica, on which each call is one transaction. Whatever a
 * handler throws undoes only its call. An {@link OutOfMemoryError} is no outcome of a call and
 * never reaches the log. Confined to the state machine's context.
 *
 * @param <S> the type of the state
 */
final class Fork<S> {
  static final Buffer NO_REPLY = Buffer.buffer(0);

  /** How long a timer or result waits after it is undone: for a corrected release, or for space. */
  static final long POSTPONED_MS = 60_000;

  /** Effects that have not been applied yet. */
  private static final class Pending {
    final ManagedState.Version before;
    final ByteBuffer effects;
    final ManagedState.Version after;
    Runnable onApplied;

    Pending(ManagedState.Version before, ByteBuffer effects, ManagedState.Version after) {
      this.before = before;
      this.effects = effects;
      this.after = after;
    }
  }

  /**
   * The outcome of a transaction.
   *
   * @param effects null if it is undone
   * @param cause why it is undone; null if that is the size of its effects
   */
  record Outcome(ByteBuffer effects, Throwable cause) {
    boolean isUndone() {
      return effects == null;
    }
  }

  private final Replica<S> applied;
  private final Replica<S> replica;
  private final TaskFeed feed;
  private final Tasks tasks;
  private final StateSize size;
  private final ArrayDeque<Pending> pending = new ArrayDeque<>();

  /** The rows after the last pending call. */
  private ManagedState.Version latest;

  /** The events of the call that has just been committed. */
  private long emittedBytes;

  private volatile String tag = "";

  Fork(Replica<S> applied, Freezes freezes, TaskFeed feed) {
    this.applied = applied;
    this.replica = applied.fork();
    this.feed = feed;
    this.tasks = new Tasks(replica.managed(), feed::concurrencyPerKey);
    this.size = new StateSize(replica, applied.events().bytes(), freezes);
    this.latest = replica.managed().version();
  }

  Replica<S> applied() {
    return applied;
  }

  Replica<S> replica() {
    return replica;
  }

  Model<S> model() {
    return applied.model();
  }

  Tasks tasks() {
    return tasks;
  }

  StateSize size() {
    return size;
  }

  /** Sets the tag of the following transactions. */
  void begin(String newTag) {
    tag = newTag;
  }

  /** Names the handler that runs or ran last; may be called on any thread. */
  String subject() {
    String current = tag;
    if (current.equals(Timers.SESSION_END)) {
      return "onSessionEnd";
    }
    return format(model().has(Kind.TASK, current) ? "failed task '%s'" : "write '%s'", current);
  }

  /** Returns the rows after a command if this fork has evaluated it next; otherwise null. */
  ManagedState.Version take(Command command) {
    Pending next = pending.poll();
    if (next == null
        || !applied.managed().isAt(next.before)
        || !next.effects.equals(command.payloadView())) {
      return null;
    }
    if (next.onApplied != null) {
      feed.afterPublish(next.onApplied);
    }
    return next.after;
  }

  /** Notes that the log gets the effects of the latest changes, and returns them. */
  Buffer pending(byte[] effects) {
    ManagedState.Version before = latest;
    latest = replica.managed().version();
    size.count(emittedBytes);
    emittedBytes = 0;
    pending.add(new Pending(before, ByteBuffer.wrap(effects), latest));
    return Buffer.buffer(effects);
  }

  Buffer pending(Outcome done) {
    return pending(done.effects().array());
  }

  /** Runs a step if and when the last pending effects are applied. */
  void whenApplied(Runnable step) {
    pending.getLast().onApplied = step;
  }

  /** Returns pending effects that change nothing. */
  Buffer onlyReply(Buffer reply, Moment at, int bytesMax) {
    byte[] effects =
        new EffectsWriter(tag, bytesMax, at.entryBytesMax()).finish(replica.revisions(), reply);
    return pending(effects == null ? Effects.ofTooLarge(at.entryBytesMax()) : effects);
  }

  /** Returns the context of a transaction whose effects have at most {@code bytesMax}. */
  HandlerCall newCall(Moment at, long sessionId, boolean isTimer, int bytesMax) {
    EffectsWriter out = new EffectsWriter(tag, bytesMax, at.entryBytesMax());
    return new HandlerCall(this, at, sessionId, isTimer, out);
  }

  /** Runs a transaction, whose function returns the reply. */
  Outcome run(HandlerCall call, Room room, Function<HandlerCall, Buffer> handler) {
    ManagedState<S> rows = replica.managed();
    EffectsWriter out = call.effects();
    rows.begin(out);
    Throwable cause = null;
    boolean isCommitting = false;
    try {
      Buffer reply = handler.apply(call);
      byte[] effects = out.finish(replica.revisions(), reply);
      if (effects != null) {
        size.require(room, call.exemptBytes(), out.emittedBytes());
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
    } catch (ReadFailure endsTheState) {
      throw endsTheState;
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

  /** Runs the handler of a write, and returns its encoded reply. */
  Buffer replyTo(Frame frame, HandlerCall call) {
    Registered<S> write = model().tagged(Kind.WRITE, frame.tag());
    Object reply = handle(write, frame.payload(), call, UnaryOperator.identity());
    return Replies.encode(write, reply, call.moment().formatVersion());
  }

  /**
   * Runs a handler.
   *
   * @param argument returns what the handler takes, given the decoded payload
   */
  Object handle(
      Registered<S> type, Buffer payload, HandlerCall call, UnaryOperator<Object> argument) {
    Object decoded = type.decode(payload, call.moment().formatVersion());
    StoredJson json = type.encoding().stored();
    if (json != null && (json.holdsStored() || replica.managed().types().hasUnknown())) {
      replica.managed().mergeFor(json.callerOf(payload, decoded));
    }
    return type.handler().handle(replica.state(), argument.apply(decoded), call);
  }

  /** Returns what a caller receives for a transaction, or null if that has taken effect. */
  CommandRefusedException refusalIn(Outcome outcome, Moment at) {
    if (outcome.effects() != null) {
      return null;
    }
    OutOfMemory.rethrowFrom(outcome.cause());
    return outcome.cause() instanceof CommandRefusedException refused
        ? refused
        : refusalOfFailure(outcome, at);
  }

  /** Returns whether a refusal tells the caller not to retry. */
  static boolean isFinal(CommandRefusedException refusal) {
    return DataRefusals.includes(refusal)
        || !(refusal.kind().equals(WriteHandler.FAILED)
            || StateSize.isFull(refusal)
            || TemporaryRefusals.includes(refusal));
  }

  private CommandRefusedException refusalOfFailure(Outcome outcome, Moment at) {
    Throwable cause =
        outcome.cause() == null ? new EffectsWriter.Full(at.entryBytesMax()) : outcome.cause();
    CommandRefusedException invalid = DataRefusals.of(subject(), cause);
    return invalid != null ? invalid : report(outcome, at, "the call has no effect");
  }

  /** Raises the alarm, and returns what a caller receives. */
  CommandRefusedException report(Outcome outcome, Moment at, String consequence) {
    Throwable cause = outcome.cause();
    String problem =
        cause == null
            ? Effects.tooLarge(at.entryBytesMax())
            : cause instanceof DisputedTime || cause instanceof NeedsUpgrade
                ? cause.getMessage()
                : null;
    String message =
        problem != null
            ? format("in %s, %s; %s", subject(), problem, consequence)
            : format(
                "the handler of %s threw %s after log index %d; %s",
                subject(), Thrown.name(cause), at.lastIndex(), consequence);
    if (cause instanceof DisputedTime) {
      // It is no fault of the handler, and has the alarm CLOCK_SKEW.
      return new TemporaryRefusalException(WriteHandler.FAILED, message);
    } else if (!applied.isProbed()) {
      applied.failures().report(subject(), message, cause, at.timeMs());
    }
    return new CommandRefusedException(WriteHandler.FAILED, message);
  }
}
