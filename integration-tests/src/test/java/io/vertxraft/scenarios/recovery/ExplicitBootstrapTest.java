package io.vertxraft.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.MessageRule;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Creating a group by a call, with nodes that never bootstrap by themselves. */
class ExplicitBootstrapTest {
  private static final long T = 300;
  private static final long PATIENCE_MS = 60 * T;

  private SimCluster cluster;

  private void create(long seed, int size, int initialMembers) {
    RaftOptions options =
        new RaftOptions().setGroupId("sim").setElectionTimeoutMs(T).setHeartbeatIntervalMs(50);
    cluster = new SimCluster(seed, size, initialMembers, options).withoutBootstrap();
  }

  private void start(int size) {
    create(1, size, size);
    cluster.bootAll();
    cluster.run(2 * T);
  }

  private SimNode n(int number) {
    return cluster.node("n" + number);
  }

  private Future<Boolean> bootstrap(int number) {
    return n(number).runtime().bootstrap();
  }

  private void until(BooleanSupplier condition, String what) {
    assertThat(cluster.runUntil(condition, PATIENCE_MS)).as(what).isTrue();
  }

  private <T> Future<T> outcome(Future<T> future) {
    until(future::isComplete, "the call ends");
    return future;
  }

  private void assertRejected(Future<?> call, Rejected.Reason reason, String... words) {
    assertThat(outcome(call).cause())
        .isInstanceOfSatisfying(
            Rejected.class, cause -> assertThat(cause.reason()).isEqualTo(reason))
        .hasMessageContainingAll(words);
  }

  private void replaceDisk(SimNode node) {
    node.machine().crash();
    node.machine().disk().empty();
    cluster.boot(node);
  }

  private void assertStaysEmpty(SimNode... nodes) {
    cluster.run(40 * T);
    assertThat(nodes).allSatisfy(node -> assertThat(node.lastIndex()).isZero());
  }

  private void assertWorks() {
    until(() -> cluster.leader() != null && cluster.hasConverged(), "all have the same log");
    SimCommand put = new SimCommand(Operation.PUT, 9, 1, 0, 7, 0, 0);
    assertThat(outcome(cluster.leader().runtime().apply(put.encode())).cause()).isNull();
    cluster.finish();
  }

  /** Starts a call whose permit reaches all nodes, and holds back the election. */
  private Future<Boolean> permitWithoutElection(MessageRule election) {
    Future<Boolean> call = bootstrap(1);
    until(() -> election.hits() > 0, "a member campaigns");
    cluster.run(20);
    return call;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  void theCallCreatesTheGroupAndBindsEveryDirectory(int size) {
    start(size);
    assertStaysEmpty(cluster.nodes().toArray(SimNode[]::new));

    assertThat(outcome(bootstrap(size)).result()).isTrue();

    MembershipEntry first = n(size).runtime().core().log().memberships().at(1);
    for (SimNode node : cluster.nodes()) {
      long incarnation = node.runtime().core().handshake().incarnation();
      assertThat(first.member(node.nodeId()).incarnation()).isEqualTo(incarnation);
    }
    assertWorks();
  }

  @Test
  void aRepeatedCallChangesNothingAndNeedsNoPeer() {
    start(3);
    outcome(bootstrap(1));
    until(cluster::hasConverged, "all have the same log");
    cluster.run(T);
    long term = n(1).term();

    assertThat(outcome(bootstrap(1)).result()).isFalse();
    assertThat(outcome(bootstrap(2)).result()).isFalse();
    assertThat(n(1).term()).isEqualTo(term);

    cluster.nodes().forEach(node -> node.machine().crash());
    cluster.boot(n(3));
    cluster.run(2 * T);
    assertThat(outcome(bootstrap(3)).result()).isFalse();
  }

  @Test
  void concurrentCallsCreateOneGroup() {
    start(3);

    List<Future<Boolean>> calls = List.of(bootstrap(1), bootstrap(1), bootstrap(2), bootstrap(3));

    assertThat(outcome(Future.join(calls)).cause()).isNull();
    assertWorks();
  }

  @Test
  void theCallNeedsEveryInitialMemberAndWaitsForALateOne() {
    start(3);
    n(3).machine().crash();
    assertRejected(bootstrap(1), Rejected.Reason.NODE_UNAVAILABLE, "n3 does not answer");
    assertStaysEmpty(n(1), n(2));

    Future<Boolean> call = bootstrap(1);
    cluster.run(20 * T);
    cluster.boot(n(3));

    assertThat(outcome(call).result()).isTrue();
    assertWorks();
  }

  @Test
  void anEmptiedMajorityCreatesNoSecondGroup() {
    start(3);
    outcome(bootstrap(1));
    until(cluster::hasConverged, "all have the same log");
    cluster.network().isolate("n3");
    cluster.network().isolate("n2");
    replaceDisk(n(1));
    replaceDisk(n(2));
    cluster.network().heal("n1", "n2");
    cluster.run(2 * T);

    assertRejected(bootstrap(1), Rejected.Reason.NODE_UNAVAILABLE, "n3 does not answer");
    cluster.network().healAll();
    assertRejected(bootstrap(1), Rejected.Reason.NODE_UNAVAILABLE, "learned that its group exists");
    assertStaysEmpty(n(1), n(2));
  }

  @Test
  void aCallOnAnEmptiedMemberFindsTheGroup() {
    start(3);
    outcome(bootstrap(1));
    until(cluster::hasConverged, "all have the same log");
    cluster.network().isolate("n2");
    replaceDisk(n(2));
    cluster.run(2 * T);

    Future<Boolean> call = bootstrap(2);
    cluster.network().healAll();

    assertThat(outcome(call).result()).isFalse();
    assertWorks();
  }

  @Test
  void aRestartWithdrawsThePermitAndAnotherCallRenewsIt() {
    start(3);
    MessageRule election = cluster.network().drop(PreVoteRequest.class);
    Future<Boolean> call = permitWithoutElection(election);

    outcome(n(1).runtime().close());
    assertThat(call.cause()).isInstanceOf(Unknown.class).hasMessageContaining("repeat the call");
    cluster.nodes().forEach(node -> node.machine().crash());
    cluster.nodes().forEach(cluster::boot);
    election.stop();
    assertStaysEmpty(n(1), n(2), n(3));

    assertThat(outcome(bootstrap(2)).result()).isTrue();
    assertWorks();
  }

  @Test
  void aCallOutlastsTheRestartOfOneMemberAndTheNewDiskOfAnother() {
    start(3);
    MessageRule election = cluster.network().drop(PreVoteRequest.class);
    Future<Boolean> call = permitWithoutElection(election);

    n(2).machine().crash();
    cluster.boot(n(2));
    replaceDisk(n(3));
    election.stop();

    assertThat(outcome(call).result()).isTrue();
    assertWorks();
  }

  /** Leaves n3 empty and with a permit, beside a group of n1 and n2, which is then down. */
  private void commitWithoutThird(MessageRule election) {
    cluster.network().isolate("n3");
    election.release();
    until(() -> n(1).commitIndex() > 0 || n(2).commitIndex() > 0, "n1 and n2 commit");
    n(1).machine().crash();
  }

  @ParameterizedTest
  @ValueSource(strings = {"NEVER", "AUTO"})
  void aLeftoverPermitCreatesNoGroupWithAReplacedDisk(String mode) {
    start(3);
    MessageRule election = cluster.network().hold(PreVoteReply.class);
    permitWithoutElection(election);
    commitWithoutThird(election);

    n(2).nextOptions().setBootstrap(Bootstrap.valueOf(mode));
    replaceDisk(n(2));
    cluster.network().healAll();

    assertStaysEmpty(n(2), n(3));
    cluster.boot(n(1));
    assertWorks();
  }

  @Test
  void answersFromBeforeAndAfterTheLossOfADiskDoNotAddUp() {
    start(3);
    MessageRule election = cluster.network().hold(PreVoteReply.class).to("n1");
    cluster.network().drop(PreVoteRequest.class).from("n2");
    cluster.network().drop(PreVoteRequest.class).from("n3");
    permitWithoutElection(election);
    MessageRule poll = cluster.network().hold(ForwardRequest.class).from("n3").to("n2");
    Future<Boolean> second = bootstrap(3);
    cluster.run(10);

    commitWithoutThird(election);
    replaceDisk(n(2));
    until(n(2)::isRunning, "n2 runs");
    cluster.network().healAll();
    poll.release();
    cluster.network().stopRules();

    assertRejected(second, Rejected.Reason.NODE_UNAVAILABLE, "n1 does not answer");
    assertStaysEmpty(n(2), n(3));
  }

  @Test
  void theListsOfInitialMembersMustBeEqualAndIncludeTheCaller() {
    create(1, 4, 3);
    n(3).nextOptions().addMember(new Member("n5", "sim", 5));
    cluster.bootAll();
    cluster.run(2 * T);

    assertRejected(bootstrap(1), Rejected.Reason.MEMBERSHIP_REFUSED, "[n1, n2, n3, n5] on n3");
    assertRejected(bootstrap(4), Rejected.Reason.MEMBERSHIP_REFUSED, "not one of the initial");
  }

  @Test
  void randomCallsCrashesPartitionsAndOneLostDiskNeverYieldTwoGroups() {
    for (int seed = 1; seed <= Integer.getInteger("bootstrap.seeds", 100); seed++) {
      int size = seed % 4 == 0 ? 5 : 3;
      create(seed, size, size);
      cluster.bootAll();
      cluster.run(T);
      Random random = new Random(seed);
      int lossAt = random.nextInt(20);
      Set<Long> groups = new HashSet<>();
      for (int step = 0; step < 40; step++) {
        SimNode node = n(1 + random.nextInt(size));
        if (step == lossAt) {
          replaceDisk(node);
        } else {
          disturb(node, n(1 + random.nextInt(size)), random);
        }
        cluster.run(random.nextInt(80));
        cluster.nodes().stream()
            .filter(each -> each.isRunning() && each.commitIndex() > 0)
            .forEach(each -> groups.add(each.runtime().core().groupId()));
      }
      cluster.network().healAll();
      cluster.run(4 * T);

      assertThat(groups).as("seed %d", seed).hasSizeLessThan(2);
      assertThat(outcome(bootstrap(1)).cause()).as("seed %d", seed).isNull();
      assertWorks();
    }
  }

  private void disturb(SimNode node, SimNode other, Random random) {
    int choice = random.nextInt(10);
    if (choice == 0) {
      node.machine().crash();
      cluster.boot(node);
    } else if (choice == 1 && !node.equals(other)) {
      cluster.network().cut(node.nodeId(), other.nodeId());
    } else if (choice == 2) {
      cluster.network().clogNode(node.nodeId(), random.nextInt(200) * 1_000_000L);
    } else if (choice < 6) {
      cluster.network().healAll();
    } else if (node.isRunning()) {
      Future<Boolean> unused = node.runtime().bootstrap();
    }
  }

  @Test
  void nodesThatDisagreeAboutAWitnessCreateNoGroup() {
    create(1, 3, 3);
    RaftOptions other = n(2).nextOptions();
    other.setMembers(
        other.getMembers().stream()
            .map(member -> member.getNodeId().equals("n3") ? member.asWitness() : member)
            .toList());
    cluster.bootAll();
    cluster.run(2 * T);

    assertRejected(bootstrap(1), Rejected.Reason.MEMBERSHIP_REFUSED, "[n1, n2, n3/witness] on n2");
    assertStaysEmpty(n(1), n(2), n(3));
  }

  private RaftStatus status(int number) {
    return outcome(n(number).runtime().status()).result();
  }
}
