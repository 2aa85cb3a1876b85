package io.vertxraft.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.RestartCheck;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.sim.SimReply;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios in which volumes are restored from snapshots. */
class VolumeSnapshotsTest {
  private static final long T = 300;
  private static final long PATIENCE_MS = 100 * T;

  /** Long enough for the commit mark to reach the disk. */
  private static final long SETTLE_MS = 5_000;

  private final RaftOptions options =
      new RaftOptions().setGroupId("sim").setElectionTimeoutMs(T).setHeartbeatIntervalMs(50);
  private SimCluster cluster;
  private long sequence;

  private void begin(int size, int founders) {
    cluster = new SimCluster(90, size, founders, options);
    cluster.nodes().subList(0, founders).forEach(cluster::boot);
    put(1);
    cluster.run(SETTLE_MS);
  }

  private void compactOften() {
    options.setSnapshots(new SnapshotOptions().setEntries(5).setEntriesMin(1).setRetainEntries(0));
  }

  /** The invariants assume one history. */
  private void allowSeveralHistories() {
    cluster.world().loop().onStep(owner -> {});
  }

  private SimNode node(String id) {
    return cluster.node(id);
  }

  private void kill(String... ids) {
    List.of(ids).forEach(id -> node(id).machine().kill());
  }

  private void boot(String... ids) {
    List.of(ids).forEach(id -> cluster.boot(node(id)));
  }

  private SimDisk.Copy copy(String id) {
    return node(id).machine().disk().copy();
  }

  private void restore(String id, SimDisk.Copy copy) {
    if (node(id).machine().isUp()) {
      node(id).machine().crash();
    }
    node(id).machine().disk().restore(copy);
  }

  private void until(BooleanSupplier condition, String what) {
    assertThat(cluster.runUntil(condition, PATIENCE_MS)).as(what).isTrue();
  }

  private Buffer command(Operation operation, long value) {
    return new SimCommand(operation, 9, ++sequence, 0, value, 0, 0).encode();
  }

  private SimNode readyLeader() {
    until(
        () -> cluster.leader() != null && cluster.leader().runtime().core().isReady(),
        "a leader is ready");
    return cluster.leader();
  }

  private void put(long value) {
    for (int attempt = 0; attempt < 10; attempt++) {
      Future<Buffer> put = readyLeader().runtime().apply(command(Operation.PUT, value));
      until(put::isComplete, "the write ends");
      if (put.succeeded()) {
        return;
      }
    }
    throw new AssertionError("nothing can be written");
  }

  private long read() {
    cluster.run(10 * T);
    Future<Buffer> read =
        readyLeader().runtime().read(Consistency.LINEARIZABLE, command(Operation.GET, 0));
    until(read::succeeded, "the read succeeds");
    return SimReply.decode(read.result()).value();
  }

  private void passTerms(int count) {
    for (int i = 0; i < count; i++) {
      Future<Void> transfer = readyLeader().runtime().transferLeadership();
      until(transfer::isComplete, "the transfer ends");
    }
  }

  private RaftStatus status(SimNode node) {
    Future<RaftStatus> status = node.runtime().status();
    cluster.run(1);
    return status.result();
  }

  private Map<String, String> alarms(SimNode node) {
    return status(node).getAlarms().stream()
        .collect(Collectors.toMap(RaftAlarm::getCode, RaftAlarm::getText, String::concat));
  }

  /** n1 and n3 acknowledge the value 20 without n2. Then both stop, and n3 is rolled back. */
  private void loseTheSecondCopy() {
    begin(3, 3);
    kill("n2");
    put(2);
    SimDisk.Copy copy = copy("n3");
    put(19);
    put(20);
    cluster.run(SETTLE_MS);
    kill("n1");
    restore("n3", copy);
  }

  @Test
  void anIntactMemberThatAnswersIsNotOutvoted() {
    loseTheSecondCopy();

    boot("n1", "n2", "n3");
    until(
        () ->
            List.of("n2", "n3").stream()
                .allMatch(
                    id ->
                        node(id).isRunning()
                            && node(id).runtime().core().handshake().hasAnswered("n1")),
        "n1 has answered");
    cluster.network().isolate("n1");
    cluster.run(20 * T);
    assertThat(cluster.leader()).isNull();

    cluster.network().healAll();
    assertThat(read()).isEqualTo(20);
  }

  /** Rolls all members back. Only the last one, which starts first, keeps the value 20. */
  private void rollBackAllBut(String newest, String... older) {
    cluster.run(SETTLE_MS);
    List<SimDisk.Copy> copies = Stream.of(older).map(this::copy).toList();
    put(20);
    cluster.run(SETTLE_MS);
    allowSeveralHistories();
    kill(newest);
    for (int i = 0; i < older.length; i++) {
      restore(older[i], copies.get(i));
    }
    boot(newest);
    cluster.run(2 * T);
    boot(older);
  }

  private void beginWithALearner() {
    begin(4, 3);
    boot("n4");
    MembershipChange change = new MembershipChange().addLearner(cluster.member("n4"));
    until(readyLeader().runtime().changeMembership(change)::succeeded, "n4 is a learner");
  }

  @Test
  void aNewerLearnerMakesTheVotersWaitForOneThatMayHaveItsEntries() {
    beginWithALearner();
    cluster.run(SETTLE_MS);
    SimDisk.Copy first = copy("n1");
    SimDisk.Copy second = copy("n2");
    put(20);
    cluster.run(SETTLE_MS);
    allowSeveralHistories();
    kill("n3", "n4");
    restore("n1", first);
    restore("n2", second);
    boot("n4");
    cluster.run(T);
    boot("n1", "n2");
    cluster.run(PATIENCE_MS);

    assertThat(alarms(node("n1")).get("NO_LEADER")).contains("n4", "the silent voters n3");

    boot("n3");
    assertThat(read()).isEqualTo(20);
  }

  @Test
  void aLearnerWithTheNewestVolumeKeepsItsEntriesAndBlocksNoElection() {
    beginWithALearner();

    rollBackAllBut("n4", "n1", "n2", "n3");

    assertThat(read()).isEqualTo(1);
    assertThat(status(node("n4")).getState()).isEqualTo(NodeState.FAILED);
  }

  /** Grows the group from n1 to three voters, and restarts n1 from before that. */
  private void rollBackTheFounder(boolean knowsLearners) {
    begin(3, 1);
    boot("n2", "n3");
    MembershipChange learners = new MembershipChange();
    MembershipChange voters = new MembershipChange();
    for (String id : List.of("n2", "n3")) {
      learners.addLearner(cluster.member(id));
      voters.add(cluster.member(id));
    }
    if (knowsLearners) {
      until(readyLeader().runtime().changeMembership(learners)::succeeded, "they are learners");
      cluster.run(SETTLE_MS);
    }
    SimDisk.Copy copy = copy("n1");
    until(readyLeader().runtime().changeMembership(voters)::succeeded, "they vote");
    put(20);
    cluster.run(SETTLE_MS);
    allowSeveralHistories();
    restore("n1", copy);
    cluster.run(10 * T);
    boot("n1");
    cluster.run(30 * T);
  }

  @Test
  void aCopyOfASoleVoterAsksItsLearnersBeforeItLeads() {
    rollBackTheFounder(true);

    assertThat(status(node("n1")).getState()).isEqualTo(NodeState.RUNNING);
    assertThat(node("n1").runtime().core().configuration().voters()).hasSize(3);
    assertThat(read()).isEqualTo(20);
  }

  @Test
  void aCopyOfASoleMemberStopsWhenTheLeaderOfTheGrownGroupReachesIt() {
    rollBackTheFounder(false);

    assertThat(status(node("n1")).getState()).isEqualTo(NodeState.FAILED);
    assertThat(read()).isEqualTo(20);
  }

  @Test
  void aVoterOfPriorityZeroWithTheNewestVolumeLeadsAgainAfterARestart() {
    cluster = new SimCluster(90, List.of(1, 1, 0), options);
    cluster.bootAll();
    put(1);
    rollBackAllBut("n3", "n1", "n2");
    until(
        () ->
            Stream.of(node("n1"), node("n2"))
                .allMatch(
                    each -> each.isRunning() && "n3".equals(each.runtime().core().leaderId())),
        "n3 leads");

    node("n3").machine().crash();
    cluster.run(10 * T);
    boot("n3");

    assertThat(read()).isEqualTo(20);
  }

  @Test
  void aVoterOfPriorityZeroWithTheNewestVolumePassesOnItsEntries() {
    cluster = new SimCluster(90, List.of(1, 1, 0), options);
    cluster.bootAll();
    put(1);

    rollBackAllBut("n3", "n1", "n2");

    assertThat(read()).isEqualTo(20);
    assertThat(readyLeader()).isNotSameAs(node("n3"));
  }

  @ParameterizedTest(name = "with compaction: {0}")
  @ValueSource(booleans = {false, true})
  void theLastCopyOfAWriteIsKeptAndReported(boolean compacts) {
    if (compacts) {
      compactOften();
    }
    loseTheSecondCopy();
    allowSeveralHistories();
    boot("n2", "n3");
    for (int value = 100; value < 130; value++) {
      put(value);
    }
    long last = node("n1").disk().lastIndex();

    boot("n1");
    cluster.run(10 * T);

    assertThat(node("n1").disk().lastIndex()).isEqualTo(last);
    assertThat(status(node("n1")).getFailure())
        .contains(
            "directory of 'n1'",
            " to " + last + ", which the group lacks",
            "raftctl storage dump",
            "To rejoin");
    assertThat(alarms(readyLeader()).get(RaftAlarm.OTHER_GROUP)).contains("n1 is ignored");

    node("n1").machine().crash();
    node("n1").machine().disk().empty();
    boot("n1");
    until(cluster::hasConverged, "n1 has rejoined");
    cluster.run(2 * T);
    cluster
        .nodes()
        .forEach(node -> assertThat(alarms(node)).doesNotContainKey(RaftAlarm.OTHER_GROUP));
  }

  @ParameterizedTest(name = "while the others restart: {0}")
  @ValueSource(booleans = {false, true})
  void aDivergedAndCompactedCopyChangesNothing(boolean restarts) {
    compactOften();
    begin(3, 3);
    List<SimDisk.Copy> monday = List.of(copy("n1"), copy("n2"), copy("n3"));
    passTerms(40);
    put(2);
    cluster.run(SETTLE_MS);
    SimDisk.Copy tuesday = copy("n3");
    long abandonedTerm = node("n3").term();
    allowSeveralHistories();
    restore("n1", monday.get(0));
    restore("n2", monday.get(1));
    restore("n3", tuesday);
    boot("n1", "n2");
    put(20);
    cluster.run(SETTLE_MS);

    if (restarts) {
      kill("n1", "n2");
    }
    cluster.bootAll();

    assertThat(read()).isEqualTo(20);
    assertThat(readyLeader().term()).isLessThan(abandonedTerm);
    assertThat(status(node("n3")).getState()).isEqualTo(NodeState.FAILED);
  }

  @ParameterizedTest(name = "with compaction: {0}")
  @ValueSource(booleans = {false, true})
  void aMemberThatHasMissedMoreTermsThanALineageHasCatchesUp(boolean compacts) {
    options.setSnapshots(new SnapshotOptions().setEntries(compacts ? 200 : 0).setRetainEntries(0));
    begin(3, 3);
    kill("n3");
    passTerms(Lineage.TERMS_MAX + 50);
    put(2);
    kill("n1", "n2");

    cluster.bootAll();
    until(cluster::hasConverged, "n3 has caught up");
    node(readyLeader() == node("n1") ? "n1" : "n2").machine().crash();

    assertThat(read()).isEqualTo(2);
    assertThat(alarms(node("n3"))).doesNotContainKey(RaftAlarm.OTHER_GROUP);
    cluster.finish();
  }

  @Test
  void aMemberThatHasMissedMoreTermsThanALineageHasCompletesAQuorum() {
    begin(3, 3);
    kill("n3");
    passTerms(Lineage.TERMS_MAX + 50);
    put(2);
    kill("n1");

    boot("n3");

    assertThat(read()).isEqualTo(2);
  }

  @Test
  void aCopyFromWhenItsMemberWasTheOnlyVoterStopsNoIntactMember() {
    begin(3, 1);
    SimDisk.Copy alone = copy("n1");
    boot("n2", "n3");
    MembershipChange grow =
        new MembershipChange().add(new Member("n2", "sim", 2)).add(new Member("n3", "sim", 3));
    until(readyLeader().runtime().changeMembership(grow)::succeeded, "the group has grown");
    cluster.run(SETTLE_MS);
    allowSeveralHistories();
    restore("n1", alone);
    kill("n2", "n3");

    boot("n1", "n2");
    cluster.run(10 * T);
    boot("n3");
    cluster.run(20 * T);

    assertThat(cluster.leaderAmong(List.of(node("n2"), node("n3")))).isNotNull();
    cluster.nodes().forEach(node -> assertThat(alarms(node)).containsKey(RaftAlarm.OTHER_GROUP));
  }

  @Test
  void underTheStrictCheckAVoterOfPriorityZeroPassesOnTheLongestLog() {
    cluster = new SimCluster(90, List.of(1, 1, 0), options.setRestartCheck(RestartCheck.STRICT));
    cluster.bootAll();
    put(1);
    SimNode leader = readyLeader();
    cluster.network().isolate(leader == node("n1") ? "n2" : "n1");
    long last = leader.lastIndex();
    SimDisk.Copy before = copy(leader.nodeId());
    put(2);
    allowSeveralHistories();
    restore(leader.nodeId(), before);
    kill(leader == node("n1") ? "n2" : "n1", "n3");
    cluster.network().healAll();
    assertThat(node("n3").disk().lastIndex()).isGreaterThan(last);

    cluster.bootAll();

    until(() -> cluster.leader() != null && cluster.leader() != node("n3"), "another voter leads");
    assertThat(read()).isEqualTo(2);
  }

  @Test
  void underTheStrictCheckANewNodeDeposesNoLeader() {
    options.setRestartCheck(RestartCheck.STRICT);
    begin(4, 3);
    kill("n3");
    put(2);
    long term = readyLeader().term();

    boot("n4");
    cluster.run(20 * T);

    assertThat(readyLeader().term()).isEqualTo(term);
  }

  @Test
  void theStrictCheckWaitsForTheOnlyIntactMemberAndSaysSo() {
    options.setRestartCheck(RestartCheck.STRICT);
    loseTheSecondCopy();

    boot("n2", "n3");
    cluster.run(40 * T);
    assertThat(cluster.leader()).isNull();
    assertThat(alarms(node("n3")).get(RaftAlarm.NO_LEADER)).contains("STRICT", "answers of n1");

    boot("n1");
    assertThat(read()).isEqualTo(20);
  }

  @Test
  void underTheStrictCheckFourOfFiveRestartInTurnAndTogether() {
    options.setRestartCheck(RestartCheck.STRICT);
    begin(5, 5);
    kill("n5");

    for (String id : List.of("n1", "n2", "n3", "n4")) {
      kill(id);
      boot(id);
      until(
          () -> node(id).isRunning() && node(id).runtime().core().isRecovered(),
          id + " counts again");
      put(2);
    }
    kill("n1", "n2", "n3", "n4");
    boot("n1", "n2", "n3", "n4");

    assertThat(read()).isEqualTo(2);
    cluster.finish();
  }

  @Test
  void underTheStrictCheckALostVoterIsReplacedAndAMemberLearnsOfThat() {
    options.setRestartCheck(RestartCheck.STRICT);
    begin(6, 5);
    kill("n4", "n5");
    boot("n6");

    Future<?> replaced =
        readyLeader()
            .runtime()
            .changeMembership(new MembershipChange().replace("n5", new Member("n6", "sim", 6)));
    until(
        () -> node("n6").isRunning() && node("n6").configuration().voters().contains("n6"),
        "n6 votes");
    until(replaced::succeeded, "the change is done");
    put(2);
    boot("n4");
    until(
        () -> node("n4").isRunning() && node("n4").runtime().core().isRecovered(),
        "n4 counts again");
    kill("n1", "n2");

    assertThat(read()).isEqualTo(2);
  }
}
