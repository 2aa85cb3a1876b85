package io.vertxraft.tools.endurance.cluster;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationLock;
import io.vertxraft.coordination.LeaderTerm;

/** The part of a node's load that needs {@link Coordination}. Confined to one context. */
final class CoordinationLoad {
  static final String SINGLETON = "singleton";

  /** The lock that the nodes pass around. */
  static final String BUSY_LOCK = "busy";

  /** Starts the name of a lock that only one node uses: a second grant shows a new session. */
  static final String SESSION_LOCK = "session-";

  private static final long BUSY_HOLD_MS = 20;
  private static final long BUSY_REST_MS = 300;

  private final Vertx vertx;
  private final int number;
  private final Coordination coordination;
  private Keeper contended;

  CoordinationLoad(Vertx vertx, int number) {
    this.vertx = vertx;
    this.number = number;
    this.coordination = Coordination.of(vertx);
  }

  void start() {
    new Keeper(SESSION_LOCK + number + "-" + ProcessHandle.current().pid()).request();
    takeBusyLock();
    coordination.singleton(SINGLETON, Singleton::new);
    coordination
        .election("election")
        .onElected(term -> Event.emit(Event.Type.ELECTED, new JsonObject()))
        .campaign();
    coordination
        .job("job")
        .cron("* * * * * *", "UTC")
        .run(
            run -> {
              Event.emit(Event.Type.JOB, new JsonObject());
              return Future.succeededFuture();
            });
  }

  void contendFor(String name) {
    if (contended != null) {
      contended.close();
    }
    Keeper keeper = new Keeper(name);
    keeper.timer = vertx.setPeriodic(NodeLoad.INTERVAL_MS, timer -> keeper.checkLock());
    keeper.request();
    contended = keeper;
  }

  private void takeBusyLock() {
    acquire(BUSY_LOCK)
        .compose(
            lock ->
                vertx
                    .timer(BUSY_HOLD_MS)
                    .compose(
                        held -> {
                          check(lock);
                          return lock.release();
                        }))
        .onComplete(ended -> vertx.setTimer(BUSY_REST_MS, timer -> takeBusyLock()));
  }

  private Future<CoordinationLock> acquire(String name) {
    long asked = System.nanoTime();
    return coordination
        .lock(name, NodeLoad.LOCK_TIMEOUT_MS)
        .onSuccess(
            lock -> {
              Event.emit(Event.Type.GRANT, grant(name, lock.fencingToken()).put("asked", asked));
              check(lock);
            });
  }

  private static JsonObject grant(String name, long token) {
    return JsonObject.of("name", name, "token", token);
  }

  private static void check(CoordinationLock lock) {
    // The time comes first: a pause between the two steps must not extend the grant.
    long at = System.nanoTime();
    report(lock.isValid(), at, grant(lock.name(), lock.fencingToken()));
  }

  private static void report(boolean isValid, long at, JsonObject grant) {
    Event.emit(isValid ? Event.Type.VALID : Event.Type.INVALID, at, grant);
  }

  /**
   * Holds a lock for as long as the session lasts. It always has another request waiting, which
   * moves to the next session.
   */
  private final class Keeper {
    private final String name;
    private CoordinationLock lock;
    private long timer;
    private boolean closed;

    Keeper(String name) {
      this.name = name;
    }

    void request() {
      acquire(name)
          .onComplete(
              (granted, failure) -> {
                if (failure != null) {
                  vertx.setTimer(NodeLoad.INTERVAL_MS, id -> request());
                } else if (closed) {
                  granted.release();
                } else {
                  lock = granted;
                  request();
                }
              });
    }

    void checkLock() {
      if (lock != null) {
        check(lock);
      }
    }

    void close() {
      closed = true;
      vertx.cancelTimer(timer);
      if (lock != null) {
        lock.release();
      }
    }
  }

  private static final class Singleton extends VerticleBase {
    private LeaderTerm term;

    @Override
    public Future<?> start() {
      term = LeaderTerm.of(context);
      Event.emit(Event.Type.GRANT, grant(SINGLETON, term.fencingToken()));
      vertx.setPeriodic(
          0,
          NodeLoad.INTERVAL_MS,
          timer -> {
            long at = System.nanoTime();
            report(term.isValid(), at, grant(SINGLETON, term.fencingToken()));
          });
      return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
      Event.emit(Event.Type.STOP, grant(SINGLETON, term.fencingToken()));
      return Future.succeededFuture();
    }
  }
}
