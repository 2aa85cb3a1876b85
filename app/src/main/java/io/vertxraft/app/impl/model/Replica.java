package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.logging.Logs;
import java.lang.System.Logger;

/**
 * One member's copy of the application's state, with its revision, timers and events. Synchronous
 * and deterministic; not thread-safe.
 *
 * @param <S> the type of the state
 */
final class Replica<S> {
  /**
   * The newest format version. Version 1 has changed the {@link Revisions}, the order of maps and
   * sets in writes, the bytes of replies, and the state checksum. Version 2 has added references in
   * snapshots, sorted containers in writes, and entries and details of values in the checksum.
   */
  static final int FORMAT_VERSION = 2;

  private static final Logger LOG = Logs.of(Replica.class);

  /** The log entry that is being applied. */
  record Position(long index, long timeMs, int version, int formatVersion) {}

  private final Model<S> model;
  private final Timers timers = new Timers();
  private final EventLog events;
  private final Revisions revisions;
  private S state;

  Replica(Model<S> model, S state, Revisions revisions, EventLog.Lost lost) {
    this.model = model;
    this.state = state;
    this.revisions = revisions;
    this.events = new EventLog(model.retainEventBytes(), lost);
  }

  /**
   * Fires the timers that are due. Each runs at its own due time, so the result does not depend on
   * the entries that have carried the time.
   */
  void advance(Position at) {
    revisions.formatVersion(at.formatVersion());
    for (Timer timer; (timer = timers.pollDue(at.timeMs())) != null; ) {
      Registered<S> registered = model.tagged(Kind.WRITE, timer.tag());
      Object write = registered.decode(Buffer.buffer(timer.payload()), at.formatVersion());
      HandlerCall call = new HandlerCall(this, at, timer.index(), timer.dueMs(), 0, true);
      try {
        registered.handler().handle(state, write, call);
        call.commit();
      } catch (CommandRefusedException refused) {
        call.rollBack();
      } catch (RuntimeException | AssertionError | StackOverflowError e) {
        throw new VertxException(
            format(
                "the handler of %s, scheduled at log index %d, threw %s; skipping an entry does"
                    + " not remove a timer, so deploy a corrected handler",
                registered, timer.index(), e),
            e,
            true);
      }
    }
  }

  /** Applies a write and returns its reply. */
  Reply write(Position at, long sessionId, Buffer command) {
    Frame frame = Frame.parse(command);
    Registered<S> registered = model.tagged(Kind.WRITE, frame.tag());
    Object write = registered.decode(frame.payload(), at.formatVersion());
    HandlerCall call = new HandlerCall(this, at, at.index(), at.timeMs(), sessionId, false);
    Object reply;
    try {
      reply = registered.handler().handle(state, write, call);
    } catch (CommandRefusedException refused) {
      call.rollBack();
      return Reply.encoded(refused.toReply());
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      throw new VertxException(
          format(
              "the handler of %s threw %s; to fail only the call, throw CommandRefusedException",
              registered, e),
          e,
          true);
    }
    call.commit();
    return Reply.of(registered, reply, at.formatVersion());
  }

  /** Takes a revision even without a handler, so that a later version can add one. */
  void sessionEnded(Position at, long sessionId) {
    HandlerCall call = new HandlerCall(this, at, at.index(), at.timeMs(), sessionId, false);
    try {
      model.sessionEnd().accept(state, call);
      call.commit();
    } catch (CommandRefusedException refused) {
      call.rollBack();
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      throw new VertxException(format("the handler of onSessionEnd threw %s", e), e, true);
    }
  }

  /** Answers a query; its failure is part of the reply. */
  Reply query(Buffer query) {
    long revision = revisions.revision();
    Registered<S> registered;
    Object decoded;
    try {
      Frame frame = Frame.parse(query);
      if (frame.tag().equals(EventQuery.TAG)) {
        return Reply.encoded(
            new EventQuery.Position(revision, events.lost().revision()).toBuffer());
      }
      registered = model.tagged(Kind.QUERY, frame.tag());
      decoded = registered.decode(frame.payload());
    } catch (RuntimeException e) {
      return Reply.encoded(Replies.queryFailed(e.getMessage())).atRevision(revision);
    }
    return answer(registered, decoded).atRevision(revision);
  }

  private Reply answer(Registered<S> registered, Object query) {
    try {
      return Reply.of(registered, registered.handler().handle(state, query, null), FORMAT_VERSION);
    } catch (CommandRefusedException refused) {
      return Reply.encoded(refused.toReply());
    } catch (RuntimeException e) {
      String message = format("the handler of %s threw %s", registered, e);
      LOG.log(Logger.Level.WARNING, message, e);
      return Reply.encoded(Replies.queryFailed(message));
    }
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

  /** Returns a replica with the same numbers and timers, another state and no events. */
  Replica<S> withState(S other) {
    Revisions same =
        new Revisions(
            revisions.formatVersion(),
            revisions.revision(),
            revisions.lastCall(),
            revisions.lastTimer());
    Replica<S> copy = new Replica<>(model, other, same, new EventLog.Lost(0, 0));
    timers.all().forEach(copy.timers::add);
    return copy;
  }

  /**
   * Returns whether snapshots may have references. No earlier release accepts an initial state that
   * needs them.
   */
  boolean mayLink() {
    return revisions.formatVersion() >= 2 || revisions.revision() == 0;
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
  }

  Timers timers() {
    return timers;
  }

  EventLog events() {
    return events;
  }
}
