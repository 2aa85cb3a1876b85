package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.client.ClientListener;
import io.vertxraft.coordination.impl.client.ClientSettings;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Registration;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.SimScheduler;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** An application process: the real client logic on a machine with its own clocks. */
final class SimClient {
  final Run run;
  final Oracles oracles;
  final int number;
  final String id;
  final SimRandom random;
  final ClientLink link;
  final CoordinationClient client;
  private final SimMachine machine;
  final SimScheduler scheduler;
  private final List<WatchUser> watches = new ArrayList<>();
  private long impairedUntilNanos = -1;
  private long pausedUntilNanos = Long.MIN_VALUE;
  private boolean leaving;

  /** Whether the client has been told to close. */
  boolean closing;

  boolean stopsInOrder;

  /** The number of loops whose current round has not completed. */
  private int busy;

  SimClient(Run run, Oracles oracles) {
    this.run = run;
    this.oracles = oracles;
    this.number = run.clients.size() + 1;
    this.id = "c" + number;
    this.random = run.loop.random("application " + id);
    this.machine = run.cluster.world().addMachine(id);
    this.scheduler = machine.boot().scheduler();
    this.link = new ClientLink(run, scheduler, run.loop.random("link " + id));
    CoordinationOptions options =
        new CoordinationOptions()
            .setClusterName(Run.CLUSTER)
            .setSessionTimeoutMs(Run.SESSION_TIMEOUT_MS)
            .setStopTimeoutMs(Run.STOP_TIMEOUT_MS)
            .setCallTimeoutMs(2_000)
            .setLeaveTimeoutMs(2_000);
    ClientSettings settings = ClientSettings.of(options, id, random.chance(0.5));
    this.client = new CoordinationClient(scheduler, scheduler::wallMillis, settings, () -> link);
    run.clients.put(id, this);
  }

  /** Starts the client and everything that the application does with it. */
  void start(boolean largeValues) {
    drift();
    machine.clock().jumpWall(random.between(-400, 400));
    scheduler.execute(
        () -> {
          client.addListener(new Observer());
          oracles.listeners.listen(this);
          client.start();
          LockUser locks = new LockUser(this);
          repeat(250, locks::round);
          repeat(500, locks::round);
          repeat(6_000, locks::revoke);
          MapUser maps = new MapUser(this, largeValues);
          repeat(300, maps::plainRound);
          repeat(600, maps::expiringRound);
          repeat(400, this::registerAndRemove);
          watches.add(new WatchUser(this, MapOracle.PLAIN, ""));
          watches.add(new WatchUser(this, MapOracle.EXPIRING, random.chance(0.5) ? "" : "a"));
          watches.forEach(watch -> repeat(2_000, watch::disturb));
          CampaignUser.startAll(this);
          JobUser.startAll(this);
        });
  }

  /** Runs one round after another, with random pauses between them, until the load ends. */
  void repeat(long pauseMsMean, Supplier<Future<?>> round) {
    client.after(
        random.exponential(pauseMsMean),
        () -> {
          if (run.loaded && isLive()) {
            busy++;
            round
                .get()
                .onComplete(
                    done -> {
                      busy--;
                      if (done.failed() && !(done.cause() instanceof CoordinationException)) {
                        run.loop.fail("UNCAUGHT", id + " has failed", done.cause());
                      }
                      repeat(pauseMsMean, round);
                    });
          }
        });
  }

  Future<Void> delay(long ms) {
    Promise<Void> over = Promise.promise();
    client.after(ms, over::complete);
    return over.future();
  }

  /** Removes a registration, often before the group has confirmed it. */
  private Future<?> registerAndRemove() {
    Registration registration = oracles.registrations.next();
    long session = client.sessionId();
    Future<Reply> added = client.submit(new Op.Register(List.of(registration)));
    return delay(random.chance(0.7) ? 1 : random.below(1_000))
        .compose(
            over -> {
              run.reachedIf(!added.isComplete(), Mark.UNREGISTERED_IN_FLIGHT);
              return client.submit(new Op.Unregister(List.of(registration)));
            })
        .onSuccess(
            removed -> {
              if (session == client.sessionId()) {
                oracles.registrations.removed(this, registration);
              }
            });
  }

  private final class Observer implements ClientListener {
    private long session;
    private boolean positioned;

    @Override
    public void sessionStarted() {
      session = client.sessionId();
      positioned = false;
    }

    @Override
    public void resync(long revision) {
      run.reachedIf(positioned, Mark.FEED_GAP);
      positioned = true;
    }

    @Override
    public void resumed() {
      run.reached(Mark.SESSION_RESUMED);
    }

    @Override
    public void sessionLost() {
      oracles.sessions.ended(SimClient.this, session);
      oracles.stops.ended(SimClient.this, session);
    }
  }

  /** Gives the clock another rate within the drift bound, often the most dangerous one. */
  void drift() {
    machine
        .clock()
        .setRate(Run.CLIENT_RATE_MIN + (random.chance(0.5) ? 0 : random.fraction() / 10));
  }

  /** Pauses the process, or the whole machine with its monotonic clock. */
  void pause(long ms, boolean stopsClock) {
    if (stopsClock) {
      machine.sleep(Run.nanos(ms));
    } else {
      machine.freeze(Run.nanos(ms));
    }
    pausedUntilNanos = Math.max(pausedUntilNanos, impairFor(ms));
  }

  void cut(long ms, boolean requests, boolean replies) {
    link.cut(requests, replies, impairFor(ms));
  }

  private long impairFor(long ms) {
    long untilNanos = run.now() + Run.nanos(ms);
    impairedUntilNanos = Math.max(impairedUntilNanos, untilNanos);
    return untilNanos;
  }

  void die() {
    run.reached(Mark.CLIENT_DIED);
    scheduler.kill();
  }

  void leave() {
    leaving = true;
    oracles.stops.leaves(this);
    boolean inOrder = number % 3 != 0;
    scheduler.execute(
        () -> {
          closing = true;
          (inOrder ? stopInOrder() : client.close())
              .onComplete(done -> run.reached(Mark.CLIENT_LEFT));
        });
  }

  private Future<Void> stopInOrder() {
    stopsInOrder = true;
    return client
        .withdraw()
        .compose(withdrawn -> delay(random.below(500)))
        .compose(delayed -> client.finishWork(Run.WORK_LIMIT_MS))
        .compose(finished -> client.finishTerms(Run.WORK_LIMIT_MS))
        .compose(finished -> client.drainLocks(Run.WORK_LIMIT_MS))
        .compose(drained -> client.close());
  }

  boolean isDead() {
    return scheduler.isKilled();
  }

  boolean isLive() {
    return !leaving && !isDead();
  }

  long impairedUntilNanos() {
    return impairedUntilNanos;
  }

  long pausedUntilNanos() {
    return pausedUntilNanos;
  }

  /** Returns what keeps this client from being at rest after the load has ended, or null. */
  String unfinished() {
    if (client.sessionId() == 0 || client.isSuspended()) {
      return id + " has no session";
    } else if (busy > 0) {
      return id + " has unanswered calls";
    }
    return watches.stream().allMatch(WatchUser::isCurrent) ? null : id + " has an outdated view";
  }
}
