package io.vertxraft.impl.client;

import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandFate;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.impl.calls.CallLimits;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.RequestTrace;
import io.vertxraft.impl.reads.GatedReads;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A client that uses a {@link ClientChannel} or a local member. Confined to the client's context.
 */
public final class NetworkClient
    implements RaftClient,
        BoundedCommands,
        FeedClient,
        GatedReads,
        CallLimits,
        CallObservers.Source {
  private static final String CLOSED = "the client is closed";
  private static final ApplyOptions ANY = new ApplyOptions();

  private final RaftScheduler scheduler;
  private final SessionOptions options;
  private final RequestSender link;

  /** Is notified of each new session. */
  private final Consumer<ClientSession> opened;

  /** Releases the resources behind {@link #link}. */
  private Supplier<Future<Void>> disconnect = Future::succeededFuture;

  private final Retries retries;
  private final CallBudget budget;
  private final CallBudget heldCommands;
  private final QueryBudget queries;
  private final CallObservers observers;
  private final OpenQuestions questions = new OpenQuestions();
  private final Set<ClientSession> sessions = new LinkedHashSet<>();

  /** The pending page requests of change feeds. */
  private final Set<RetriedCall> pages = new LinkedHashSet<>();

  /** What commands are waiting for while the own session opens. */
  private final Set<Future<?>> awaited = new LinkedHashSet<>();

  private final Promise<Void> ended = Promise.promise();

  /** The number of commands that are on their way to the own session through the context. */
  private final AtomicInteger detours = new AtomicInteger();

  private SessionOpening ownOpening;
  private Future<ClientSession> own;

  /** The latest result of {@link #own}, which callers use directly while it is open. */
  private volatile ClientSession ownOpened;

  private volatile boolean closeCalled;
  private Future<Void> closed;

  /** Why calls are rejected once the client is closed. */
  private String closure = CLOSED;

  /** Creates a remote client, whose futures complete on the callers' contexts. */
  public NetworkClient(RaftScheduler scheduler, SessionOptions options, ClientChannel channel) {
    this(scheduler, options, channel, new ClientRouter(channel));
  }

  private NetworkClient(
      RaftScheduler scheduler, SessionOptions options, ClientChannel channel, ClientRouter router) {
    this(scheduler, options, router, session -> {});
    MemberDiscovery discovery = new MemberDiscovery(scheduler, channel, router::group);
    this.disconnect =
        () -> {
          discovery.stop();
          return channel.close();
        };
    if (channel.discoversMembers()) {
      router.onMemberUnavailable(discovery::refresh);
      scheduler.execute(discovery::poll);
    }
  }

  /**
   * Creates a client that needs no channel, because it runs on a member.
   *
   * @param opened is notified of each new session, on the client's context
   */
  public NetworkClient(
      RaftScheduler scheduler,
      SessionOptions options,
      RequestSender link,
      Consumer<ClientSession> opened) {
    this.scheduler = scheduler;
    this.options = new SessionOptions(options).validate();
    this.link = link;
    this.opened = opened;
    this.retries = new Retries(scheduler, link, this.options, questions);
    PendingBytes shared = link.pendingBytes();
    this.budget = CallBudget.ofCommands(this.options, shared);
    this.heldCommands = CallBudget.ofBytes(this.options, shared);
    this.queries = new QueryBudget(scheduler, this.options, shared);
    this.observers = link.callObservers();
  }

  @Override
  public CallObservers callObservers() {
    return observers;
  }

  @Override
  public int commandBytesMax() {
    return link.commandBytesMax();
  }

  @Override
  public Runnable hold(long bytes) {
    return heldCommands.hold(bytes);
  }

  @Override
  public Future<Buffer> apply(Buffer command) {
    return apply(command, ANY);
  }

  @Override
  public Future<Buffer> apply(Buffer command, ApplyOptions applyOptions) {
    return submit(Submission.of(scheduler, options, false, command, applyOptions));
  }

  @Override
  public Future<List<Buffer>> applyAll(List<Buffer> commands) {
    return applyAll(commands, ANY);
  }

  @Override
  public Future<List<Buffer>> applyAll(List<Buffer> commands, ApplyOptions applyOptions) {
    Buffer body;
    try {
      body = JoinedBuffers.of(commands);
    } catch (RuntimeException e) {
      return CallerFutures.failed(scheduler, e);
    }
    return submit(Submission.of(scheduler, options, true, body, applyOptions))
        .map(JoinedBuffers::split);
  }

  @Override
  public Future<Buffer> read(Consistency consistency, Buffer query) {
    return read(consistency, query, timeoutMs());
  }

  @Override
  public long timeoutMs() {
    return options.getApplyTimeoutMs();
  }

  @Override
  public Future<Buffer> read(Consistency consistency, Buffer query, long timeoutMs) {
    ClientRequest request = ClientRequest.read(consistency.toString(), 0, query);
    return queries.read(query, () -> ask(request, timeoutMs));
  }

  @Override
  public ReadGate gate() {
    return closeCalled ? null : link.gate();
  }

  @Override
  public Future<CommandFate> resolve(long term, long index) {
    return ask(ClientRequest.resolve(term, index, 0), timeoutMs())
        .map(name -> CommandFate.valueOf(name.toString()));
  }

  @Override
  public Future<Void> whenReady() {
    // Resolving the first entry succeeds only once a leader has committed an entry of its term.
    return resolve(1, 1).mapEmpty();
  }

  private Future<Buffer> ask(ClientRequest request, long timeoutMs) {
    RequestTrace trace = RequestTrace.capture(scheduler);
    return onContext(
        () -> trace.run(() -> ClientSession.ask(scheduler, retries, request, timeoutMs)));
  }

  @Override
  public Future<Buffer> feed(ClientRequest request, String memberId) {
    Promise<Buffer> page = Promise.promise();
    scheduler.execute(
        () -> {
          if (closed != null) {
            page.complete();
            return;
          }
          PlainCall call =
              new PlainCall(
                  scheduler,
                  scheduler.nanoTime() + TimeUnit.MILLISECONDS.toNanos(options.getApplyTimeoutMs()),
                  request);
          call.memberId = memberId;
          pages.add(call);
          call.promise
              .future()
              .onComplete(
                  done -> {
                    pages.remove(call);
                    if (closed == null) {
                      page.handle(done);
                    } else {
                      page.complete();
                    }
                  });
          retries.ask(call);
        });
    return page.future();
  }

  @Override
  public Future<RaftSession> session(SessionOptions sessionOptions) {
    SessionOptions valid = new SessionOptions(sessionOptions).validate();
    RequestTrace trace = RequestTrace.capture(scheduler);
    return onContext(() -> trace.run(() -> open(valid)).map(this::adopt));
  }

  private Future<ClientSession> open(SessionOptions valid) {
    return ClientSession.open(scheduler, link, valid, questions);
  }

  private ClientSession adopt(ClientSession session) {
    sessions.add(session);
    session.released().onComplete(done -> sessions.remove(session));
    opened.accept(session);
    if (closed != null) {
      session.closeWithoutRetries();
    }
    return session;
  }

  @Override
  public void whenRoom(Runnable call) {
    budget.whenRoom(call);
  }

  /** Uses a single session for the whole series, so the series ends if that session fails. */
  @Override
  public InOrder inOrder(ApplyOptions each) {
    return new InOrder() {
      private Future<InOrder> row;
      private ClientSession rowSession;

      @Override
      public Future<Buffer> apply(Buffer command) {
        RequestTrace trace = RequestTrace.capture(scheduler);
        return withRoom(
            command.length(),
            () -> {
              // A session is retired only between calls, so the series can continue in another.
              if (row == null || (rowSession != null && rowSession.isRetired())) {
                rowSession = null;
                row =
                    await(ownSession())
                        .map(
                            session -> {
                              rowSession = session;
                              return session.admittedInOrder(each);
                            });
              }
              return row.compose(commands -> trace.run(() -> commands.apply(command)));
            });
      }
    };
  }

  @Override
  public Executor callerContext() {
    return Contexts.ofStream(scheduler);
  }

  /** Submits a call in the client's own session, which is opened on demand and after expiry. */
  private Future<Buffer> submit(Submission submission) {
    int bytes = submission.body().length();
    ClientSession session = ownOpened;
    if (!budget.tryAcquire(bytes)) {
      if (session != null) {
        session.overflowed(submission.isStreamed());
      }
      return overloaded();
    }
    Runnable release = () -> budget.release(bytes);
    // A direct call saves a task, but must not overtake one that is waiting for the session.
    boolean isDirect = session != null && session.isOpen() && detours.get() == 0 && !closeCalled;
    RequestTrace trace = RequestTrace.capture(scheduler);
    Future<Buffer> reply =
        isDirect
            ? session.submit(submission, release)
            : submitOnContext(submission, release, trace);
    return reply.recover(
        cause -> {
          if (cause instanceof Rejected rejected
              && rejected.reason() == Rejected.Reason.SESSION_EXPIRED) {
            // Definitely not applied, so it is safe to retry in a new session.
            budget.acquire(bytes);
            return submitOnContext(submission, release, trace);
          }
          return Future.failedFuture(cause);
        });
  }

  private Future<Buffer> submitOnContext(
      Submission submission, Runnable release, RequestTrace trace) {
    detours.incrementAndGet();
    return onContext(
        release,
        () ->
            ownSession(submission.deadline())
                .transform(
                    session -> {
                      Future<Buffer> reply =
                          session.failed()
                              ? Future.failedFuture(session.cause())
                              : trace.run(() -> session.result().submit(submission, () -> {}));
                      detours.decrementAndGet();
                      return reply;
                    }));
  }

  private <T> Future<T> withRoom(int bytes, Supplier<Future<T>> call) {
    return budget.tryAcquire(bytes) ? onContext(() -> budget.release(bytes), call) : overloaded();
  }

  private <T> Future<T> overloaded() {
    return CallerFutures.failed(scheduler, budget.overloaded("the client"));
  }

  private Future<ClientSession> ownSession() {
    boolean usable = own != null && !own.failed() && (!own.isComplete() || own.result().isOpen());
    if (!usable) {
      ownOpening = new SessionOpening(scheduler, link, options, questions);
      own = ownOpening.session().map(this::adoptOwn);
    }
    return own;
  }

  /**
   * Closes the own session if it has no calls in flight, and has had none since the previous call
   * of this method. The next command opens another. Called on the client's context.
   *
   * @param evenIfUsed whether to disregard completed calls
   */
  void retireSession(boolean evenIfUsed) {
    ClientSession session = ownOpened;
    if (session == null || !session.isOpen()) {
      return;
    }
    if ((!session.wasUsed() || evenIfUsed) && budget.calls() == 0) {
      session.retire();
    }
  }

  /** Returns whether the client has no calls or sessions. Called on the client's context. */
  boolean isIdle() {
    return budget.calls() == 0 && sessions.isEmpty() && questions.isEmpty();
  }

  private ClientSession adoptOwn(ClientSession session) {
    ownOpened = session;
    return adopt(session);
  }

  /** Waits for the own session until a call's deadline, which may differ from that of others. */
  private Future<ClientSession> ownSession(long deadline) {
    Future<ClientSession> session = ownSession();
    if (session.isComplete()) {
      return session;
    }
    SessionOpening opening = ownOpening;
    opening.extendTo(deadline);
    Promise<ClientSession> inTime = Promise.promise();
    RaftScheduler.Timer timer =
        scheduler.schedule(
            Math.max(1, deadline - scheduler.nanoTime()),
            () -> inTime.tryFail(opening.timeoutFailure()));
    session.onComplete(
        done -> {
          timer.cancel();
          if (!inTime.future().isComplete()) {
            inTime.handle(done);
          }
        });
    return await(inTime.future());
  }

  /** Makes {@link #close} wait for the session that a command needs. */
  private Future<ClientSession> await(Future<ClientSession> session) {
    awaited.add(session);
    return session.andThen(done -> awaited.remove(session));
  }

  private <T> Future<T> onContext(Supplier<Future<T>> call) {
    return onContext(() -> {}, call);
  }

  /**
   * Runs {@code call} on the client's context unless the client is closed, and completes on the
   * caller's context.
   *
   * @param ended runs before the result is delivered
   */
  private <T> Future<T> onContext(Runnable ended, Supplier<Future<T>> call) {
    return CallerFutures.onContext(
        scheduler,
        () ->
            (closed == null ? guarded(call) : Future.<T>failedFuture(closedAlready()))
                .andThen(done -> ended.run()));
  }

  private static <T> Future<T> guarded(Supplier<Future<T>> call) {
    try {
      return call.get();
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
  }

  private Rejected closedAlready() {
    return new Rejected(Rejected.Reason.SHUTTING_DOWN, closure, null);
  }

  @Override
  public Future<Void> close() {
    closeCalled = true;
    Promise<Void> promise = CallerFutures.promise(scheduler);
    Executor caller = scheduler.callerContext();
    scheduler.execute(
        () -> {
          if (closed == null) {
            // A session that opens meanwhile closes itself, and is waited for afterwards.
            Future<?> opening = Future.join(List.copyOf(awaited));
            leave(Future.join(closeSessions(), opening).eventually(this::closeSessions));
            List.copyOf(pages).forEach(page -> retries.abandon(page, CLOSED));
          }
          closed.onComplete(done -> caller.execute(promise::complete));
        });
    return promise.future();
  }

  private CompositeFuture closeSessions() {
    return Future.join(sessions.stream().map(ClientSession::closeWithoutRetries).toList());
  }

  private void leave(Future<?> sessionsEnded) {
    closed = ended.future();
    sessionsEnded
        .transform(
            done -> {
              questions.end(closure);
              return disconnect.get();
            })
        .onComplete(ended);
  }

  /** Aborts all calls immediately, because the threads that would complete them are stopping. */
  public Future<Void> abandon() {
    scheduler.execute(() -> abandon(CLOSED));
    return ended.future();
  }

  /** Aborts all calls with a reason. Called on the client's context. */
  public void abandon(String why) {
    if (closed == null) {
      closure = why;
      leave(Future.succeededFuture());
    }
    List.copyOf(sessions).forEach(session -> session.abandon(why));
    questions.end(why);
  }

  /** Completes when the client is closed. */
  public Future<Void> ended() {
    return ended.future();
  }
}
