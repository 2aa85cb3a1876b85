package io.vertxraft.scenarios.recovery;

import static io.vertxraft.ReplicaVerdict.AGREES;
import static io.vertxraft.ReplicaVerdict.DISPUTED;
import static io.vertxraft.ReplicaVerdict.DIVERGED;
import static io.vertxraft.ReplicaVerdict.UNVERIFIED;
import static io.vertxraft.scenarios.ApplicationGroup.IDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.DivergenceAction;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.ReplicaResult;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.scenarios.ApplicationGroup;
import io.vertxraft.testkit.impl.sim.MessageRule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas that differ are detected, isolated and repaired. */
class DivergenceTest {
  private final ApplicationGroup group = new ApplicationGroup();
  private final Map<String, Sum> sums = new TreeMap<>();

  /** Adds numbers. "now" adds the wall clock, and "quiet" replies with nothing of the state. */
  private final class Sum implements StateMachine {
    private final String id;
    private final boolean offersChecksum;
    private long total;
    private int version;
    private boolean checksumThrows;
    private long checksumNanos;
    private int checksums;

    Sum(String id, boolean offersChecksum) {
      this.id = id;
      this.offersChecksum = offersChecksum;
      sums.put(id, this);
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(
          batch.stream().map(c -> apply(c.payload().toString())).toList());
    }

    private Buffer apply(String command) {
      if (command.equals("quiet")) {
        return null;
      }
      total +=
          command.equals("now")
              ? group.world.machine(id).life().scheduler().wallMillis()
              : Long.parseLong(command);
      return Buffer.buffer(Long.toString(total));
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return Future.succeededFuture(Buffer.buffer(Long.toString(total)));
    }

    @Override
    public int applicationVersion() {
      return version;
    }

    @Override
    public Future<Long> stateChecksum() {
      if (checksumThrows) {
        throw new IllegalStateException("no checksum today");
      }
      checksums++;
      Long checksum = offersChecksum ? total : null;
      Promise<Long> computed = Promise.promise();
      group
          .world
          .machine(id)
          .life()
          .scheduler()
          .schedule(checksumNanos + 1, () -> computed.complete(checksum));
      return checksumNanos == 0 ? Future.succeededFuture(checksum) : computed.future();
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write(Buffer.buffer().appendLong(total));
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.read().map(state -> total = state.getLong(0)).mapEmpty();
    }
  }

  private void start(boolean offersChecksum) {
    group.startAll(id -> new Sum(id, offersChecksum));
    group.apply("n1", "5");
    group.run(500);
  }

  private void corrupt(String id) {
    sums.get(id).total += 1_000;
  }

  private List<ReplicaVerdict> check(String at) {
    List<ReplicaResult> results = group.await(group.node(at).checkReplicas());
    group.run(2_000);
    return results.stream().map(ReplicaResult::getVerdict).toList();
  }

  private List<String> alarmed() {
    return IDS.stream().filter(id -> group.alarm(id) != null).toList();
  }

  private void assertRejectsReads(String id) {
    for (Consistency level : List.of(Consistency.LINEARIZABLE, Consistency.LOCAL)) {
      assertThat(group.failure(group.node(id).read(level, Buffer.buffer())))
          .isInstanceOfSatisfying(
              Rejected.class, e -> assertThat(e.reason()).isEqualTo(Rejected.Reason.DIVERGED));
    }
  }

  // --- detection --------------------------------------------------------------------------------

  @Test
  void equalReplicasAgreeAndAnIdleGroupAppendsNothing() {
    start(true);
    group.run(25_000);
    long last = group.status("n1").getLastIndex();
    group.run(120_000);

    assertThat(group.status("n1").getLastIndex()).isEqualTo(last);
    assertThat(IDS).allMatch(id -> group.status(id).getReplicaVerdict() == AGREES);
    assertThat(check("n2")).containsExactly(AGREES, AGREES, AGREES);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void slowChecksumsTakeAtMostOnePercentOfTheTimeUnlessAnIntervalIsSet(boolean isDefault) {
    if (!isDefault) {
      group.options.setReplicaCheckIntervalMs(30_000);
    }
    start(true);
    sums.values().forEach(sum -> sum.checksumNanos = TimeUnit.SECONDS.toNanos(1));
    int before = sums.get("n1").checksums;

    for (int second = 0; second < 600; second += 10) {
      group.apply("n1", "1");
      group.run(10_000);
    }

    assertThat(sums.get("n1").checksums - before).isBetween(isDefault ? 2 : 19, isDefault ? 6 : 21);
  }

  @Test
  void theWallClockIsCaughtWithinAMinuteAndByDefaultOnlyRaisesTheAlarm() {
    start(false);
    group.world.machine("n2").clock().jumpWall(3_000);
    group.world.machine("n3").clock().jumpWall(7_000);

    group.apply("n1", "now");
    group.run(60_000);

    assertThat(IDS).allMatch(id -> group.alarm(id).contains("no majority agreed"));
    assertThat(group.states()).doesNotHaveDuplicates();
    // Equal replies do not show that the states are equal again.
    group.apply("n1", "quiet");
    assertThat(check("n1")).containsExactly(DISPUTED, DISPUTED, DISPUTED);
    assertThat(alarmed()).isEqualTo(IDS);
  }

  @Test
  void withoutAStateChecksumAMinorityKeepsServingByDefault() {
    start(false);
    corrupt("n1");
    group.apply("n1", "1");

    assertThat(check("n2")).containsExactly(DIVERGED, AGREES, AGREES);
    assertThat(alarmed()).containsExactly("n1");
    assertThat(group.leader()).isEqualTo("n1");
    assertThat(group.states()).containsExactly("1006", "6", "6");
  }

  @Test
  void aDivergedLeaderStepsDownAndRejectsReadsEvenAfterARestart() {
    start(true);
    corrupt("n1");
    group.apply("n1", "quiet");
    group.await(group.node("n1").snapshot());
    group.run(25_000);

    assertThat(alarmed()).containsExactly("n1");
    assertThat(group.leader()).isIn("n2", "n3");
    assertRejectsReads("n1");
    assertThat(group.apply("n1", "1")).isEqualTo("6");
    assertThat(group.failure(group.node(group.leader()).transferLeadership("n1")))
        .hasMessageContaining("diverged");

    group.start("n1", new Sum("n1", true));
    group.run(2_000);
    assertRejectsReads("n1");
    assertThat(group.alarm("n1")).contains("raftctl replicas repair");

    group.options.setDivergenceAction(DivergenceAction.ALARM);
    group.restart("n1", new Sum("n1", true));
    assertThat(group.await(group.read("n1"))).hasToString("1006");
  }

  @Test
  void anIsolatedMemberThatMustLeadGivesNoReplyOfItsState() {
    group.options.getMembers().replaceAll(m -> m.withPriority(m.getNodeId().equals("n1") ? 1 : 0));
    start(true);
    corrupt("n1");
    check("n1");

    assertThat(group.failure(group.node("n2").apply(Buffer.buffer("1"))))
        .hasMessageContaining("differs from the majority");
    assertThat(group.await(group.read("n2"))).hasToString("5");
  }

  @Test
  void aWrongSnapshotIsFoundAfterARestartInAnIdleGroup() {
    start(true);
    group.run(25_000);
    corrupt("n3");
    group.await(group.node("n3").snapshot());

    group.restart("n3", new Sum("n3", true));
    group.run(20_000);

    assertThat(alarmed()).containsExactly("n3");
  }

  @Test
  void aMemberThatHasSeenOnlyPartOfTheRepliesIsNotAccused() {
    start(false);
    group.await(group.node("n3").snapshot());
    group.restart("n3", new Sum("n3", false));
    group.apply("n1", "1");

    assertThat(check("n1")).containsExactly(AGREES, AGREES, UNVERIFIED);
    assertThat(check("n1")).containsOnly(AGREES);
  }

  @Test
  void anIsolationEndsWhenAReplayHasRebuiltTheState() {
    start(true);
    corrupt("n3");
    check("n1");
    assertRejectsReads("n3");

    group.restart("n3", new Sum("n3", true));
    group.run(20_000);

    assertThat(alarmed()).isEmpty();
    assertThat(group.states()).containsOnly("5");
  }

  @Test
  void aDisputeIsDecidedWhenTheThirdMemberReturns() {
    start(true);
    group.world.network().isolate("n3");
    corrupt("n2");

    assertThat(check("n1")).containsExactly(DISPUTED, DISPUTED, UNVERIFIED);
    assertThat(group.await(group.read("n2"))).hasToString("1005");

    group.world.network().healAll();
    group.run(25_000);
    assertThat(alarmed()).containsExactly("n2");
    assertRejectsReads("n2");
  }

  @Test
  void aDivergedMemberDoesNotDisputeTheOthers() {
    start(true);
    corrupt("n3");
    check("n1");
    corrupt("n2");

    assertThat(check("n1").subList(0, 2)).containsExactly(DISPUTED, DISPUTED);
    assertThat(group.await(group.read("n1"))).hasToString("5");
  }

  @Test
  void aLearnerIsJudgedButDoesNotJudge() {
    start(true);
    group.start("n4", new Sum("n4", true));
    MembershipChange add = new MembershipChange().addLearner(ApplicationGroup.member("n4"));
    group.await(group.node("n1").changeMembership(add));
    group.run(2_000);
    corrupt("n4");

    assertThat(check("n4")).containsExactly(AGREES, AGREES, AGREES, DIVERGED);
  }

  @Test
  void membersOfDifferentApplicationVersionsAreNotCompared() {
    start(true);
    Sum newer = new Sum("n3", true);
    newer.version = 1;
    group.restart("n3", newer);
    corrupt("n3");

    assertThat(check("n1")).containsExactly(AGREES, AGREES, UNVERIFIED);
  }

  @Test
  void aChecksumThatThrowsLeavesTheRepliesToBeCompared() {
    start(true);
    sums.get("n3").checksumThrows = true;

    assertThat(check("n1")).containsExactly(AGREES, AGREES, AGREES);
  }

  @Test
  void checksBetweenCommandsSeeTheSameStateHoweverMembersBatch() {
    start(true);
    group.world.network().isolate("n3");
    for (int i = 0; i < 4; i++) {
      group.node("n1").apply(Buffer.buffer("1"));
      group.node("n1").checkReplicas();
      group.node("n1").checkReplicas();
      group.run(1);
    }
    group.apply("n1", "1");
    group.world.network().healAll();
    group.run(5_000);

    assertThat(group.status("n3").getChecksums())
        .extracting(taken -> Long.parseLong(taken.getState(), 16))
        .containsExactly(6L, 6L, 7L, 7L, 8L, 8L, 9L, 9L);
    assertThat(alarmed()).isEmpty();
  }

  @Test
  void aStateChecksumThatTakesLongerThanTheIntervalIsCompared() {
    group.options.setReplicaCheckIntervalMs(2_000);
    start(true);
    sums.values().forEach(sum -> sum.checksumNanos = TimeUnit.SECONDS.toNanos(5));
    corrupt("n3");

    for (int i = 0; i < 15; i++) {
      group.apply("n1", "quiet");
      group.run(1_000);
    }

    assertThat(alarmed()).containsExactly("n3");
  }

  @Test
  void aFormerLeaderIsCheckedWhereItsUncommittedEntriesWere() {
    start(true);
    group.world.network().isolate("n1");
    for (int i = 0; i < 20; i++) {
      group.node("n1").apply(Buffer.buffer("1"));
    }
    group.run(5_000);
    group.start("n1", new Sum("n1", true));
    group.world.network().healAll();
    group.run(5_000);

    assertThat(check("n2")).containsOnly(AGREES);
  }

  @Test
  void aLeaderWithholdsTheRepliesOfCommandsFromBeforeItsIsolation() {
    start(true);
    corrupt("n1");
    group.node("n1").checkReplicas();

    group.run(50);
    MessageRule unacknowledged = group.world.network().drop(AppendEntriesReply.class);
    Future<Buffer> reply = group.node("n1").apply(Buffer.buffer("1"));
    group.until(() -> group.node("n1").core().eligibility().isIsolated());
    unacknowledged.stop();

    assertThat(group.failure(reply)).isInstanceOf(Unknown.class).hasMessageContaining("withheld");
  }

  // --- repair -----------------------------------------------------------------------------------

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRepairReplacesTheStateAndTheSnapshotsOfEvenTheLeader(boolean offersChecksum) {
    start(offersChecksum);
    corrupt("n1");
    group.apply("n1", "1");
    group.await(group.node("n1").snapshot());
    check("n1");

    assertThat(group.await(group.node("n1").repairReplica())).isIn("n2", "n3");

    assertThat(group.status("n1").getSnapshots().getKept()).hasSize(1);
    group.apply("n1", "1");
    assertThat(group.states()).containsOnly("7");
    group.restart("n1", new Sum("n1", offersChecksum));
    assertThat(group.states()).containsOnly("7");
    assertThat(check("n1")).containsOnly(AGREES);
    assertThat(alarmed()).isEmpty();
  }

  @Test
  void withoutAMajorityTheOperatorNamesTheSource() {
    start(false);
    corrupt("n2");
    corrupt("n3");
    corrupt("n3");
    group.apply("n1", "1");
    check("n1");

    assertThat(group.failure(group.node("n2").repairReplica()))
        .hasMessageContaining("no other member agrees with a majority");
    assertThat(group.failure(group.node("n2").repairReplica("n9")))
        .hasMessageContaining("'n9' is not another member");
    group.await(group.node("n2").repairReplica("n1"));
    group.await(group.node("n3").repairReplica("n1"));
    group.run(45_000);

    assertThat(group.states()).containsOnly("6");
    assertThat(alarmed()).isEmpty();
  }

  @Test
  void theMajorityCanBeRepairedFromAnIsolatedMember() {
    start(true);
    corrupt("n1");
    corrupt("n2");
    check("n1");
    assertRejectsReads("n3");

    group.await(group.node("n2").repairReplica("n3"));
    check("n1");
    check("n1");
    group.await(group.node("n1").repairReplica());

    assertThat(group.states()).containsOnly("5");
    assertThat(alarmed()).isEmpty();
  }

  @Test
  void anIsolatedMemberWithholdsItsSnapshots() {
    group.options.getSnapshots().setFromFollowers(true).setRetainEntries(0).setRetainBytes(0);
    start(true);
    group.await(group.node("n3").repairReplica("n2"));
    corrupt("n2");
    check("n1");
    group.crash("n3");
    group.run(3_000);
    for (int i = 0; i < 2; i++) {
      group.apply("n1", "1");
      group.run(500);
      List.of("n1", "n2").forEach(id -> group.await(group.node(id).snapshot()));
    }

    group.restart("n3", new Sum("n3", true));

    assertThat(group.status("n3").getSnapshots().getInstalled()).isEqualTo(1);
    assertThat(group.await(group.read("n3"))).hasToString("7");
  }

  @Test
  void aFailedRepairLeavesTheMemberApplyingAndIsolated() {
    start(true);
    corrupt("n3");
    check("n1");
    MessageRule lost = group.world.network().drop(SnapshotReply.class);

    Future<String> repair = group.node("n3").repairReplica();
    assertThat(group.failure(group.node("n3").repairReplica())).hasMessageContaining("in progress");
    group.run(120_000);
    assertThat(group.failure(repair)).hasMessageContaining("was not replaced");
    group.apply("n1", "1");
    group.run(500);
    assertThat(sums.get("n3").total).isEqualTo(1_006);
    assertRejectsReads("n3");

    lost.stop();
    group.await(group.node("n3").repairReplica());
    assertThat(group.states()).containsOnly("6");
  }

  @Test
  void aPowerCutAtAnyMomentOfARepairNeverExposesTheWrongState() {
    start(true);
    boolean repaired = false;
    for (long ms = 0; !repaired; ms += 7) {
      corrupt("n3");
      group.apply("n1", "quiet");
      group.run(500);
      group.await(group.node("n3").snapshot());
      check("n1");
      Future<String> repair = group.node("n3").repairReplica("n2");
      group.run(ms);
      repaired = repair.succeeded();

      group.restart("n3", new Sum("n3", true));

      Future<Buffer> read = group.read("n3");
      group.until(read::isComplete);
      assertThat(read.failed() || read.result().toString().equals("5")).as("at %d ms", ms).isTrue();
      assertThat(read.succeeded() || !repaired).isTrue();
      assertThat(ms).isLessThan(2_000);
    }
  }
}
