package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException;
import io.vertxraft.RaftSession;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.impl.client.ClientSession;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.RaftScheduler;
import java.util.function.Supplier;

/** Keeps one session open: opens it, sends its hello, watches its deadline and replaces it. */
final class SessionKeeper implements HistoryCheck.Results {
  private static final System.Logger LOG = Logs.of(Coordination.class);
  private static final long RETRY_MS = 500;
  private static final String HISTORY_LOST =
      "the voters' data was rolled back, restored or deleted";
  private static final long TICK_MS = 250;

  /** The polling interval while the session's deadline is near or past. */
  private static final long ALERT_TICK_MS = 20;

  /** What the keeper needs from the rest of the client. */
  interface Owner {
    /** Completes when the singletons and leaders of a lost session have stopped or timed out. */
    Future<Void> holdersStopped();

    /** Called at least every 250 ms. */
    void tick();

    /** The group has refused this client; permanently if {@code isFinal}. */
    void refused(CoordinationException why, boolean isFinal);
  }

  private final RaftScheduler scheduler;
  private final ClientSettings settings;
  private final Supplier<ClientChannel> channels;
  private final CommandQueue commands;
  private final Listeners listeners;
  private final Owner owner;
  private Connection connection;
  private RaftSession session;
  private RaftScheduler.Timer ticker;
  private long lastTickNanos;

  /** Identifies the current attempt to have a session, so that late answers are ignored. */
  private long attempt;

  private boolean greeted;
  private boolean suspended;
  private boolean hasMargin;
  private boolean closed;

  SessionKeeper(
      RaftScheduler scheduler,
      ClientSettings settings,
      Supplier<ClientChannel> channels,
      CommandQueue commands,
      Listeners listeners,
      Owner owner) {
    this.scheduler = scheduler;
    this.settings = settings;
    this.channels = channels;
    this.commands = commands;
    this.listeners = listeners;
    this.owner = owner;
  }

  /** Returns the client, or null before {@link #start()}. */
  RaftClient client() {
    return connection == null ? null : connection.client();
  }

  /** Returns the session if its hello has been accepted, otherwise null. */
  RaftSession session() {
    return greeted ? session : null;
  }

  boolean isSuspended() {
    return suspended;
  }

  boolean hasTimeToStop() {
    return greeted && hasMargin;
  }

  /** Returns why the group is not serving this client, as far as that is known. */
  String problem() {
    String problem = connection == null ? null : connection.problem();
    return problem == null ? "check that a quorum of the voters is running" : problem;
  }

  void start() {
    connection = newConnection();
    startTimer();
    connect();
  }

  /** Starts the periodic checks, which need no connection. Idempotent. */
  void startTimer() {
    if (ticker == null) {
      tick();
    }
  }

  private Connection newConnection() {
    return new Connection(scheduler, settings, channels.get(), commands.history(), this);
  }

  @Override
  public void continued() {
    listeners.notify(ClientListener::reconnected);
  }

  @Override
  public void distrust() {
    if (session instanceof ClientSession current) {
      current.suspend();
      checkDeadline();
    }
  }

  /** Reads the group's settings before the first session of a connection. */
  private void connect() {
    long mine = ++attempt;
    Query.Summary query = new Query.Summary();
    client()
        .read(Consistency.LINEARIZABLE, query.encode(null))
        .map(answer -> Page.decode(query, answer).first().electionTimeoutMs())
        .compose(electionTimeoutMs -> readFormat(mine).map(electionTimeoutMs))
        .onComplete(
            done -> {
              if (mine != attempt) {
                return;
              }
              if (done.succeeded()) {
                checkTimeout(done.result());
              } else if (done.cause() instanceof RaftException) {
                retry(this::connect);
              } else {
                String why = "the members are not coordination voters: " + done.cause();
                owner.refused(new CoordinationException(Reason.INVALID, why, done.cause()), true);
              }
            });
  }

  /** The first command depends on the format. */
  private Future<Void> readFormat(long mine) {
    Query.History query = new Query.History(0);
    return client()
        .read(Consistency.LINEARIZABLE, query.encode(null))
        .map(
            answer -> {
              if (mine == attempt) {
                commands.history().sawFormat(Page.decode(query, answer).first().formatVersion());
              }
              return null;
            });
  }

  private void checkTimeout(long electionTimeoutMs) {
    String tooShort =
        CoordinationClient.whyTooShort(settings.sessionTimeoutMs(), electionTimeoutMs);
    if (tooShort == null) {
      open();
    } else {
      owner.refused(new CoordinationException(Reason.INVALID, tooShort), true);
    }
  }

  private void retry(Runnable step) {
    long mine = ++attempt;
    scheduler.schedule(
        MILLISECONDS.toNanos(RETRY_MS / 2 + scheduler.random(RETRY_MS)),
        () -> {
          if (mine == attempt) {
            step.run();
          }
        });
  }

  private void open() {
    long mine = ++attempt;
    client()
        .session(settings.forSession())
        .onComplete(
            done -> {
              if (mine != attempt) {
                done.map(RaftSession::close);
              } else if (done.succeeded()) {
                greet(done.result());
              } else {
                retry(this::open);
                if (done.cause() instanceof RaftException.Rejected rejected
                    && rejected.reason() == RaftException.Rejected.Reason.SESSIONS_FULL) {
                  owner.refused(
                      new CoordinationException(Reason.SESSIONS_FULL, rejected.getMessage()),
                      false);
                }
              }
            });
  }

  private void greet(RaftSession opened) {
    session = opened;
    opened
        .ended()
        .onComplete(
            done -> {
              if (session == opened) {
                replace("it has expired", true);
              }
            });
    Op.Hello hello =
        new Op.Hello(
            settings.cluster(), settings.nodeId(), settings.nodeName(), settings.clustered());
    commands
        .attach(opened, hello)
        .onComplete(
            done -> {
              if (session == opened && done.failed()) {
                abandon(done.cause());
              } else if (session == opened && isOfOtherNode(done.result())) {
                replace(HISTORY_LOST, false);
              } else if (session == opened) {
                greeted = true;
                hasMargin = opened.remainingMs() > settings.stopTimeoutMs();
                listeners.notify(ClientListener::sessionStarted);
              }
            });
  }

  /** A rolled-back group reuses session ids, and then repeats the reply to another node's hello. */
  private boolean isOfOtherNode(Reply hello) {
    return hello.bytes() != null && !hello.bytes().text().equals(settings.nodeId());
  }

  /** Replaces the session, because the order of its commands can no longer be guaranteed. */
  void abandon(Throwable cause) {
    boolean expired =
        cause instanceof RaftException failure
            && failure.reasonName().equals(RaftException.Rejected.Reason.SESSION_EXPIRED.name());
    replace(expired ? "it has expired" : cause.getMessage(), expired);
  }

  private void replace(String why, boolean expired) {
    RaftSession old = session;
    if (old == null) {
      return;
    }
    if (!greeted && !expired) {
      // After a rollback its id may be that of another node's session, which must stay open.
      reconnect(why, RETRY_MS);
      return;
    }
    LOG.log(
        System.Logger.Level.WARNING,
        format(
            "node '%s' has lost session %d and everything it held, and opens a new one: %s",
            settings.nodeName(), old.id(), why));
    forget();
    if (expired) {
      open();
      return;
    }
    // The group still has the session. Closing it, or a new hello, passes its locks on at once.
    long mine = ++attempt;
    owner
        .holdersStopped()
        .onComplete(
            done -> {
              old.close();
              if (mine == attempt) {
                open();
              }
            });
  }

  /** Stops trusting and using the session. */
  private void forget() {
    boolean wasGreeted = greeted;
    session = null;
    greeted = false;
    suspended = false;
    hasMargin = false;
    if (wasGreeted) {
      listeners.notify(ClientListener::sessionLost);
    }
    commands.detach();
  }

  private void tick() {
    if (connection != null && connection.isRolledBack()) {
      // The group has forgotten the grants of other nodes, which stay valid up to their deadlines.
      reconnect(HISTORY_LOST, settings.sessionTimeoutMs());
    } else if (connection != null && connection.isReplaced(settings.sessionTimeoutMs())) {
      reconnect(Connection.OTHER_GROUP, 0);
    }
    long remainingMs = checkDeadline();
    long now = scheduler.nanoTime();
    if (ticker == null || now - lastTickNanos >= MILLISECONDS.toNanos(TICK_MS)) {
      lastTickNanos = now;
      owner.tick();
    }
    if (!closed) {
      long untilAlertMs = remainingMs - settings.stopTimeoutMs();
      long delayMs = !greeted ? TICK_MS : untilAlertMs > 0 ? untilAlertMs : ALERT_TICK_MS;
      ticker = scheduler.schedule(MILLISECONDS.toNanos(Math.min(delayMs, TICK_MS)), this::tick);
    }
  }

  /** Notifies the listeners of changes in the session's deadline, and returns the time left. */
  long checkDeadline() {
    if (!greeted) {
      return 0;
    }
    long remainingMs = session.remainingMs();
    if (suspended != (remainingMs <= 0)) {
      suspended = !suspended;
      LOG.log(
          suspended ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
          suspended
              ? format("node '%s' is suspended: %s", settings.nodeName(), problem())
              : format("node '%s' is connected again", settings.nodeName()));
      listeners.notify(suspended ? ClientListener::suspended : ClientListener::resumed);
    }
    if (greeted && hasMargin != (remainingMs > settings.stopTimeoutMs())) {
      hasMargin = !hasMargin;
      listeners.notify(ClientListener::marginChanged);
    }
    return remainingMs;
  }

  /** Starts from scratch after a pause, without telling the group. */
  private void reconnect(String why, long pauseMs) {
    LOG.log(
        System.Logger.Level.WARNING,
        format(
            "node '%s' has lost its session and everything it held: %s", settings.nodeName(), why));
    forget();
    listeners.notify(ClientListener::groupReplaced);
    connection.abandon();
    commands.history().restart();
    connection = newConnection();
    // A group that was rolled back may still have the session, whose locks a new hello passes on.
    long mine = ++attempt;
    Promise<Void> paused = Promise.promise();
    scheduler.schedule(MILLISECONDS.toNanos(pauseMs), paused::complete);
    Future.join(owner.holdersStopped(), paused.future())
        .onComplete(
            done -> {
              if (mine == attempt) {
                connect();
              }
            });
  }

  /** Stops trusting the session, and closes it in the group. Waits without a limit. */
  Future<Void> close() {
    RaftSession last = session;
    stop();
    return last == null ? Future.succeededFuture() : last.close();
  }

  private void stop() {
    closed = true;
    attempt++;
    if (ticker != null) {
      ticker.cancel();
    }
    forget();
  }

  /** Closes the connection without waiting for the group. */
  Future<Void> disconnect() {
    stop();
    return connection == null ? Future.succeededFuture() : connection.abandon();
  }
}
