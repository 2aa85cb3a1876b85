package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.ReadBudget;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.state.Thrown;
import java.util.Collection;
import java.util.List;

/**
 * One member's copy of the application's state, with its revision, timers and events. Synchronous
 * and deterministic; not thread-safe.
 *
 * @param <S> the type of the state
 */
final class Replica<S> {
  /** The log entry that is being applied. */
  record Position(long index, long timeMs, int version, int formatVersion) {}

  /**
   * A state with its model.
   *
   * @param managed null unless the state has rows
   */
  record State<S>(Model<S> model, S value, ManagedState<S> managed) {}

  private static final String REMEDY_OF_WRITE =
      "; to fail only the call, throw CommandRefusedException";
  private static final String REMEDY_OF_TIMER =
      "; skipping an entry does not remove a timer, so deploy a corrected handler";

  private final Model<S> model;
  private final EventLog events;
  private final Revisions revisions;
  private final HandlerFailures failures = new HandlerFailures();
  private final DroppedComponents dropped = new DroppedComponents();
  private final EndedChains endedChains = new EndedChains();
  private final Timers timers;
  private S state;
  private volatile ManagedState<S> managed;

  Replica(State<S> state, Revisions revisions, Collection<Timer> timers, EventLog.Lost lost) {
    this(state, revisions, new Timers(state.model().hasRows()), lost);
    timers.forEach(this.timers::add);
  }

  private Replica(State<S> state, Revisions revisions, Timers timers, EventLog.Lost lost) {
    this.model = state.model();
    this.state = state.value();
    this.managed = state.managed();
    this.revisions = revisions;
    this.timers = timers;
    this.events = new EventLog(model.retainEventBytes(), lost);
  }

  /** Returns a model's replica before the first entry. */
  static <S> Replica<S> initial(Model<S> model) {
    return new Replica<>(
        model.newState(), new Revisions(0, 0, 0, 0), List.of(), new EventLog.Lost(0, 0));
  }

  /**
   * Fires the timers that are due. Each runs at its own due time, so the result does not depend on
   * the entries that have carried the time.
   */
  void advance(Position at) {
    revisions.formatVersion(at.formatVersion());
    for (Timer timer; (timer = timers.pollDue(at.timeMs())) != null; ) {
      fire(timer, at);
    }
  }

  private void fire(Timer timer, Position at) {
    Registered<S> registered = model.tagged(Kind.WRITE, timer.tag());
    Object write = registered.decode(Buffer.buffer(timer.payload()), at.formatVersion());
    HandlerCall call = new HandlerCall(this, at, timer.index(), timer.dueMs(), 0, true);
    run(call, registered.handler(), write, registered, REMEDY_OF_TIMER);
  }

  /** Applies a write and returns its reply. */
  Reply write(Position at, long sessionId, Buffer command) {
    Frame frame = Frame.parse(command);
    Registered<S> registered = model.tagged(Kind.WRITE, frame.tag());
    Object write = registered.decode(frame.payload(), at.formatVersion());
    HandlerCall call = new HandlerCall(this, at, at.index(), at.timeMs(), sessionId, false);
    Object reply = run(call, registered.handler(), write, registered, REMEDY_OF_WRITE);
    return reply instanceof CommandRefusedException refused
        ? Reply.encoded(refused.toReply())
        : Reply.of(registered, reply, at.formatVersion());
  }

  /** Takes a revision even without a handler, so that a later version can add one. */
  void sessionEnded(Position at, long sessionId) {
    WriteHandler<S, Object, Object> handler =
        (current, none, context) -> {
          model.sessionEnd().accept(current, context);
          return null;
        };
    HandlerCall call = new HandlerCall(this, at, at.index(), at.timeMs(), sessionId, false);
    run(call, handler, null, "onSessionEnd", "");
  }

  /**
   * Runs a handler, and returns its reply or its refusal.
   *
   * @param subject names the handler in a failure
   * @throws Thrown.Redacted if the member must stop
   */
  private Object run(
      HandlerCall call,
      WriteHandler<S, Object, Object> handler,
      Object write,
      Object subject,
      String remedy) {
    ManagedState<S> rows = managed;
    if (rows != null) {
      rows.begin(rows.readers().counterUntilCommit());
    }
    Object reply;
    try {
      reply = handler.handle(state, write, call);
    } catch (Exception | AssertionError | StackOverflowError e) {
      // Kotlin and Lombok throw checked exceptions too.
      OutOfMemory.rethrowFrom(e);
      call.rollBack();
      if (rows != null) {
        rows.rollBack();
        rows.requireReadable();
      }
      boolean hasCaller = rows != null && write != null && !call.isTimer();
      CommandRefusedException invalid = hasCaller ? DataRefusals.of(subject, e) : null;
      if (e instanceof CommandRefusedException) {
        return e;
      } else if (invalid != null) {
        return invalid;
      } else if (rows != null && e instanceof Exception undone) {
        return failures.add(subject.toString(), call.index(), call.timeMs(), undone);
      }
      String origin = call.isTimer() ? format(", scheduled at log index %d,", call.index()) : "";
      throw new Thrown.Redacted(
          format("the handler of %s%s threw %s%s", subject, origin, Thrown.name(e), remedy), e);
    }
    call.commit();
    if (rows != null) {
      rows.commit();
      rows.readers().commit();
    }
    return reply;
  }

  /**
   * Leaves out revisions that a former group may have issued. Its readers may have seen events that
   * no longer exist, so none can resume.
   */
  void skipRevisions(long count, long index) {
    if (count > 0) {
      revisions.skip(count);
      events.dropAll(new EventLog.Lost(revisions.revision(), index));
    }
  }

  /** Leaves out the revisions of earlier restores, whose readers cannot resume either. */
  void enter(long term) {
    if (revisions.raiseTo(term)) {
      events.dropAll(new EventLog.Lost(revisions.revision(), events.lastIndex()));
    }
  }

  /** Returns a copy of a replica with rows, but not its events, in constant time. */
  Replica<S> fork() {
    ManagedState<S> rows = managed.fork(ReadBudget.UNLIMITED);
    return new Replica<>(
        new State<>(model, rows.state(), rows), revisions.copy(), timers.fork(), events.lost());
  }

  /** Returns the empty state of a later model, with this replica's numbers, timers and events. */
  <T> Replica<T> successor(Model<T> later) {
    Replica<T> next =
        new Replica<>(later.newState(), revisions.copy(), timers.all(), events.lost());
    events.retained().forEach(next.events::add);
    return next;
  }

  /** Returns the approximate memory of the rows, indexes and timers. */
  long storedBytes() {
    ManagedState<S> rows = managed;
    return (rows == null ? 0 : rows.heapBytes()) + timers.heapBytes();
  }

  /** Like {@link #storedBytes}, with the rows and index entries in files. */
  long totalBytes() {
    ManagedState<S> rows = managed;
    return (rows == null ? 0 : rows.totalBytes()) + timers.heapBytes();
  }

  /** Returns when the next idempotency key is removed, or {@link Long#MAX_VALUE}. */
  long nextKeyDueMs() {
    ManagedState<S> rows = managed;
    return rows == null ? Long.MAX_VALUE : new IdempotencyKeys(rows).nextDueMs();
  }

  Revisions revisions() {
    return revisions;
  }

  Model<S> model() {
    return model;
  }

  S state() {
    return state;
  }

  /** Frees the state before a snapshot replaces it. */
  void dropState() {
    state = null;
    managed = null;
  }

  /** Returns the rows of a row state, otherwise null; may be called on any thread. */
  ManagedState<S> managed() {
    return managed;
  }

  /**
   * Returns whether the calls are experiments of the release check, whose failures are expected.
   */
  boolean isProbed() {
    ManagedState<S> rows = managed;
    return rows != null && rows.probe() != null;
  }

  HandlerFailures failures() {
    return failures;
  }

  EndedChains endedChains() {
    return endedChains;
  }

  DroppedComponents dropped() {
    return dropped;
  }

  Timers timers() {
    return timers;
  }

  EventLog events() {
    return events;
  }
}
