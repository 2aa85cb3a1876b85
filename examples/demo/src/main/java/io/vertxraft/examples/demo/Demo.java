package io.vertxraft.examples.demo;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertxraft.Member;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the demo: starts the members, the load and the status line, executes actions and reports
 * their results. All state is confined to the verticle's context.
 */
final class Demo extends VerticleBase implements Playable {
  private static final long FIRST_LEADER_TIMEOUT_MS = 30_000;
  private static final long LEADER_NEWS_TIMEOUT_MS = 1_000;
  private static final long CHECK_TIMEOUT_MS = 10_000;
  private static final long OUTAGE_TIMEOUT_MS = 15_000;
  private static final long DRAIN_TIMEOUT_MS = 3_000;

  private final DemoOptions options;
  private final Environment environment;
  private final AckLedger ledger = new AckLedger();
  private final Outage outage = new Outage();
  private final Promise<Integer> ended = Promise.promise();
  private DemoCluster cluster;
  private LoadGenerator load;
  private LossCheck lossCheck;
  private ConsoleHost console;
  private Screen screen;
  private StatusReporter status;
  private String outageCause = "";
  private boolean wrong;
  private boolean everLed;
  private Future<Void> actions = Future.succeededFuture();
  private Future<String> lastChange = Future.succeededFuture();
  private boolean ending;
  private volatile boolean interrupted;
  private volatile boolean begun;

  /**
   * The demo's environment.
   *
   * @param data the parent of the members' data directories
   * @param members the initial or previous members, with their peer addresses
   * @param out the output stream
   * @param terminal whether {@code out} is a terminal
   * @param keys whether keyboard input is available
   * @param colors whether colours may be used on a terminal
   * @param columns the maximum length of the status line
   * @param earlierData whether the data directories contain data of an earlier run
   * @param startedMs the process start time, in milliseconds since the epoch
   */
  record Environment(
      Path data,
      List<Member> members,
      PrintStream out,
      boolean terminal,
      boolean keys,
      boolean colors,
      int columns,
      boolean earlierData,
      long startedMs) {}

  Demo(DemoOptions options, Environment environment) {
    this.options = options;
    this.environment = environment;
  }

  @Override
  public Future<Integer> ended() {
    return ended.future();
  }

  /** Returns the console's URL, once the demo has started. */
  String consoleAddress() {
    return console.address();
  }

  @Override
  public void print(String message) {
    if (begun) {
      context.runOnContext(v -> screen.print(message));
    } else {
      environment.out().println(message);
    }
  }

  @Override
  public void interrupt() {
    interrupted = true;
    if (begun) {
      context.runOnContext(v -> end(false));
    }
  }

  @Override
  public Future<?> start() {
    long runId = new SplittableRandom().nextLong();
    cluster =
        new DemoCluster(
            vertx,
            context,
            options.electionTimeoutMs(),
            options.snapshots(),
            environment.members(),
            id ->
                new DemoMember.Parts(
                    () -> LevelDbStorage.create(new LevelDbOptions().setDirectory(directory(id))),
                    () -> GrpcTransport.create(vertx, options.transport()),
                    () -> new DemoStateMachine(runId)));
    load = new LoadGenerator(vertx, cluster, ledger, runId, options.load(), options.valueBytes());
    lossCheck = new LossCheck(cluster, ledger, environment.earlierData(), CHECK_TIMEOUT_MS);
    console = new ConsoleHost(vertx, cluster, new DemoActions(this, cluster, context).all());
    screen = new Screen(vertx, environment.out(), environment.terminal(), environment.colors());
    load.ackHandler(sent -> outage.acknowledged(sent, System.nanoTime()));
    outage.endHandler(this::outageEnded);
    cluster.newsHandler(screen::print);
    cluster.eraser(id -> vertx.fileSystem().deleteRecursive(directory(id)));
    // The console starts second, while the members wait for their first election.
    return cluster
        .start()
        .compose(v -> console.listen(options.port()))
        .onSuccess(v -> begin())
        .recover(cause -> close().transform(closed -> Future.failedFuture(cause)));
  }

  private String directory(String id) {
    return environment.data().resolve(id).toString();
  }

  private void begin() {
    cluster.changeHandler(this::membersChanged);
    console.update();
    screen.print(
        String.format(
                Locale.ROOT,
                "members up: %d, data in %s%n",
                cluster.members().size(),
                environment.data())
            + String.format(Locale.ROOT, "console %s", console.address()));
    status =
        new StatusReporter(vertx, cluster, load, console.address(), screen, environment.columns());
    status.start();
    begun = true;
    if (interrupted) {
      end(false);
      return;
    }
    if (options.seconds() > 0) {
      vertx.setTimer(TimeUnit.SECONDS.toMillis(options.seconds()), id -> end(true));
    }
    cluster
        .whenLed()
        .timeout(FIRST_LEADER_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .onSuccess(this::firstLeader)
        .onFailure(
            cause -> {
              wrong = true;
              screen.print(
                  String.format(Locale.ROOT, "no leader within %d ms", FIRST_LEADER_TIMEOUT_MS));
              end(false);
            });
  }

  private void firstLeader(DemoMember leader) {
    everLed = true;
    screen.print(
        String.format(
            Locale.ROOT,
            "%s leads term %d, %,d ms after process start",
            leader.id(),
            cluster.term(),
            System.currentTimeMillis() - environment.startedMs()));
    if (environment.keys()) {
      screen.print("keys:" + System.lineSeparator() + Action.help());
    }
    load.start();
    if (options.script() != null) {
      options.script().play(vertx, this::perform);
    }
  }

  /** Executes an action; on the demo's context. */
  void perform(Action action) {
    if (ending) {
      return;
    }
    switch (action) {
      case KILL_LEADER -> killLeader();
      case KILL_FOLLOWER -> killFollower();
      case RESTART -> restart();
      case CUT_LEADER -> cutLeader();
      case HEAL -> heal();
      case ADD -> inTurn(this::add);
      case REMOVE -> inTurn(() -> remove(cluster.members().get(cluster.members().size() - 1)));
      case DRAIN -> screen.print("only the nodes of --groups can be drained");
      case LOAD_UP, LOAD_DOWN -> setLoad(action.changeLoad(load.rate()));
      case VERIFY -> check();
      case HELP -> screen.print(Action.help());
      case QUIT -> end(true);
    }
  }

  /** Queues a membership change: the newest member is known only after the previous one. */
  private void inTurn(Supplier<Future<String>> change) {
    lastChange =
        lastChange.transform(before -> interrupted ? Future.succeededFuture() : change.get());
    trackAction(lastChange);
  }

  @Override
  public void keyPressed(int key) {
    context.runOnContext(v -> Action.ofKey(key).ifPresent(this::perform));
  }

  private void membersChanged() {
    outage.majority(cluster.hasMajority(), System.nanoTime());
    console.update();
  }

  private void killLeader() {
    leaderGone(cluster::killLeader, "killed");
  }

  /** Kills a member on the console's request; on the demo's context. */
  Future<String> kill(DemoMember member) {
    String id = member.id();
    if (cluster.leader().filter(member::equals).isPresent()) {
      return leaderGone(cluster::killLeader, "killed").map(id + ", the leader, was killed");
    }
    Future<DemoMember> gone = cluster.kill(member);
    trackAction(gone);
    screen.print(String.format(Locale.ROOT, "%s was killed%s", id, majorityHint()));
    return gone.map(id + " was killed" + majorityHint());
  }

  /** Restarts a member on the console's request; on the demo's context. */
  Future<String> restart(DemoMember member) {
    long began = System.nanoTime();
    return cluster
        .revive(member)
        .onSuccess(started -> restarted(started, began))
        .map(member.id() + " restarted from its data");
  }

  private void cutLeader() {
    leaderGone(cluster::cutLeader, "partitioned from the others");
  }

  private Future<DemoMember> leaderGone(Supplier<Future<DemoMember>> action, String what) {
    Optional<DemoMember> leader = cluster.leader();
    long began = System.nanoTime();
    Future<DemoMember> gone = action.get();
    trackAction(gone.onFailure(cause -> screen.print(cause.getMessage())));
    if (leader.isPresent() && !gone.failed()) {
      outageCause =
          String.format(
              Locale.ROOT,
              "%s, leader of term %d, was %s",
              leader.get().id(),
              cluster.term(),
              what);
      screen.print(outageCause + majorityHint());
      outage.begin(began);
      load.probing(true);
    }
    return gone;
  }

  private String majorityHint() {
    return cluster.hasMajority()
        ? ""
        : String.format(
            Locale.ROOT,
            "; quorum lost (%d of %d required): press r or h to restore service",
            cluster.majority(),
            cluster.members().size());
  }

  private void outageEnded(long durationMs) {
    load.probing(false);
    String cause = outageCause;
    String counted = outage.isDelayed() ? " after the quorum was restored" : "";
    // The first acknowledgement can arrive just before the leader change event.
    cluster
        .whenLed()
        .timeout(LEADER_NEWS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .map(leader -> String.format(Locale.ROOT, "%s leads term %d", leader.id(), cluster.term()))
        .otherwise("another member leads")
        .onSuccess(
            news ->
                screen.print(
                    String.format(
                        Locale.ROOT,
                        "fail-over took %,d ms%s: %s; %s and acknowledges new writes",
                        durationMs,
                        counted,
                        cause,
                        news)))
        .onSuccess(printed -> check());
  }

  private void killFollower() {
    trackAction(
        cluster
            .killFollower()
            .onSuccess(
                member ->
                    screen.print(
                        String.format(
                            Locale.ROOT,
                            "%s, a follower, was killed%s",
                            member.id(),
                            majorityHint())))
            .onFailure(cause -> screen.print(cause.getMessage())));
  }

  /** Makes shutdown wait for an action in progress and its output. */
  private void trackAction(Future<?> action) {
    actions = actions.transform(before -> action.mapEmpty());
  }

  private void restart() {
    long began = System.nanoTime();
    cluster
        .restart()
        .onSuccess(members -> members.forEach(member -> restarted(member, began)))
        .onFailure(cause -> screen.print(cause.getMessage()));
  }

  private void restarted(DemoMember member, long began) {
    screen.print(String.format(Locale.ROOT, "%s restarted from its data", member.id()));
    long index = ledger.indexMax();
    member
        .stateMachine()
        .reached(index)
        .onSuccess(
            v ->
                screen.print(
                    String.format(
                        Locale.ROOT,
                        "%s has caught up to index %,d, %,d ms after its start",
                        member.id(),
                        index,
                        (System.nanoTime() - began) / 1_000_000)));
  }

  private void heal() {
    cluster
        .heal()
        .onSuccess(
            dropped ->
                screen.print(
                    String.format(
                        Locale.ROOT,
                        "network and disks healed; %,d messages were dropped",
                        dropped)))
        .onFailure(cause -> screen.print(cause.getMessage()));
  }

  /** Adds a member while the group serves; on the demo's context. */
  Future<String> add() {
    long began = System.nanoTime();
    return told(
        cluster
            .add()
            .map(
                member ->
                    String.format(
                        Locale.ROOT,
                        "%s is a voter, %,d ms after its start; %s",
                        member.id(),
                        (System.nanoTime() - began) / 1_000_000,
                        majorityNow())));
  }

  /** Removes a member while the group serves; on the demo's context. */
  Future<String> remove(DemoMember member) {
    return told(
        cluster
            .remove(member)
            .map(String.format(Locale.ROOT, "%s was removed; ", member.id()))
            .map(news -> news + majorityNow()));
  }

  private Future<String> told(Future<String> change) {
    trackAction(change.onSuccess(screen::print).onFailure(e -> screen.print(e.getMessage())));
    return change;
  }

  private String majorityNow() {
    return String.format(
        Locale.ROOT, "the quorum is now %d of %d", cluster.majority(), cluster.members().size());
  }

  private void setLoad(int rate) {
    load.rate(rate);
    screen.print(String.format(Locale.ROOT, "load is now %,d writes/s", load.rate()));
  }

  private Future<LossCheck.Report> check() {
    return lossCheck
        .run()
        .onSuccess(
            report -> {
              wrong |= report.isWrong();
              Ansi color = report.isGood() ? Ansi.GREEN : Ansi.RED;
              screen.print(color.paint(report.toString(), screen.colors()));
            });
  }

  /**
   * Ends the demo. Idempotent.
   *
   * @param patient whether to wait for a failover in progress, and to treat an inconclusive check
   *     as a failure
   */
  private void end(boolean patient) {
    if (ending) {
      return;
    }
    ending = true;
    actions
        .transform(
            done ->
                patient && cluster.hasMajority()
                    ? outage
                        .over()
                        .timeout(OUTAGE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .otherwiseEmpty()
                    : Future.<Void>succeededFuture())
        .compose(v -> drain())
        .compose(v -> check())
        .onSuccess(report -> summarize(report, patient))
        .transform(done -> close())
        .onComplete(done -> ended.complete(wrong ? 1 : 0));
  }

  private Future<Void> drain() {
    Promise<Void> idle = Promise.promise();
    load.stop(idle::tryComplete);
    return idle.future().timeout(DRAIN_TIMEOUT_MS, TimeUnit.MILLISECONDS).otherwiseEmpty();
  }

  private void summarize(LossCheck.Report report, boolean patient) {
    wrong |= patient && !(report.isConclusive() && everLed);
    if (!everLed) {
      screen.print("the group never had a leader");
    }
    LoadGenerator.Counts counts = load.counts();
    List<Long> outages = outage.durationsMs();
    String failovers =
        outages.isEmpty()
            ? ""
            : " (" + String.join(", ", outages.stream().map(ms -> ms + " ms").toList()) + ")";
    screen.print(
        String.format(
            Locale.ROOT,
            "acknowledged %,d, lost %s, fail-overs %d%s; without acknowledgement: %,d rejected,"
                + " %,d unknown, %,d failed, %,d not sent",
            counts.acknowledged(),
            report.isConclusive() || report.lost() > 0
                ? String.valueOf(report.lost())
                : "not known",
            outages.size(),
            failovers,
            counts.rejected(),
            counts.unknown(),
            counts.failed(),
            counts.shed()));
  }

  private Future<Void> close() {
    if (status != null) {
      status.stop();
    }
    return console.close().transform(done -> cluster.stop()).transform(done -> screen.close());
  }
}
