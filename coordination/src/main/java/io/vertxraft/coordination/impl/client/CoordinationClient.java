package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Consistency;
import io.vertxraft.RaftSession;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One node's client of a coordination group, on bytes: one session at a time, one ordered command
 * stream and one feed. Every method must be called on the scheduler's context, where all futures
 * complete. Calls made before there is a session wait for it.
 */
public final class CoordinationClient {
  private static final System.Logger LOG = Logs.of(Coordination.class);
  private static final int ELECTION_TIMEOUTS_MIN = 3;

  private final RaftScheduler scheduler;
  private final LongSupplier wallClock;
  private final ClientSettings settings;
  private final Listeners listeners = new Listeners();
  private final Set<Activity> activities = new LinkedHashSet<>();
  private final Set<Promise<Void>> joins = new LinkedHashSet<>();
  private final CommandQueue commands;
  private final StateTracker states = new StateTracker();
  private final ReadQueue reads;

  /** Reads that need no quorum must not wait behind those that do. */
  private final ReadQueue localReads;

  private final SessionKeeper keeper;
  private final EventFeed feed;
  private final Locks locks = new Locks(this);
  private final JobMonitor jobMonitor = new JobMonitor(this);
  private final GroupWaits waits = new GroupWaits(this);
  private final Promise<Void> closed = Promise.promise();

  /** Why new calls are refused; null while the client is open. */
  private CoordinationException refusal;

  private volatile boolean withdrawn;

  /**
   * Creates a client, which does nothing until {@link #start()}.
   *
   * @param wallClock milliseconds since the epoch, for the schedules of jobs
   * @param channels opens a channel to the voters: at the start, and when the group's identity has
   *     changed
   */
  public CoordinationClient(
      RaftScheduler scheduler,
      LongSupplier wallClock,
      ClientSettings settings,
      Supplier<ClientChannel> channels) {
    this.scheduler = scheduler;
    this.wallClock = wallClock;
    this.settings = settings;
    this.commands =
        new CommandQueue(
            scheduler, settings.callTimeoutMs(), new History(wallClock), this::streamBroken);
    Hooks hooks = new Hooks();
    this.keeper = new SessionKeeper(scheduler, settings, channels, commands, listeners, hooks);
    this.reads = new ReadQueue(scheduler, settings.callTimeoutMs(), keeper::client);
    this.localReads = new ReadQueue(scheduler, settings.callTimeoutMs(), keeper::client);
    this.feed = new EventFeed(scheduler, settings, keeper, listeners);
    listeners.add(feed);
    listeners.add(locks);
    listeners.add(waits);
    listeners.add(hooks);
    listeners.add(states);
  }

  /** Returns why a session would not survive an election in the group, or null if it would. */
  public static String whyTooShort(long sessionTimeoutMs, long electionTimeoutMs) {
    long neededMs = ELECTION_TIMEOUTS_MIN * electionTimeoutMs;
    return sessionTimeoutMs >= neededMs
        ? null
        : format(
            "sessionTimeoutMs is %d, but must be at least %d: three election timeouts of the group",
            sessionTimeoutMs, neededMs);
  }

  private void streamBroken(Throwable cause) {
    keeper.abandon(cause);
  }

  private final class Hooks implements SessionKeeper.Owner, ClientListener {
    @Override
    public Future<Void> holdersStopped() {
      return Future.join(all(Activity::stopped), locks.stopHolders()).mapEmpty();
    }

    @Override
    public void tick() {
      commands.expire(problem());
      reads.expire(problem());
      localReads.expire(problem());
      locks.tick();
    }

    @Override
    public void refused(CoordinationException why, boolean isFinal) {
      if (isFinal) {
        fail(why);
      } else {
        endJoins(why);
      }
    }

    @Override
    public void event(Event event) {
      commands.history().saw(event.revision());
    }

    @Override
    public void resync(long revision) {
      commands.history().saw(revision);
      // After the other listeners have seen the resync.
      scheduler.execute(() -> endJoins(null));
    }

    @Override
    public void resumed() {
      if (feed.isPositioned()) {
        endJoins(null);
      }
    }
  }

  /** Lets calls time out although the client may not {@linkplain #start connect} yet. */
  public void startTimeouts() {
    keeper.startTimer();
  }

  /** Starts to connect, and keeps trying until the client is closed. */
  public void start() {
    if (refusal == null) {
      keeper.start();
      reads.send();
      localReads.send();
    }
  }

  /** Completes when there is a session and a feed, or fails after {@code joinTimeoutMs}. */
  public Future<Void> whenReady() {
    if (refusal != null) {
      return Future.failedFuture(refusal);
    }
    if (feed.isPositioned() && !isSuspended()) {
      return Future.succeededFuture();
    }
    Promise<Void> join = Promise.promise();
    joins.add(join);
    RaftScheduler.Timer timer =
        after(
            settings.joinTimeoutMs(),
            () -> {
              joins.remove(join);
              join.tryFail(
                  new CoordinationException(
                      Reason.UNAVAILABLE,
                      format("no answer within %d ms: %s", settings.joinTimeoutMs(), problem())));
            });
    return join.future().andThen(done -> timer.cancel());
  }

  private void endJoins(Throwable cause) {
    List<Promise<Void>> waiting = List.copyOf(joins);
    joins.clear();
    waiting.forEach(join -> join.complete(null, cause));
  }

  public StateTracker states() {
    return states;
  }

  public ClientSettings settings() {
    return settings;
  }

  /** Returns the group's format version as far as it is known; it may lag by a few seconds. */
  public int formatVersion() {
    return commands.history().formatVersion();
  }

  /** Returns the id of the current session, or 0 if there is none. */
  public long sessionId() {
    return session() == null ? 0 : session().id();
  }

  /** Returns whether there is a session that is past its deadline. */
  public boolean isSuspended() {
    return keeper.isSuspended();
  }

  /** Returns whether there is a session that certainly lives for more than the stop timeout. */
  public boolean hasTimeToStop() {
    return keeper.hasTimeToStop();
  }

  public void addListener(ClientListener listener) {
    listeners.add(listener);
  }

  /**
   * Submits an operation after all earlier ones. An {@link Op.Data} operation waits for a session
   * and times out after {@code callTimeoutMs}. Any other is retried until the current session ends,
   * and fails with {@code SESSION_LOST} then, or if there is none.
   *
   * @return fails with a {@link CoordinationException}, also for a refusal
   */
  public Future<Reply> submit(Op op) {
    return commands.submit(op).reply();
  }

  /** Reads the page at a cursor, or the first page if that is null. */
  public <T> Future<Page<T>> read(Consistency consistency, Query<T> query, Bytes cursor) {
    return (consistency.equals(Consistency.LOCAL) ? localReads : reads)
        .read(consistency, query, cursor)
        .onSuccess(commands.history()::saw);
  }

  /** Reads all pages; see {@link Page#all}. */
  public <T> Future<Page<T>> readAll(Consistency consistency, Query<T> query) {
    return Page.all(cursor -> read(consistency, query, cursor));
  }

  /**
   * Requests a lock.
   *
   * @param timeoutMs 0 to get it only if it is free, or {@link LockRequest#FOREVER}
   */
  public LockRequest lock(LockKind kind, String name, long timeoutMs, long lockDelayMs) {
    return locks.request(kind, name, timeoutMs, lockDelayMs, LockHolder.UNKNOWN);
  }

  /** Requests a lock for the application. */
  public LockRequest lock(String name, long timeoutMs, long lockDelayMs, LockHolder holder) {
    return locks.request(LockKind.LOCK, name, timeoutMs, lockDelayMs, holder);
  }

  /** Starts to compete for an election or a singleton. Throws if the client is closed. */
  public Campaign campaign(LockKind kind, String name, Campaign.Candidate candidate) {
    Campaign campaign = add(new Campaign(this, kind, name, candidate));
    campaign.step();
    return campaign;
  }

  /** Starts to compete for the runs of a job. Throws if the client is closed. */
  public JobRunner job(JobSettings options, JobRunner.Task task) {
    JobRunner job = add(new JobRunner(this, options, task));
    feed.addJobs();
    job.step();
    jobMonitor.wake();
    return job;
  }

  public JobMonitor jobMonitor() {
    return jobMonitor;
  }

  List<JobStats> jobStats() {
    return activities.stream()
        .filter(JobRunner.class::isInstance)
        .map(job -> ((JobRunner) job).stats())
        .toList();
  }

  /** Starts to watch the entries with a prefix. Throws if the client is closed. */
  public MapWatcher watch(String map, Bytes prefix, MapWatcher.Sink sink) {
    Query.Feed.Prefix range = new Query.Feed.Prefix(map, prefix);
    MapWatcher watcher = add(new MapWatcher(this, range, sink));
    feed.add(range);
    watcher.drained();
    return watcher;
  }

  private <T extends Activity & ClientListener> T add(T activity) {
    requireOpen();
    activities.add(activity);
    listeners.add(activity);
    if (withdrawn) {
      activity.withdraw();
    }
    return activity;
  }

  <T extends Activity & ClientListener> void remove(T activity) {
    activities.remove(activity);
    listeners.remove(activity);
  }

  private Future<Void> all(Function<Activity, Future<Void>> action) {
    return Future.join(List.copyOf(activities).stream().map(action).toList()).mapEmpty();
  }

  /** Takes no more jobs or terms. Everything else works as before. */
  public Future<Void> withdraw() {
    withdrawn = true;
    List.copyOf(activities).forEach(Activity::withdraw);
    return Future.succeededFuture();
  }

  /** Succeeds with the group's answer to a withdrawal, or when the node loses contact. */
  public Future<Void> whileConnected(Future<?> answer) {
    return waits.whileConnected(answer);
  }

  /** Returns whether the node has begun to stop. Any thread may call this. */
  public boolean isWithdrawn() {
    return withdrawn;
  }

  /**
   * Ends all jobs, and completes when their runs and the lock actions that run now have ended.
   * Their grants are kept until then, or until the limit.
   */
  public Future<Void> finishWork(long limitMs) {
    return finishWork(limitMs, limitMs);
  }

  /** Like {@link #finishWork(long)}, with a limit for the actions, which may have just begun. */
  public Future<Void> finishWork(long limitMs, long actionMs) {
    return Future.join(finishAll(JobRunner.class, limitMs), locks.finishActions(actionMs))
        .mapEmpty();
  }

  /** Ends all campaigns, once the runs that are overdue have had their notice. */
  public Future<Void> finishTerms(long limitMs) {
    return finishAll(JobRunner.class, limitMs).compose(ended -> finishAll(Campaign.class, limitMs));
  }

  private Future<Void> finishAll(Class<? extends Activity> kind, long limitMs) {
    return all(each -> kind.isInstance(each) ? each.finish(limitMs) : Future.succeededFuture());
  }

  /** Returns whether another node is known to wait for a singleton. */
  public Future<Boolean> hasSuccessor(String singleton) {
    Future<Boolean> isAwaited =
        readAll(Consistency.LINEARIZABLE, new Query.Holders(settings.cluster(), singleton))
            .map(
                page ->
                    page.items().stream()
                        .anyMatch(one -> one.kind() == LockKind.SINGLETON && one.waiting() > 0));
    return whileConnected(isAwaited).map(done -> isAwaited.succeeded() && isAwaited.result());
  }

  /** See {@link Locks#drain(Predicate)}; does nothing unless the node stops. */
  public Future<Void> drainLocks(Predicate<String> deployments) {
    return withdrawn ? locks.drain(deployments) : Future.succeededFuture();
  }

  /** Grants no more locks, waits for the work under them, and ends the watches. */
  public Future<Void> drainLocks(long limitMs) {
    return locks.drain(limitMs).onComplete(done -> all(Activity::close));
  }

  /** Ends all activities. Their work and the holders of locks get {@code stopTimeoutMs}. */
  public Future<Void> stopAllWork() {
    return Future.join(all(Activity::close), locks.stopHolders()).mapEmpty();
  }

  /**
   * Succeeds with the group's answer to a removal or release, or as soon as waiting for it would
   * use up the time that a singleton has to stop, or would delay an undeployment.
   */
  public Future<Void> unlessStopping(Future<?> answer, boolean isUndeploying) {
    return waits.add(answer, isUndeploying);
  }

  /**
   * Stops the activities, sends what has been submitted, and closes the session, which frees all
   * that it holds. Waits for the group for at most {@code leaveTimeoutMs}. Idempotent.
   */
  public Future<Void> close() {
    return fail(new CoordinationException(Reason.CLOSED, "the coordination client is closed"));
  }

  /** Closes the client like {@link #close()}; pending and later calls fail with this cause. */
  public Future<Void> fail(CoordinationException why) {
    if (refusal != null) {
      return closed.future();
    }
    refusal = why;
    endJoins(why);
    Future<?> stopped = stopAllWork();
    locks.abandonAll(why);
    stopped.onComplete(done -> leave(why));
    return closed.future();
  }

  private void leave(CoordinationException why) {
    Promise<Void> left = Promise.promise();
    RaftScheduler.Timer timer = after(settings.leaveTimeoutMs(), () -> leaveTimedOut(left));
    commands
        .idle()
        .transform(done -> left.future().isComplete() ? left.future() : keeper.close())
        .onComplete(done -> left.tryComplete());
    left.future()
        .transform(
            done -> {
              timer.cancel();
              Future<Void> disconnected = keeper.disconnect();
              commands.close(why);
              reads.close(why);
              localReads.close(why);
              return disconnected;
            })
        .onComplete(done -> closed.complete());
  }

  private void leaveTimedOut(Promise<Void> left) {
    LOG.log(
        System.Logger.Level.WARNING,
        format(
            "node '%s' could not close its session within leaveTimeoutMs = %d, so it holds its"
                + " locks until the session expires: %s",
            settings.nodeName(), settings.leaveTimeoutMs(), problem()));
    left.tryComplete();
  }

  void requireOpen() {
    if (refusal != null) {
      throw refusal;
    }
  }

  RaftSession session() {
    return keeper.session();
  }

  CommandQueue commands() {
    return commands;
  }

  GroupWaits waits() {
    return waits;
  }

  EventFeed feed() {
    return feed;
  }

  void checkDeadline() {
    keeper.checkDeadline();
  }

  String problem() {
    return keeper.problem();
  }

  long random(long bound) {
    return scheduler.random(bound);
  }

  long wallMillis() {
    return wallClock.getAsLong();
  }

  /** Runs a task on the client's context after a delay. */
  public RaftScheduler.Timer after(long delayMs, Runnable task) {
    return scheduler.schedule(MILLISECONDS.toNanos(delayMs), task);
  }
}
