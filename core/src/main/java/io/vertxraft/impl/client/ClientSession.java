package io.vertxraft.impl.client;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.SessionState;
import io.vertxraft.impl.context.BatchTrigger;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A session of a local or remote client. Its state is confined to the client's context. */
public final class ClientSession implements RaftSession, BoundedCommands {
  /**
   * The window of sequence numbers that the group tracks, starting at the lowest unanswered one.
   */
  private static final int SEQUENCES_MAX = 1_000;

  private static final long OVERFLOW_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final ApplyOptions ANY = new ApplyOptions();

  private final RaftScheduler scheduler;
  private final RequestSender link;
  private final SessionOptions options;
  private final Retries retries;
  private final long id;
  private final TreeMap<Long, SessionCall> open = new TreeMap<>();

  /** The first failed sequence number of each broken row that still has calls in flight. */
  private final TreeSet<Long> breaks = new TreeSet<>();

  private final CallBudget budget;
  private final QueryBudget queries;

  /** Admitted calls that are waiting to be assigned a sequence number. */
  private final ConcurrentLinkedQueue<SessionCall> queued = new ConcurrentLinkedQueue<>();

  private final BatchTrigger intake;
  private final AtomicBoolean checkScheduled = new AtomicBoolean();
  private final Promise<Void> ended = Promise.promise();
  private final Promise<Void> closed = Promise.promise();
  private final SessionDeadline life;
  private final KeepAlives keepAlives;
  private long nextSequence = 1;
  private boolean closing;
  private boolean retriesClose = true;
  private boolean retired;

  /** The latest rejection for the leader's backlog, and its call's sequence number or 0. */
  private Rejected shed;

  private long shedSequence;

  /** When a call was last rejected without reaching the leader; null if none was. */
  private volatile Long overflowedAt;

  /** The value of {@link #nextSequence} at the latest call of {@link #wasUsed}. */
  private long checkedSequence;

  /** Null until the group is asked to close the session. */
  private Future<Buffer> closeRequest;

  /** The rejection for new calls; null while the session is open. */
  private volatile Rejected refusal;

  /** Creates a session that the group has opened for the attempt sent at {@code opening}. */
  ClientSession(
      RaftScheduler scheduler,
      RequestSender link,
      SessionOptions options,
      Retries retries,
      long id,
      SessionDeadline.Sending opening) {
    this.scheduler = scheduler;
    this.link = link;
    this.options = options;
    this.retries = retries;
    this.id = id;
    this.intake = new BatchTrigger(scheduler, this::drain);
    PendingBytes shared = link.pendingBytes();
    this.budget = CallBudget.ofCommands(options, shared);
    this.queries = new QueryBudget(scheduler, options, shared);
    this.life = new SessionDeadline(scheduler, options, opening);
    this.keepAlives =
        new KeepAlives(
            scheduler,
            link,
            options,
            life,
            timeoutMs -> ClientRequest.keepAlive(id, acknowledged(), timeoutMs),
            this::forgotten);
    scheduler.execute(keepAlives::sendIfDue);
  }

  /** A pending command or batch of commands. */
  private final class SessionCall extends RetriedCall {
    private final Submission submission;

    /** Releases the capacity that was reserved for the call. */
    private final Runnable release;

    /** Null for an unordered call. */
    private final Row row;

    private long sequence;

    /**
     * The sequence number of its predecessor in the row; its own for the first, 0 without a row.
     */
    private long after;

    /** Whether the call is waiting for its first attempt or a retry. */
    private boolean parked;

    /** The sending of the first attempt, whose reply any later one may get. */
    private SessionDeadline.Sending sending;

    SessionCall(Submission submission, Runnable release, Row row) {
      super(scheduler.callerContext(), submission.deadline());
      this.submission = submission;
      this.release = release;
      this.row = row;
    }

    @Override
    ClientRequest request(long timeoutMs) {
      sending = sending == null ? life.sending() : sending;
      long leftMs = TimeUnit.NANOSECONDS.toMillis(deadline - scheduler.nanoTime());
      CallTerms terms = new CallTerms(Math.max(timeoutMs, leftMs), overflows());
      return terms.addTo(
          ClientRequest.commands(
                  submission.several(), id, sequence, acknowledged(), timeoutMs, submission.body())
              .behind(after)
              .inTerm(submission.term()));
    }

    @Override
    boolean waitsOutBacklog() {
      return row != null || submission.isStreamed();
    }

    @Override
    boolean changesState() {
      return true;
    }

    @Override
    void retry(RaftScheduler timers, long pauseNanos, Runnable attempt) {
      if (row == null) {
        super.retry(timers, pauseNanos, attempt);
      } else {
        row.retry(this, pauseNanos);
      }
    }

    @Override
    void ended(Throwable cause) {
      open.remove(sequence);
      if (cause == null) {
        life.answered(sending);
      }
      if (cause instanceof Rejected rejected && rejected.backlogMs() > 0) {
        shed = rejected;
        shedSequence = sequence;
      }
      if (row != null) {
        row.ended(this, cause);
      }
      if (lastRefusal != null && lastRefusal.reason() == Rejected.Reason.SESSION_EXPIRED) {
        forgotten(lastRefusal);
      }
      release.run();
      if (!queued.isEmpty()) {
        intake.trigger();
      }
      closeIfDone();
    }
  }

  /**
   * An ordered series of commands. They are pipelined, and the leader rejects a command whose
   * predecessor it lacks. A retry therefore resends the command and all its successors, in order.
   */
  private final class Row implements InOrder {
    private final ApplyOptions options;
    private final TreeMap<Long, SessionCall> calls = new TreeMap<>();
    private long last;
    private boolean pausing;

    /** The rejection for the rest of the row after a failure; null until then. */
    private Rejected broken;

    /** The sequence number of the first failed call; 0 if there is none. */
    private long brokenAt;

    Row(ApplyOptions options) {
      this.options = options;
    }

    @Override
    public Future<Buffer> apply(Buffer command) {
      return offer(false, command, options, this);
    }

    /** Sends a call that has just been assigned its sequence number. */
    void send(SessionCall call) {
      call.after = last == 0 ? call.sequence : last;
      last = call.sequence;
      calls.put(call.sequence, call);
      if (broken != null) {
        giveUp(call);
      } else if (pausing) {
        call.parked = true;
      } else {
        retries.attempt(call);
      }
    }

    void retry(SessionCall call, long pauseNanos) {
      call.parked = true;
      if (broken != null) {
        giveUp(call);
      } else if (!pausing) {
        pausing = true;
        scheduler.schedule(
            pauseNanos,
            () -> {
              pausing = false;
              sendParked();
            });
      }
    }

    private void sendParked() {
      for (SessionCall call : new ArrayList<>(calls.values())) {
        if (pausing || broken != null) {
          return;
        }
        if (call.parked) {
          call.parked = false;
          retries.attempt(call);
        }
      }
    }

    /** Breaks the row on a failure: the leader rejects the successors of an unapplied call. */
    void ended(SessionCall call, Throwable cause) {
      calls.remove(call.sequence);
      if (cause != null && broken == null) {
        brokenAt = call.sequence;
        breaks.add(brokenAt);
        broken =
            new Rejected(
                cause instanceof Rejected rejected ? rejected.reason() : Rejected.Reason.TIMEOUT,
                "this command was not applied because an earlier one failed: " + cause.getMessage(),
                null);
        for (SessionCall next : new ArrayList<>(calls.values())) {
          if (next.parked) {
            giveUp(next);
          }
        }
      }
      if (calls.isEmpty()) {
        breaks.remove(brokenAt);
      }
    }

    private void giveUp(SessionCall call) {
      call.lastRefusal = broken;
      retries.giveUp(call);
    }
  }

  /**
   * Opens a session. Called on the client's context, where the result completes.
   *
   * @param questions tracks the session's plain calls, so that they can be aborted with others
   */
  public static Future<ClientSession> open(
      RaftScheduler scheduler,
      RequestSender link,
      SessionOptions options,
      OpenQuestions questions) {
    return new SessionOpening(scheduler, link, options, questions).session();
  }

  /** Sends a request that is safe to retry any number of times. */
  static Future<Buffer> ask(
      RaftScheduler scheduler, Retries retries, ClientRequest request, long timeoutMs) {
    long deadline = scheduler.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    PlainCall call = new PlainCall(scheduler.callerContext(), deadline, request);
    scheduler.execute(() -> retries.ask(call));
    return call.promise.future();
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public Future<Void> ended() {
    return CallerFutures.bind(scheduler, ended.future());
  }

  @Override
  public long remainingMs() {
    long remainingMs = life.remainingMs();
    if (remainingMs == 0) {
      noticeSuspension();
    }
    return remainingMs;
  }

  /** Stops trusting the session until the group renews it. Called on the client's context. */
  public void suspend() {
    life.suspend();
  }

  @Override
  public SessionState state() {
    SessionState state = life.state();
    if (state == SessionState.SUSPENDED) {
      noticeSuspension();
    }
    return state;
  }

  /** Acts before the timers do, because they are late by the time that the machine has slept. */
  private void noticeSuspension() {
    if (life.seemsConnected() && checkScheduled.compareAndSet(false, true)) {
      scheduler.execute(
          () -> {
            checkScheduled.set(false);
            keepAlives.sendIfDue();
          });
    }
  }

  @Override
  public RaftSession stateHandler(Handler<SessionState> handler) {
    Executor caller = callerContext();
    scheduler.execute(() -> life.handler(handler, caller));
    return this;
  }

  /** Returns whether the session accepts commands; may be called on any thread. */
  boolean isOpen() {
    return refusal == null;
  }

  @Override
  public Future<Buffer> apply(Buffer command) {
    return offer(false, command, ANY, null);
  }

  @Override
  public Future<Buffer> apply(Buffer command, ApplyOptions applyOptions) {
    return offer(false, command, applyOptions, null);
  }

  @Override
  public Future<List<Buffer>> applyAll(List<Buffer> commands) {
    return applyAll(commands, ANY);
  }

  @Override
  public Future<List<Buffer>> applyAll(List<Buffer> commands, ApplyOptions applyOptions) {
    return offer(true, JoinedBuffers.of(commands), applyOptions, null).map(JoinedBuffers::split);
  }

  @Override
  public InOrder inOrder(ApplyOptions each) {
    return new Row(each);
  }

  /** Starts an ordered series whose commands the session's client has admitted. */
  InOrder admittedInOrder(ApplyOptions each) {
    Row row = new Row(each);
    return command ->
        submit(Submission.of(scheduler, options, false, command, each), () -> {}, row);
  }

  @Override
  public Future<Buffer> read(Consistency consistency, Buffer query) {
    ClientRequest request = ClientRequest.read(consistency.toString(), 0, query);
    return queries.read(query, () -> ask(request));
  }

  @Override
  public Future<Void> whenReady() {
    // Resolving the first entry succeeds only once a leader has committed an entry of its term.
    return ask(ClientRequest.resolve(1, 1, 0)).mapEmpty();
  }

  /** Sends a read-only request. An expired session may still do so, but a closed one may not. */
  private Future<Buffer> ask(ClientRequest request) {
    Rejected refused = refusal;
    return refused != null && refused.reason() == Rejected.Reason.SHUTTING_DOWN
        ? CallerFutures.failed(scheduler, refused)
        : ask(scheduler, retries, request, options.getApplyTimeoutMs());
  }

  private Future<Buffer> offer(boolean several, Buffer body, ApplyOptions how, Row row) {
    Rejected refused = refusal;
    if (refused != null) {
      return CallerFutures.failed(scheduler, refused);
    }
    Submission submission = Submission.of(scheduler, options, several, body, how);
    int bytes = body.length();
    if (!budget.tryAcquire(bytes)) {
      overflowed(row != null || submission.isStreamed());
      return CallerFutures.failed(scheduler, budget.overloaded("session " + id));
    }
    return submit(submission, () -> budget.release(bytes), row);
  }

  /**
   * Submits a call that the session's client has admitted; may be called on any thread.
   *
   * @param release runs when the call ends
   */
  Future<Buffer> submit(Submission submission, Runnable release) {
    return submit(submission, release, null);
  }

  private Future<Buffer> submit(Submission submission, Runnable release, Row row) {
    Rejected refused = refusal;
    if (refused != null) {
      release.run();
      return CallerFutures.failed(scheduler, refused);
    }
    SessionCall call = new SessionCall(submission, release, row);
    queued.add(call);
    intake.trigger();
    return call.promise.future();
  }

  @Override
  public void whenRoom(Runnable call) {
    budget.whenRoom(call);
  }

  @Override
  public Executor callerContext() {
    return Contexts.ofStream(scheduler);
  }

  private void drain() {
    // Calls beyond the group's sequence window wait until a reply or timeout advances it.
    while (ended.future().isComplete() || nextSequence < acknowledged() + SEQUENCES_MAX) {
      SessionCall call = queued.poll();
      if (call == null) {
        break;
      }
      if (ended.future().isComplete()) {
        refuse(call, refusal);
      } else {
        call.sequence = nextSequence++;
        open.put(call.sequence, call);
        if (call.row == null) {
          retries.attempt(call);
        } else {
          call.row.send(call);
        }
      }
    }
    if (shedSequence > acknowledged() && nextSequence >= acknowledged() + SEQUENCES_MAX) {
      rejectQueued();
    }
    closeIfDone();
  }

  /**
   * Rejected calls have used the window up, behind one that waits in the leader's backlog. Calls
   * that waited here would reach the leader in one burst, with little of their time left.
   */
  private void rejectQueued() {
    for (Iterator<SessionCall> calls = queued.iterator(); calls.hasNext(); ) {
      SessionCall call = calls.next();
      if (!call.waitsOutBacklog()) {
        calls.remove();
        overflowed(false);
        refuse(call, shed);
      }
    }
  }

  /** Notes that a call has found no capacity; may be called on any thread. */
  void overflowed(boolean isStreamed) {
    if (!isStreamed) {
      overflowedAt = scheduler.nanoTime();
    }
  }

  private boolean overflows() {
    Long at = overflowedAt;
    return at != null && scheduler.nanoTime() - at < OVERFLOW_NANOS;
  }

  private void refuse(SessionCall call, Rejected why) {
    call.done = true;
    call.release.run();
    call.caller.execute(() -> call.promise.fail(why));
  }

  /**
   * Returns the sequence number below which the client expects no more replies. The leader treats a
   * predecessor below it as present. All calls of a broken row must therefore pass it together;
   * otherwise delayed copies of later calls would be applied without the earlier ones.
   */
  private long acknowledged() {
    long lowest = open.isEmpty() ? nextSequence : open.firstKey();
    return breaks.isEmpty() ? lowest : Math.min(lowest, breaks.first());
  }

  // --- closing ----------------------------------------------------------------------------------

  /** Marks the session as expired. Calls in flight detect the expiry from their own replies. */
  private void forgotten(Rejected why) {
    if (refusal == null) {
      refusal = why;
      end();
    }
  }

  private void end() {
    keepAlives.stop();
    life.end();
    ended.tryComplete();
  }

  /** Aborts the session because its node or client is closed. Called on the client's context. */
  public void abandon(String why) {
    refusal = new Rejected(Rejected.Reason.SHUTTING_DOWN, why, null);
    end();
    drain();
    for (SessionCall call : new ArrayList<>(open.values())) {
      retries.abandon(call, why);
    }
    closed.tryComplete();
  }

  @Override
  public Future<Void> close() {
    Promise<Void> done = CallerFutures.promise(scheduler);
    Executor caller = scheduler.callerContext();
    scheduler.execute(
        () -> {
          if (!closing) {
            closing = true;
            drain();
            if (refusal == null) {
              refusal =
                  new Rejected(Rejected.Reason.SHUTTING_DOWN, "session " + id + " is closed", null);
            }
            closeIfDone();
          }
          closed.future().onComplete(ended -> caller.execute(done::complete));
        });
    return done.future();
  }

  /** Returns whether a command has been submitted since the previous call. */
  boolean wasUsed() {
    boolean wasUsed = checkedSequence != nextSequence;
    checkedSequence = nextSequence;
    return wasUsed;
  }

  /**
   * Closes an idle session of a client. A call that races with this is rejected as after an expiry,
   * so the client submits it in a new session.
   */
  void retire() {
    retired = true;
    closing = true;
    refusal = new Rejected(Rejected.Reason.SESSION_EXPIRED, "session " + id + " was idle", null);
    keepAlives.stop();
    closeIfDone();
  }

  boolean isRetired() {
    return retired;
  }

  /** Completes a requested close once no calls are pending. */
  private void closeIfDone() {
    if (!closing || !open.isEmpty() || !queued.isEmpty()) {
      return;
    }
    if (closeRequest == null && !ended.future().isComplete()) {
      closeRequest = requestClose();
      end();
    }
    released().onComplete(done -> closed.tryComplete());
  }

  /** Asks the group to end the session, for no longer than the session would take to expire. */
  private Future<Buffer> requestClose() {
    ClientRequest request = ClientRequest.closeSession(id, options.getAttemptTimeoutMs());
    return retriesClose
        ? ask(
            scheduler, retries, request, Math.min(options.getApplyTimeoutMs(), options.getKeptMs()))
        : link.execute(request);
  }

  /** Closes with a single attempt, so that an unreachable group does not delay it. */
  Future<Void> closeWithoutRetries() {
    retriesClose = false;
    return close();
  }

  /** Completes when the session has ended and its request to close, if any, is over. */
  Future<Void> released() {
    return ended
        .future()
        .compose(
            done ->
                closeRequest == null
                    ? Future.succeededFuture()
                    : closeRequest.otherwiseEmpty().mapEmpty());
  }
}
