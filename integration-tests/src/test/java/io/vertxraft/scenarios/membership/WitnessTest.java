package io.vertxraft.scenarios.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.WitnessStatus;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.impl.sim.SimDisk;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two data members and the witness n3, with the spare data member n4 and the spare witness n5. */
class WitnessTest {
  private static final long T = 300;
  private static final long PATIENCE_MS = 200 * T;
  private static final int LIMIT = 40_000;
  private static final long LOW_DISK_BYTES = 1024 * 1024;
  private static final int PADDING = 1_000;

  private final SimCluster cluster =
      new SimCluster(
          3,
          5,
          3,
          new RaftOptions()
              .setGroupId("sim")
              .setElectionTimeoutMs(T)
              .setHeartbeatIntervalMs(50)
              .setWitnessLogBytesMax(LIMIT)
              .setSnapshots(
                  new SnapshotOptions().setEntries(10).setRetainEntries(0).setRetainBytes(0)));
  private final SimNode witness = cluster.node("n3");
  private SimNode leader;
  private SimNode follower;
  private int writes;

  private void start(String... witnesses) {
    cluster.witnesses(Set.of(witnesses));
    cluster.nodes().stream().limit(3).forEach(cluster::boot);
    awaitLeader();
    follower = cluster.node(leader.nodeId().equals("n1") ? "n2" : "n1");
    cluster.run(3 * T);
  }

  private void start() {
    start("n3", "n5");
    write(25);
  }

  private void until(BooleanSupplier condition, String what) {
    assertThat(cluster.runUntil(condition, PATIENCE_MS)).as(what).isTrue();
  }

  private void awaitLeader() {
    until(
        () -> cluster.leader() != null && cluster.leader().runtime().core().isReady(),
        "a data member leads");
    leader = cluster.leader();
  }

  private <V> Future<V> answer(Future<V> call) {
    until(call::isComplete, "there is an answer");
    return call;
  }

  private Future<Buffer> add(SimNode node, int amount) {
    return answer(
        node.runtime()
            .apply(
                new SimCommand(Operation.PUT, 9, writes + 1, 0, writes + amount, 0, PADDING)
                    .encode()));
  }

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      assertThat(add(leader, 1).cause()).isNull();
      writes++;
    }
  }

  /** A write replies with the value that the previous one has stored. */
  private void assertNothingIsLost() {
    awaitLeader();
    Future<Buffer> before = add(leader, 1);
    assertThat(before.cause()).isNull();
    assertThat(before.result().getLong(before.result().length() - 8)).isEqualTo(writes++);
    cluster.finish();
  }

  private RaftStatus status(SimNode node) {
    return answer(node.runtime().status()).result();
  }

  private void assertRejected(Future<?> call, Reason reason, String text) {
    assertThat(answer(call).cause()).isInstanceOf(Rejected.class).hasMessageContaining(text);
    assertThat(((Rejected) call.cause()).reason()).isEqualTo(reason);
  }

  private Future<MembershipReport> change(MembershipChange change) {
    return answer(leader.runtime().changeMembership(change));
  }

  private void replace(SimNode lost) {
    cluster.boot(cluster.node("n4"));
    assertThat(change(new MembershipChange().replace(lost.nodeId(), cluster.member("n4"))).cause())
        .isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n3"})
  void theGroupSurvivesTheLossOfAnyMember(String lost) {
    start();
    cluster.node(lost).machine().crash();
    assertNothingIsLost();
  }

  @Test
  void afterARollbackOfAllVolumesTheAlarmNamesAWitnessThatIsTooFarAhead() {
    start();
    List<SimNode> data = List.of(leader, follower);
    List<SimDisk.Copy> copies = data.stream().map(node -> node.machine().disk().copy()).toList();
    write(100);
    cluster.run(20 * T);
    // The invariants assume one history.
    cluster.world().loop().onStep(owner -> {});
    cluster.nodes().stream().limit(3).forEach(node -> node.machine().crash());
    for (int i = 0; i < data.size(); i++) {
      data.get(i).machine().disk().restore(copies.get(i));
    }
    cluster.nodes().stream().limit(3).forEach(cluster::boot);
    cluster.run(50 * T);

    assertThat(answer(follower.runtime().status()).result().getAlarms())
        .anyMatch(alarm -> alarm.getText().endsWith("start n3 with an empty directory"));

    witness.machine().kill();
    witness.machine().disk().empty();
    cluster.boot(witness);
    awaitLeader();
    cluster.run(30 * T);

    assertThat(data).allMatch(node -> node.runtime().core().isRecovered());
    assertThat(add(follower, 1).cause()).isNull();
  }

  @Test
  void aWitnessCompactsOnlyWhatBothDataMembersHave() {
    start();
    cluster.run(T);
    write(15);
    cluster.run(T);
    assertThat(witness.disk().log().firstIndex()).isGreaterThan(10);
    follower.machine().crash();
    long held = follower.disk().lastIndex();
    write(25);
    cluster.run(T);

    WitnessStatus retained = status(witness).getWitness();
    assertThat(witness.disk().log().firstIndex()).isLessThanOrEqualTo(held + 1);
    assertThat(retained.getSafeIndex()).isEqualTo(held);
    assertThat(retained.getRetainedBytes()).isBetween(25L * PADDING, 28L * PADDING);
    assertThat(status(witness).getAlarms())
        .extracting(RaftAlarm::getCode)
        .contains(RaftAlarm.WITNESS_LOG);

    cluster.restart(follower);
    until(() -> witness.disk().log().firstIndex() > held, "the witness compacts again");
    assertThat(status(witness).getAlarms()).isEmpty();
  }

  @Test
  void aWitnessBringsTheLaggingMemberUpToDateAndHandsOver() {
    start();
    follower.machine().crash();
    write(25);
    leader.machine().crash();
    cluster.restart(follower);
    assertNothingIsLost();
    assertThat(leader).isSameAs(follower);
  }

  @Test
  void aFullWitnessStopsWritesUntilTheAbsentMemberIsReplaced() {
    start();
    follower.machine().crash();
    write(LIMIT / PADDING - 2);
    cluster.run(T);
    assertRejected(add(leader, 1), Reason.STORAGE_FULL, "the quorum needs the witness n3");

    replace(follower);
    cluster.run(3 * T);
    assertThat(status(witness).getWitness().getRetainedBytes()).isZero();
    leader.machine().crash();
    assertNothingIsLost();
  }

  @Test
  void aFullWitnessCatchesUpToElectALeaderThatCanReplaceTheLostOne() {
    start();
    follower.machine().crash();
    write(LIMIT / PADDING - 2);
    cluster.run(T);
    cluster.network().isolate("n3");
    cluster.restart(follower);
    cluster.run(20 * T);
    awaitLeader();
    write(3);
    SimNode lost = leader;
    lost.machine().crash();
    cluster.network().healAll();

    awaitLeader();
    replace(lost);
    assertNothingIsLost();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWitnessWithALowDiskRecoversWhenTheAbsentMemberReturnsOrIsReplaced(boolean returns) {
    start();
    witness.machine().disk().freeBytes(LOW_DISK_BYTES + 10 * PADDING);
    follower.machine().crash();
    while (status(witness).getStorageShortage() == null) {
      write(1);
    }
    cluster.run(T);

    if (returns) {
      cluster.restart(follower);
    } else {
      replace(follower);
    }
    until(() -> witness.disk().log().firstIndex() > writes, "the witness has compacted its log");
    witness.machine().disk().freeSpace();
    cluster.run(3 * T);
    leader.machine().crash();
    assertNothingIsLost();
  }

  @Test
  void aRestartDoesNotFillAWitnessWithEntriesThatBothDataMembersHave() {
    witness.nextOptions().setSnapshots(new SnapshotOptions());
    start("n3");
    write(LIMIT / PADDING / 2);
    cluster.run(T);
    write(LIMIT / PADDING / 2 + 5);
    cluster.run(T);
    leader.machine().crash();
    witness.machine().crash();
    cluster.restart(witness);

    awaitLeader();
    cluster.run(3 * T);
    assertThat(status(witness).getWitness().getRetainedBytes()).isLessThan(LIMIT / 8);
    assertNothingIsLost();
  }

  @Test
  void aDataMemberIsNotReadyWhileTheWitnessLeads() {
    start();
    follower.machine().crash();
    write(25);
    leader.machine().crash();
    follower.machine().disk().latency(TimeUnit.MILLISECONDS.toNanos(T / 3), 0);
    cluster.restart(follower);
    until(
        () -> follower.isRunning() && "n3".equals(follower.runtime().core().leaderId()),
        "the witness leads");

    assertRejected(
        add(follower, 1),
        Reason.NOT_LEADER,
        "the witness n3 leads until a data member has caught up");
    assertThat(answer(follower.runtime().whenReady()).succeeded()).isTrue();
    assertThat(follower.isLeader()).isTrue();
  }

  @Test
  void anEmptiedWitnessVotesAgainWithoutFetchingTheState() {
    start();
    witness.machine().crash();
    witness.machine().disk().empty();
    write(25);
    cluster.restart(witness);
    cluster.run(30 * T);
    assertThat(status(witness).getSnapshots().getReceivedBytes()).isZero();
    leader.machine().crash();
    assertNothingIsLost();
  }

  @Test
  void witnessesThatAreAQuorumByThemselvesPromoteARefilledDataMember() {
    cluster.nodes().forEach(node -> node.nextOptions().setSnapshots(new SnapshotOptions()));
    start();
    cluster.boot(cluster.node("n4"));
    cluster.boot(cluster.node("n5"));
    MembershipChange grow =
        new MembershipChange().add(cluster.member("n4")).add(cluster.member("n5"));
    assertThat(change(grow).cause()).isNull();
    List<SimNode> emptied = List.of(follower, cluster.node("n4"));
    for (SimNode node : emptied) {
      node.machine().crash();
      node.machine().disk().empty();
      cluster.restart(node);
      until(
          () -> leader.runtime().core().configuration().learners().contains(node.nodeId()),
          "it is demoted");
      node.machine().crash();
    }
    cluster.run(T);

    leader.machine().crash();
    emptied.forEach(cluster::restart);

    assertNothingIsLost();
  }

  @Test
  void aWitnessReplacesADataMemberOfARunningGroupThroughAFollower() {
    start("n5");
    write(25);
    cluster.boot(cluster.node("n5"));
    SimNode leaves = cluster.node(leader == witness ? "n2" : "n3");
    assertThat(
            answer(
                    follower
                        .runtime()
                        .changeMembership(
                            new MembershipChange().replace(leaves.nodeId(), cluster.member("n5"))))
                .cause())
        .isNull();
    assertThat(status(leader).getMembers())
        .filteredOn(Member::isWitness)
        .containsExactly(cluster.member("n5"));
    leader.machine().crash();
    assertNothingIsLost();
  }

  @Test
  void aWitnessServesNoRequestsAndNamesTheLeader() {
    start();
    String text = "n3 is a witness, and has no state: use " + leader.nodeId();
    assertRejected(add(witness, 1), Reason.NOT_LEADER, text);
    assertRejected(
        witness.runtime().read(Consistency.LOCAL, Buffer.buffer()), Reason.NOT_LEADER, text);
    assertRejected(witness.runtime().backup(), Reason.NOT_LEADER, text);
    assertThat(answer(leader.runtime().transferLeadership("n3")).cause())
        .hasMessageContaining("n3 is a witness");
  }

  @Test
  void dataVotersMustRemainAQuorum() {
    start();
    cluster.boot(cluster.node("n5"));
    assertThat(change(new MembershipChange().remove(follower.nodeId())).cause())
        .hasMessageContaining("1 with data, but 2 are needed beside a witness");
    assertThat(change(new MembershipChange().add(cluster.member("n5"))).cause())
        .hasMessageContaining("2 with data, but 3 are needed");
    assertThat(change(new MembershipChange().add(new Member("n3", "sim", 3))).cause())
        .hasMessageContaining("n3 is already a witness");
  }

  @Test
  void aNodeIsNotAddedInTheOtherRole() {
    start();
    cluster.boot(cluster.node("n4"));
    cluster.boot(cluster.node("n5"));
    assertThat(change(new MembershipChange().add(new Member("n5", "sim", 5))).cause())
        .hasMessageContaining("n5 runs as a witness");
    cluster.run(3 * T);
    assertThat(
            change(new MembershipChange().replace("n3", cluster.member("n4").asWitness())).cause())
        .hasMessageContaining("n4 was added as a witness, but runs a state machine");
    assertNothingIsLost();
  }

  @Test
  void theRoleSurvivesEveryFormOfAMember() {
    Member member = Member.parse("w=[::1]:7101/witness");
    assertThat(member)
        .isEqualTo(new Member("w", "::1", 7101).asWitness())
        .isNotEqualTo(new Member("w", "::1", 7101));
    assertThat(new Member(member.toJson())).isEqualTo(member);
    assertThat(new Member(member.toJson().put("witness", "true"))).isEqualTo(member);
    assertThat(Member.parse(member.toString())).isEqualTo(member);
    assertThat(member.withPriority(5).isWitness()).isTrue();
    assertThat(new RaftOptions(JsonObject.of("members", "a=h:1,b=h:2,w=h:3/witness")).getMembers())
        .extracting(Member::isWitness)
        .containsExactly(false, false, true);
  }

  @Test
  void invalidInitialMembersAndHostsRefuseAWitness() {
    Member data = Member.parse("a=h:1");
    Member third = Member.parse("w=h:3/witness");
    RaftOptions options = new RaftOptions().setNodeId("a");
    assertThatThrownBy(options.setMembers(List.of(data, third))::validate)
        .hasMessageContaining("2 are needed beside a witness");
    assertThatThrownBy(
            options.setMembers(List.of(data, Member.parse("b=h:2").withPriority(0), third))
                ::validate)
        .hasMessageContaining("two data members that can lead");
    assertThatThrownBy(new RaftHostOptions().setNodeId("a").addNode(data).addNode(third)::validate)
        .hasMessageContaining("hosts support no witnesses");
  }
}
