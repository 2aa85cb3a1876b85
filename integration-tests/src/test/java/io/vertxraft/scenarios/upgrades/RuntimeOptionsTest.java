package io.vertxraft.scenarios.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.Member;
import io.vertxraft.RaftException;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.scenarios.ApplicationGroup;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Options that change while members run, and elections on request. */
class RuntimeOptionsTest {
  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final ApplicationGroup group = new ApplicationGroup();
  private int saves;

  private StateMachine stateMachine(String id) {
    return new DelegatingStateMachine(StateMachine.of(command -> null)) {
      @Override
      public Future<Void> saveSnapshot(SnapshotWriter writer) {
        saves++;
        return writer.write(Buffer.buffer(id));
      }
    };
  }

  private void setTimeout(String timeout, List<String> ids) {
    ids.forEach(
        id -> group.await(group.node(id).reconfigure(JsonObject.of("electionTimeoutMs", timeout))));
    group.run(1_000);
  }

  private long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(group.world.loop().nowNanos());
  }

  private boolean hasSuccessor() {
    return group.node("n2").core().isLeader() || group.node("n3").core().isLeader();
  }

  private long failoverMs() {
    long begun = nowMs();
    group.world.machine("n1").freeze(MINUTE_NANOS);
    group.until(this::hasSuccessor);
    return nowMs() - begun;
  }

  @Test
  void aLongerTimeoutToleratesALongerPause() {
    group.startAll(this::stateMachine);
    setTimeout("5s", ApplicationGroup.IDS);
    assertThat(group.node("n2").options().getElectionTimeoutMs()).isEqualTo(5_000);
    assertThat(failoverMs()).isGreaterThan(4_800);
  }

  @Test
  void aShorterTimeoutFailsOverSooner() {
    group.options.setElectionTimeoutMs(4_000);
    group.startAll(this::stateMachine);
    group.run(5_000);
    setTimeout("400ms", ApplicationGroup.IDS);
    assertThat(failoverMs()).isLessThan(1_500);
  }

  @Test
  void noLeaderIsElectedDuringALeaseWhenFollowersShortenTheirTimeout() {
    group.options.setElectionTimeoutMs(4_000);
    group.startAll(this::stateMachine);
    group.node("n1").leaderLease();
    group.run(10_000);
    setTimeout("400ms", List.of("n2", "n3"));
    long leaseMs = group.node("n1").leaderLease().getRemainingMicros() / 1_000;
    assertThat(leaseMs).isGreaterThan(3_000);
    assertThat(failoverMs()).isGreaterThan(leaseMs);
  }

  @Test
  void aLongerTimeoutDoesNotLengthenALeaseBeyondThePromiseOnDisk() {
    group.startAll(this::stateMachine);
    group.node("n1").leaderLease();
    setTimeout("20s", ApplicationGroup.IDS);
    group.run(5_000);
    group.node("n1").leaderLease();
    group.run(5_000);
    assertThat(group.node("n1").leaderLease().getRemainingMicros() / 1_000).isBetween(500L, 1_000L);
  }

  @Test
  void snapshotTriggersTakeEffectAtOnce() {
    group.startAll(this::stateMachine);
    for (int i = 0; i < 10; i++) {
      group.apply("n1", "x");
    }
    group.run(1_000);
    assertThat(saves).isZero();
    group.await(
        group
            .node("n1")
            .reconfigure(JsonObject.of("snapshots.interval", "2s", "snapshots.entriesMin", 1)));
    group.run(2_500);
    assertThat(saves).isOne();
  }

  @Test
  void anInvalidChangeChangesNothing() {
    group.startAll(this::stateMachine);
    JsonObject before = group.node("n1").options().toJson();
    assertRefused(
        JsonObject.of("snapshots.entries", 5_000, "electionTimeoutMs", 50), "heartbeatIntervalMs");
    assertRefused(
        JsonObject.of("electionTimeoutMs", 2_000, "nodeId", "n9"), "nodeId cannot change");
    assertRefused(
        JsonObject.of("snapshots.entries", 5_000, "snapshots.kept", 3), "snapshots.kept cannot");
    assertRefused(JsonObject.of("electionTimeoutMs", "soon"), "electionTimeoutMs");
    assertThat(group.node("n1").options().toJson()).isEqualTo(before);
  }

  private void assertRefused(JsonObject changes, String message) {
    assertThat(group.failure(group.node("n1").reconfigure(changes)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void anElectionOnTheLeaderTransfersTheLeadership() {
    group.startAll(this::stateMachine);
    group.await(group.node("n1").triggerElection());
    assertThat(hasSuccessor()).isTrue();
  }

  @Test
  void aMemberWithoutALeaderCampaignsWithoutWaitingForHigherPriorities() {
    group.options.setElectionTimeoutMs(4_000);
    group.options.setMembers(List.of(priority("n1", 3), priority("n2", 1), priority("n3", 2)));
    group.startAll(this::stateMachine);
    group.run(5_000);
    group.world.machine("n1").freeze(MINUTE_NANOS);
    group.until(() -> group.node("n2").core().leaderId() == null);
    long begun = nowMs();
    group.await(group.node("n2").triggerElection());
    assertThat(group.node("n2").core().isLeader()).isTrue();
    assertThat(nowMs() - begun).isLessThan(500);
  }

  private static Member priority(String id, int priority) {
    return ApplicationGroup.member(id).withPriority(priority);
  }

  @Test
  void anElectionWithoutAQuorumFailsWithTheRemedy() {
    group.startAll(this::stateMachine);
    group.crash("n1");
    group.crash("n3");
    group.run(3_000);
    assertThat(group.failure(group.node("n2").triggerElection()))
        .isInstanceOf(RaftException.Rejected.class)
        .hasMessageContaining("quorum");
  }
}
