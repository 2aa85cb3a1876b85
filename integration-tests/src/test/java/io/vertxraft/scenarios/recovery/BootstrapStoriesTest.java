package io.vertxraft.scenarios.recovery;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Arrival;
import io.vertxraft.protocol.MembershipEntry.Seat;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.scenarios.FeedReader;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.MessageRule;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.sim.SimReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Empty nodes beside an existing group, and the handling of a second group. */
class BootstrapStoriesTest {
  private static final long T = 300;
  private static final long PATIENCE_MS = 60 * T;
  private static final long FOREIGN_GROUP = 42;

  private SimCluster cluster;
  private long sequence;

  private SimNode n(int number) {
    return cluster.node("n" + number);
  }

  private void until(BooleanSupplier condition, String what) {
    assertThat(cluster.runUntil(condition, PATIENCE_MS)).as(what).isTrue();
  }

  private <T> Future<T> outcome(Future<T> future) {
    until(future::isComplete, "the call ends");
    return future;
  }

  private Future<Buffer> put(SimNode node, long value) {
    return outcome(
        node.runtime()
            .apply(new SimCommand(Operation.PUT, 9, ++sequence, 0, value, 0, 0).encode()));
  }

  private long read(SimNode node, Consistency consistency) {
    Buffer query = new SimCommand(Operation.GET, 9, ++sequence, 0, 0, 0, 0).encode();
    Future<Buffer> read = outcome(node.runtime().read(consistency, query));
    assertThat(read.cause()).isNull();
    return SimReply.decode(read.result()).value();
  }

  private RaftStatus status(SimNode node) {
    return outcome(node.runtime().status()).result();
  }

  private String alarm(SimNode node, String code) {
    return status(node).getAlarms().stream()
        .filter(alarm -> alarm.getCode().equals(code))
        .map(RaftAlarm::getText)
        .findFirst()
        .orElse(null);
  }

  private void change(MembershipChange change) {
    assertThat(outcome(n(1).runtime().changeMembership(change)).cause()).isNull();
  }

  private void create(int size, int initialMembers) {
    RaftOptions options =
        new RaftOptions().setGroupId("sim").setElectionTimeoutMs(T).setHeartbeatIntervalMs(50);
    cluster = new SimCluster(3, size, initialMembers, options);
  }

  /** Starts a group that grows from its initial members to all nodes, and stores the value 7. */
  private void begin(int size, int initialMembers) {
    create(size, initialMembers);
    cluster.bootAll();
    until(() -> cluster.leader() != null && cluster.leader().commitIndex() > 0, "a leader commits");
    cluster.run(T);
    MembershipChange growth = new MembershipChange();
    for (int number = initialMembers + 1; number <= size; number++) {
      growth.add(new Member("n" + number, "sim", number));
    }
    if (size > initialMembers) {
      change(growth);
    }
    assertThat(put(n(1), 7).cause()).isNull();
    until(cluster::hasConverged, "all have the same log");
  }

  private static boolean hasCommitted(SimNode node) {
    return node.isRunning() && node.commitIndex() > 0;
  }

  private void wipe(SimNode node) {
    node.machine().crash();
    node.machine().disk().empty();
  }

  /** The given nodes lose their disks, and bootstrap a second group behind a partition. */
  private void secondGroupOf(SimNode... nodes) {
    // The oracles know one group only.
    cluster.world().loop().onStep(owner -> {});
    List.of(nodes).forEach(this::wipe);
    cluster.network().partition(Set.copyOf(List.of(nodes).stream().map(SimNode::nodeId).toList()));
    // Messages that are still in flight would reveal the group.
    cluster.run(10);
    List.of(nodes).forEach(cluster::boot);
    if (nodes[0].nextOptions().getMembers().size() > nodes.length) {
      bootstrapByAMajority(nodes);
    }
    until(() -> Stream.of(nodes).allMatch(BootstrapStoriesTest::hasCommitted), "they bootstrap");
    cluster.run(4 * T);
    assertThat(status(nodes[0]).getGroupIdentity()).isNotEqualTo(status(n(3)).getGroupIdentity());
  }

  /** Creates a group without its other initial members, as earlier releases and restores can. */
  private void bootstrapByAMajority(SimNode... nodes) {
    until(() -> Stream.of(nodes).allMatch(SimNode::isRunning), "they run");
    Map<String, Long> directories =
        Stream.of(nodes)
            .collect(
                toMap(SimNode::nodeId, node -> node.runtime().core().handshake().incarnation()));
    Stream.of(nodes).forEach(node -> node.runtime().core().bootstrap().allow(directories));
    until(() -> Stream.of(nodes).allMatch(BootstrapStoriesTest::hasCommitted), "they bootstrap");
  }

  private void assertRejoins(SimNode node) {
    until(
        () ->
            status(node).isLeaderReady()
                || (status(node).getLeaderId() != null && !status(node).isRecovering()),
        "it follows");
    until(
        () -> status(node).getAlarms().isEmpty() && cluster.hasConverged(), "it is a voter again");
    assertThat(status(node).getGroupIdentity()).isEqualTo(status(n(3)).getGroupIdentity());
    assertThat(read(node, Consistency.LINEARIZABLE)).isEqualTo(7);
  }

  /** n1 has run alone, and all nodes now list three members. */
  private void extendTheList() {
    begin(1, 1);
    SimDisk.Copy single = n(1).machine().disk().copy();
    create(3, 3);
    cluster.world().loop().onStep(owner -> {});
    n(1).machine().disk().restore(single);
  }

  @Test
  void aNodeThatOnlyItsOptionsListWaitsToBeAdded() {
    extendTheList();
    cluster.boot(n(1));
    until(() -> status(n(1)).isLeaderReady(), "n1 leads");
    cluster.boot(n(2));
    cluster.run(40 * T);

    assertThat(status(n(2)).getState()).isEqualTo(NodeState.WAITING);
    assertThat(status(n(2)).getAlarms()).isEmpty();
    assertThat(put(n(2), 8).cause()).hasMessageContaining("raftctl members add n2=sim:2");
    change(new MembershipChange().add(new Member("n2", "sim", 2)));
    assertThat(read(n(2), Consistency.LINEARIZABLE)).isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bothSidesOfASplitBrainRaiseAnAlarmUntilOneStops(boolean keepsItsList) {
    extendTheList();
    if (keepsItsList) {
      n(1).nextOptions().setMembers(List.of(new Member("n1", "sim", 1)));
    }
    cluster.boot(n(2));
    cluster.boot(n(3));
    bootstrapByAMajority(n(2), n(3));
    SimNode leader = cluster.leader();
    cluster.boot(n(1));
    cluster.run(6 * T);

    assertThat(alarm(n(1), RaftAlarm.SPLIT_BRAIN))
        .contains("this one of n1 (", "another of n2, n3 (", "raftctl members add");
    assertThat(alarm(leader, RaftAlarm.SPLIT_BRAIN))
        .contains("this one of n2, n3 (", "another of n1 (");
    wipe(n(2));
    wipe(n(3));
    until(() -> status(n(1)).getAlarms().isEmpty(), "the alarms end");
  }

  @Test
  void theInitialMemberOfAGrownGroupWaitsBehindAPartitionIfItMayNotBootstrap() {
    begin(3, 1);
    wipe(n(1));
    n(1).nextOptions().setBootstrap(Bootstrap.NEVER);
    cluster.network().isolate("n1");
    cluster.boot(n(1));
    cluster.run(40 * T);

    assertThat(put(n(1), 8).cause()).hasMessageContaining("no group has been created");
    assertThat(alarm(n(1), RaftAlarm.NO_LEADER)).contains("look for its data");
    cluster.network().healAll();
    assertRejoins(n(1));
    cluster.finish();
  }

  @Test
  void theAdviceToCreateAGroupEndsAsSoonAsTheNodeHearsOfOne() {
    begin(3, 3);
    wipe(n(1));
    wipe(n(2));
    n(1).nextOptions().setBootstrap(Bootstrap.NEVER);
    cluster.run(4 * T);
    cluster.network().isolate("n1");
    cluster.boot(n(1));
    cluster.run(4 * T);
    assertThat(alarm(n(1), RaftAlarm.NO_LEADER)).contains("no group has been created");

    cluster.network().healAll();
    cluster.run(10 * T);

    assertThat(alarm(n(1), RaftAlarm.NO_LEADER)).contains("has learned that its group exists");
  }

  @Test
  void nodesThatHaveHeardOfTheGroupNeverBootstrapEvenAfterARestart() {
    begin(3, 3);
    change(new MembershipChange().remove("n2").remove("n3"));
    wipe(n(2));
    wipe(n(3));
    cluster.boot(n(2));
    cluster.run(2 * T);
    n(1).machine().crash();
    n(2).machine().crash();

    cluster.boot(n(2));
    cluster.boot(n(3));
    cluster.run(40 * T);

    assertThat(cluster.leader()).isNull();
    assertThat(alarm(n(3), RaftAlarm.NO_LEADER))
        .as("n2 has told n3")
        .contains("has learned that its group exists");
    cluster.boot(n(1));
    until(() -> cluster.leader() == n(1), "n1 leads");
    change(new MembershipChange().add(new Member("n2", "sim", 2)).add(new Member("n3", "sim", 3)));
    assertRejoins(n(2));
    cluster.finish();
  }

  @Test
  void anEmptyMajorityCreatesNoGroupUntilTheLastInitialMemberAnswers() {
    create(3, 3);
    cluster.boot(n(1));
    cluster.boot(n(2));
    cluster.run(40 * T);
    assertThat(cluster.leader()).isNull();
    assertThat(alarm(n(1), RaftAlarm.NO_LEADER)).contains("no answer from n3");

    cluster.boot(n(3));

    until(() -> hasCommitted(n(3)), "they bootstrap");
  }

  @Test
  void aMemberThatGetsTheFirstEntryLateIsNotReportedAsALostDisk() {
    create(3, 3);
    cluster.network().drop(PreVoteRequest.class).from("n3");
    MessageRule late = cluster.network().drop(AppendEntries.class).to("n3");
    cluster.bootAll();
    until(
        () -> n(3).isRunning() && n(3).runtime().core().bootstrap().knowsOfGroup(),
        "n3 hears of the group");
    // A follower checks its alarms at least once in this time.
    cluster.run(3 * T / 2);
    assertThat(alarm(n(3), RaftAlarm.DISK_FORGOT)).isNull();

    until(() -> alarm(n(3), RaftAlarm.DISK_FORGOT) != null, "a lasting gap is reported");
    late.stop();
    until(() -> status(n(3)).getAlarms().isEmpty(), "the alarm ends");
  }

  @Test
  void aSecondGroupWithoutCommandsRejoinsByItself() {
    begin(3, 1);
    secondGroupOf(n(1));

    cluster.network().healAll();
    until(
        () -> status(n(1)).getGroupIdentity().equals(status(n(3)).getGroupIdentity()),
        "n1 rejoins");

    assertRejoins(n(1));
    n(2).machine().crash();
    until(() -> put(n(1), 8).succeeded(), "n1 and n3 are a quorum");
  }

  @Test
  void feedsFailAcrossARejoinEvenIfPausedWhileWhenReadyWaitsForIt() {
    begin(3, 1);
    secondGroupOf(n(1));
    Buffer get = new SimCommand(Operation.GET, 9, 0, 0, 0, 0, 0).encode();
    FeedReader waiting = new FeedReader(n(1).runtime().committed(1));
    FeedReader paused = FeedReader.pausing(n(1).runtime().follow(get));
    until(() -> paused.items == 1, "the state of the second group is read");

    cluster.network().healAll();
    until(() -> n(1).runtime().core().eligibility().isFenced(), "n1 is claimed");
    Future<Void> ready = n(1).runtime().whenReady();
    assertRejoins(n(1));
    paused.stream.resume();
    FeedReader fresh = new FeedReader(n(1).runtime().committed(1));
    cluster.run(T);

    assertThat(waiting.failure).hasMessageContaining("rejoins");
    assertThat(paused.failure).hasMessageContaining("rejoins");
    assertThat(paused.items).isEqualTo(1);
    assertThat(fresh.items).isEqualTo(1);
    assertThat(ready.succeeded()).isTrue();
  }

  @Test
  void feedsAndWhenReadyFailOnAFencedMember() {
    begin(3, 1);
    secondGroupOf(n(1));
    put(n(1), 100);
    FeedReader feed = new FeedReader(n(1).runtime().committed(1));

    cluster.network().healAll();
    until(feed::hasFailed, "the feed fails");

    assertThat(feed.failure).hasMessageContaining("second group");
    assertThat(outcome(n(1).runtime().whenReady()).cause()).hasMessageContaining("second group");
    cluster.restart(n(1));
    cluster.run(T);
    FeedReader restarted = new FeedReader(n(1).runtime().committed(1));
    until(restarted::hasFailed, "a feed fails after a restart");
    assertThat(outcome(n(1).runtime().whenReady()).cause()).hasMessageContaining("second group");
  }

  @Test
  void everyMemberOfASecondGroupWithoutCommandsRejoins() {
    begin(5, 2);
    secondGroupOf(n(1), n(2));

    cluster.network().healAll();
    until(
        () -> status(n(1)).getGroupIdentity().equals(status(n(3)).getGroupIdentity()),
        "n1 rejoins");

    assertRejoins(n(1));
    assertRejoins(n(2));
  }

  @Test
  void aSecondGroupIsNotClaimedThroughOneOfItsMembersAlone() {
    begin(5, 2);
    secondGroupOf(n(1), n(2));
    cluster.network().healAll();
    List.of("n3", "n4", "n5").forEach(other -> cluster.network().cut("n2", other));

    cluster.run(20 * T);

    assertThat(status(n(1)).getGroupIdentity()).isEqualTo(status(n(2)).getGroupIdentity());
    assertThat(alarm(n(1), RaftAlarm.OTHER_GROUP)).isNotNull();
  }

  @Test
  void aRejoinThatACrashInterruptsIsFinishedByTheNextStart() {
    begin(3, 1);
    secondGroupOf(n(1));

    cluster.network().healAll();
    until(() -> n(1).runtime().core().eligibility().isFenced(), "n1 is claimed");
    n(1).machine().crash();
    cluster.network().isolate("n1");
    cluster.boot(n(1));
    cluster.run(10 * T);

    assertThat(n(1).lastIndex()).isZero();
    cluster.network().healAll();
    assertRejoins(n(1));
  }

  @Test
  void aSecondGroupWithCommandsIsFencedPermanentlyAndItsAdviceWorks() {
    begin(3, 1);
    secondGroupOf(n(1));
    assertThat(put(n(1), 100).cause()).isNull();

    cluster.network().healAll();
    until(() -> alarm(n(1), RaftAlarm.SECOND_GROUP) != null, "n1 is claimed");

    assertThat(put(n(1), 101).cause()).hasMessageContaining("second group");
    assertThat(read(n(1), Consistency.LOCAL)).as("its data is kept").isEqualTo(100);
    cluster.run(4 * T);
    assertThat(status(n(1)).getAlarms()).as("no other advice contradicts it").hasSize(1);
    assertThat(alarm(cluster.leader(), RaftAlarm.OTHER_GROUP)).contains("n1 is ignored");
    cluster.network().isolate("n1");
    n(1).machine().crash();
    cluster.boot(n(1));
    cluster.run(10 * T);
    assertThat(put(n(1), 102).cause()).hasMessageContaining("second group");
    assertThat(alarm(n(1), RaftAlarm.SECOND_GROUP))
        .contains("move its storage directory away", "with an empty one");

    wipe(n(1));
    n(1).nextOptions().setBootstrap(Bootstrap.NEVER);
    cluster.boot(n(1));
    cluster.network().healAll();
    assertRejoins(n(1));
    until(() -> status(cluster.leader()).getAlarms().isEmpty(), "the leader's alarm ends");
  }

  @Test
  void aSecondGroupDoesNotStopTheOnlyMemberWithData() {
    begin(3, 3);
    secondGroupOf(n(1), n(2));
    cluster.restart(n(3));

    cluster.network().healAll();
    cluster.run(20 * T);

    assertThat(status(n(3)).getState()).isEqualTo(NodeState.RUNNING);
    assertThat(alarm(n(3), RaftAlarm.OTHER_GROUP)).isNotNull();
    assertThat(alarm(n(3), RaftAlarm.SECOND_GROUP)).isNull();
    assertThat(read(n(3), Consistency.LOCAL)).isEqualTo(7);
  }

  /** How another healthy group comes to send to this group's members. */
  enum Mistake {
    /** It adds two members at addresses of this group. */
    MISTYPED_ADDRESSES,
    /** One of its members had the address that a member of this group has now. */
    REUSED_ADDRESS,
    /**
     * An earlier version has bootstrapped it with this group's addresses, where no node answered.
     */
    NEVER_HEARD,
    /** Both use the same relative host names, and one of them has led it to this group. */
    SAME_HOST_NAMES
  }

  private static MembershipEntry foreignMembers(Mistake mistake, int victim) {
    List<MembershipEntry.Member> members = new ArrayList<>();
    for (int number = 1; number <= 3; number++) {
      String id = "n" + number;
      members.add(
          switch (mistake) {
            case MISTYPED_ADDRESSES ->
                new MembershipEntry.Member(
                    id, number, "sim", number, 1, Seat.LEARNER, false, Seat.VOTER, Arrival.NEW);
            case REUSED_ADDRESS ->
                MembershipEntry.Member.voter(
                    id, number, number == victim ? "sim" : "other", number, 1);
            case SAME_HOST_NAMES -> MembershipEntry.Member.voter(id, number, "sim", number, 1);
            case NEVER_HEARD -> MembershipEntry.Member.voter(id, 0, "sim", number, 1);
          });
    }
    return new MembershipEntry(FOREIGN_GROUP, members);
  }

  @ParameterizedTest
  @EnumSource(Mistake.class)
  void aForeignLeaderWithTheIdOfOurLeaderOnlyRaisesAnAlarm(Mistake mistake) {
    begin(3, 3);
    SimNode leader = cluster.leader();
    int victim = leader == n(1) ? 2 : 1;
    long term = leader.term();
    GroupIdentity stranger = new GroupIdentity("vertx-raft", "sim", leader.nodeId());
    List<Message> traffic =
        List.of(
            new Heartbeat(term + 5, 0, 0, 0, 0, false),
            new IntroductionRequest(
                0,
                true,
                0,
                true,
                foreignMembers(mistake, victim),
                mistake == Mistake.SAME_HOST_NAMES
                    ? List.of("n" + victim)
                    : List.of("n1", "n2", "n3")));

    for (int round = 0; round < 50; round++) {
      traffic.forEach(
          message ->
              cluster
                  .network()
                  .inject(stranger, new Origin(FOREIGN_GROUP, 9), "n" + victim, message));
      assertThat(put(n(victim), round).cause()).isNull();
      cluster.run(50);
    }

    assertThat(n(victim).term()).isEqualTo(term);
    assertThat(alarm(n(victim), RaftAlarm.OTHER_GROUP)).contains("ignores them");
    until(() -> status(n(victim)).getAlarms().isEmpty(), "the alarm ends with the traffic");
    cluster.finish();
  }

  @Test
  void aShorterElectionTimeoutIsRecordedOnlyAfterTheEarlierPromiseHasEnded() {
    begin(3, 3);
    n(3).nextOptions().setElectionTimeoutMs(T / 2);
    n(3).machine().crash();
    cluster.boot(n(3));

    cluster.run(T - 10);
    assertThat(n(3).disk().metadata()).containsEntry("promiseNanos", T * 1_000_000);
    cluster.run(T);
    assertThat(n(3).disk().metadata()).containsEntry("promiseNanos", T / 2 * 1_000_000);
  }
}
