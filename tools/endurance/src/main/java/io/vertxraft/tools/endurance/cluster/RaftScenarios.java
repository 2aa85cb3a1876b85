package io.vertxraft.tools.endurance.cluster;

import io.vertxraft.testkit.linearizability.CheckResult;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The scenarios for the Raft cluster manager, each with its expected result. */
final class RaftScenarios extends Scenarios {
  private static final Duration ONE_SECOND = Duration.ofSeconds(1);
  private static final String SINGLETON = CoordinationLoad.SINGLETON;

  private static final int ATTEMPTS_MAX = 3;

  private final Voters voters;

  /** The limit for passing on what a silent node holds. */
  private final Duration takeover;

  RaftScenarios(Cluster cluster, Report report) {
    super(cluster, report);
    this.voters = cluster.voters();
    this.takeover = settings.session().plusMillis(500);
  }

  @Override
  Map<String, Scenario> byName() {
    Map<String, Scenario> all = new LinkedHashMap<>();
    all.put("kill-holder", this::killHolder);
    all.put("kill-leader", this::killLeader);
    all.put("replace-voters", this::replaceVoters);
    all.put("development-mode", this::developmentMode);
    all.put("pause-holder", this::pauseHolder);
    all.put("pause-voters", this::pauseVoters);
    all.put("pause-lone-voter", this::pauseLoneVoter);
    all.put("cut-both", () -> cut(Links.Direction.BOTH));
    all.put("cut-outgoing", () -> cut(Links.Direction.OUTGOING));
    all.put("cut-incoming", () -> cut(Links.Direction.INCOMING));
    all.put("lose-quorum", this::loseQuorum);
    all.put("kill-all", this::killAll);
    all.put("rolling-restart", this::rollingRestart);
    return all;
  }

  @Override
  void startCluster() throws IOException, InterruptedException {
    voters.bootstrap();
    cluster.start(Cluster.ALL);
  }

  /** A node's grant of a lock, and a check of the singleton that runs on the same node. */
  private record Holder(Event lock, Event singleton) {
    int node() {
      return lock.node();
    }
  }

  private Holder prepareHolder() throws IOException, InterruptedException {
    Event singleton = await("the singleton", now(), e -> e.is(Event.Type.VALID, SINGLETON));
    return new Holder(giveLockTo(singleton.node()), singleton);
  }

  private void killHolder() throws IOException, InterruptedException {
    Holder holder = prepareHolder();
    deployHaVerticle(holder.node());
    long killed = now();
    cluster.kill(List.of(holder.node()));
    expectTakeover(holder, killed);
    report.time(
        "HA verticle restarted",
        await("HA failover", killed, e -> e.type() == Event.Type.HA).at() - killed);
    drainRequests();
    report.within("last request sent to the dead node", lastLostRequest(killed), takeover);
    cluster.start(List.of(holder.node()));
  }

  private void deployHaVerticle(int node) throws IOException, InterruptedException {
    long from = now();
    cluster.tell(node, "ha");
    await("the HA verticle", from, e -> e.type() == Event.Type.HA_RECORDED);
  }

  private void expectTakeover(Holder holder, long from) throws IOException, InterruptedException {
    Event lock = await("the next grant", from, successorOf(holder.lock()));
    Event singleton = await("the next singleton", from, successorOf(holder.singleton()));
    report.within("next grant", lock.at() - from, takeover);
    report.within("next singleton", singleton.at() - from, takeover.plus(ONE_SECOND));
    report.expect(
        "the tokens are greater",
        lock.token() > holder.lock().token() && singleton.token() > holder.singleton().token());
  }

  private void killLeader() throws IOException, InterruptedException {
    Holder holder = prepareHolder();
    Voters.Voter leader = voters.leader();
    long killed = now();
    voters.kill(leader);
    sleep(takeover);
    report.within("longest call", longestCall(killed), ONE_SECOND);
    expectUndisturbed(holder, killed);
    voters.start(leader);
    voters.awaitHealthy();
  }

  private void replaceVoters() throws IOException, InterruptedException {
    Holder holder = prepareHolder();
    long from = now();
    for (Voters.Voter old : voters.members()) {
      voters.replace(old);
    }
    report.time("three voters replaced", now() - from);
    Voters.Voter emptied = voters.leader();
    long killed = now();
    voters.kill(emptied);
    voters.loseDirectory(emptied);
    voters.start(emptied);
    voters.awaitHealthy();
    report.time("the emptied leader is healthy again", now() - killed);
    sleep(takeover);
    report.time("longest call", longestCall(from));
    expectUndisturbed(holder, from);
  }

  /** Expects that no node has noticed anything but a delay. */
  private void expectUndisturbed(Holder holder, long from)
      throws IOException, InterruptedException {
    expectNothingLost(holder, from);
    report.expectNone("failed calls and requests", journal.since(from, Event::failed));
    report.expectNone(
        "invalid locks and stopped singletons",
        journal.since(from, e -> e.type() == Event.Type.INVALID || e.type() == Event.Type.STOP));
  }

  /** Expects that the holder has the same grants, and that every node has the same session. */
  private void expectNothingLost(Holder holder, long from)
      throws IOException, InterruptedException {
    untilAllWork(now());
    long checked = now();
    for (Event grant : List.of(holder.lock(), holder.singleton())) {
      Event valid = await(grant.name(), checked, e -> e.is(Event.Type.VALID, grant.name()));
      report.expect(grant.name() + " has kept its token", valid.token() == grant.token());
    }
    report.expectNone("ended sessions", newSessions(from));
  }

  private List<Event> newSessions(long from) {
    return journal.since(
        from,
        e -> e.type() == Event.Type.GRANT && e.name().startsWith(CoordinationLoad.SESSION_LOCK));
  }

  private void developmentMode() throws IOException, InterruptedException {
    try (Cluster alone = new Cluster(settings, cluster.directory().resolve("development"))) {
      long from = now();
      alone.launchInDevelopmentMode();
      alone.awaitReady(0);
      report.time("launch until ready", now() - from);
      Map<String, Predicate<Event>> features = new TreeMap<>();
      features.put("lock", e -> e.is(Event.Type.VALID, CoordinationLoad.BUSY_LOCK));
      features.put("singleton", e -> e.is(Event.Type.VALID, SINGLETON));
      features.put("election", e -> e.type() == Event.Type.ELECTED);
      features.put("job", e -> e.type() == Event.Type.JOB);
      features.put("event bus", answerOf(0, from));
      features.put("counter", callOf(0, from).and(e -> result(e) instanceof Integer n && n > 0));
      features.put("map", callOf(0, from).and(e -> result(e) instanceof String));
      for (Map.Entry<String, Predicate<Event>> feature : features.entrySet()) {
        report.expect(
            "the " + feature.getKey() + " works",
            alone.journal().await(from, settings.patience(), feature.getValue()).isPresent());
      }
      List<String> warnings = alone.log(0).lines().filter(l -> l.startsWith("WARNING")).toList();
      report.expect(
          "one warning: " + warnings,
          warnings.size() == 1 && warnings.get(0).contains("development mode"));
    }
  }

  private static Object result(Event event) {
    return event.data().getValue("result");
  }

  private void pauseHolder() throws IOException, InterruptedException {
    Holder holder = prepareHolder();
    List<Integer> node = List.of(holder.node());
    long paused = now();
    cluster.signal(node, "STOP");
    outlast(holder, paused);
    long resumed = now();
    cluster.signal(node, "CONT");
    expectTakeover(holder, paused);
    report.within("reachable again", untilReachable(holder.node(), resumed), ONE_SECOND);
    Event check =
        await(
            "a check of the lock",
            resumed,
            e -> e.node() == holder.node() && holder.lock().name().equals(e.name()));
    report.expect("the first check finds the lock invalid", check.type() == Event.Type.INVALID);
    report.time("singleton stopped after resuming", awaitStop(holder, resumed).at() - resumed);
  }

  /** Keeps a fault until the holder's session has ended, however long a slow machine takes. */
  private void outlast(Holder holder, long from) throws IOException, InterruptedException {
    sleep(settings.fault());
    await("the next singleton", from, successorOf(holder.singleton()));
  }

  private Event awaitStop(Holder holder, long from) throws IOException, InterruptedException {
    return await(
        "the singleton's stop",
        from,
        e -> e.is(Event.Type.STOP, SINGLETON) && e.node() == holder.node());
  }

  /**
   * A starved node rightly loses its session. Without time limits the scenario is then repeated,
   * because voters that count their own pause end the sessions every time.
   */
  private void pauseVoters() throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      Holder holder = prepareHolder();
      long paused = now();
      voters.signalAll("STOP");
      sleep(settings.fault());
      long resumed = now();
      voters.signalAll("CONT");
      report.time("all nodes work again", untilAllWork(resumed));
      sleep(settings.session().dividedBy(2));
      if (report.hasTimeLimits() || attempt == ATTEMPTS_MAX || newSessions(paused).isEmpty()) {
        expectNothingLost(holder, paused);
        return;
      }
      report.inTime("every node has renewed its session", false);
    }
  }

  private void pauseLoneVoter() throws IOException, InterruptedException {
    voters.shrinkToOne();
    pauseVoters();
    voters.addTwo();
  }

  private void cut(Links.Direction direction) throws IOException, InterruptedException {
    Holder holder = prepareHolder();
    cluster.cut(holder.node(), direction);
    long cut = now();
    outlast(holder, cut);
    long healed = now();
    cluster.heal();
    Event stop = awaitStop(holder, cut);
    Event next = await("the next singleton", cut, successorOf(holder.singleton()));
    report.time("singleton stopped", stop.at() - cut);
    report.time("next singleton", next.at() - cut);
    report.inTime("it stopped before the next started", stop.at() < next.at());
    report.time("next grant", await("the next grant", cut, successorOf(holder.lock())).at() - cut);
    report.within("reachable again", untilReachable(holder.node(), healed), ONE_SECOND);
  }

  private void loseQuorum() throws IOException, InterruptedException {
    Holder holder = prepareHolder();
    List<Voters.Voter> gone = voters.members().subList(0, 2);
    long from = now();
    for (Voters.Voter voter : gone) {
      voters.kill(voter);
    }
    long killed = now();
    sleep(settings.fault().multipliedBy(2));
    List<Event> requests = journal.since(from, e -> e.type() == Event.Type.REQUEST);
    report.expectNone(
        "failures among " + requests.size() + " requests",
        requests.stream().filter(Event::failed).toList());
    // A grant that was committed just before may still be on its way.
    report.expectNone(
        "grants", journal.since(killed + SETTLE.toNanos(), e -> e.type() == Event.Type.GRANT));
    report.within("singleton stopped", awaitStop(holder, from).at() - killed, settings.session());
    long launched = now();
    for (Voters.Voter voter : gone) {
      voters.start(voter);
    }
    report.time("launch of the voters until all nodes work", untilAllWork(launched));
    voters.awaitHealthy();
    sleep(settings.session().dividedBy(2));
    expectNothingLost(holder, from);
  }

  private void killAll() throws IOException, InterruptedException {
    Holder holder = prepareHolder();
    deployHaVerticle(holder.node());
    cluster.kill(Cluster.ALL);
    for (Voters.Voter voter : voters.members()) {
      voters.kill(voter);
    }
    long launched = now();
    for (Voters.Voter voter : voters.members()) {
      voters.start(voter);
    }
    for (int node : Cluster.ALL) {
      cluster.launch(node);
    }
    contend(Cluster.ALL, holder.lock());
    voters.awaitHealthy();
    long healthy = now();
    Event grant = await("a grant", launched, e -> e.is(Event.Type.GRANT, holder.lock().name()));
    report.time("launch until the voters are healthy", healthy - launched);
    report.within(
        "from then to the next grant", grant.at() - healthy, settings.session().plusSeconds(2));
    report.expect("the token is greater", grant.token() > holder.lock().token());
    untilAllWork(now());
    sleep(settings.session().dividedBy(2));
    report.expectNone("old HA verticles", journal.since(launched, e -> e.type() == Event.Type.HA));
    History history = new History(journal.all());
    report.expect(
        "the map and the counter are as acknowledged",
        history.checkMap().ok() && history.checkCounter().ok());
  }

  private void rollingRestart() throws IOException, InterruptedException {
    List<Restart> restarts = restartOneByOne();
    report.time("longest call", longestCall(restarts.get(0).signalled()));
    report.expectNone("failures while no node was stopping", failuresOutside(restarts));
  }

  @Override
  void checkHistory() {
    History history = new History(journal.all());
    expectLinearizable("lock", history.checkLocks());
    expectLinearizable("map", history.checkMap());
    expectLinearizable("counter", history.checkCounter());
    report.expectNone(
        "overlaps among " + history.grantCount() + " grants of locks and singletons",
        history.overlaps());
  }

  private void expectLinearizable(String what, CheckResult result) {
    report.expect(result.operations() + " " + what + " operations are linearizable", result.ok());
    if (!result.ok()) {
      report.note(what, result.report());
    }
  }
}
