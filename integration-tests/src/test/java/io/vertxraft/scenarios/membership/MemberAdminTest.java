package io.vertxraft.scenarios.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.MemberAdmin;
import io.vertxraft.RaftException;
import io.vertxraft.StateMachine;
import io.vertxraft.scenarios.ApplicationGroup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One member administers another. */
class MemberAdminTest {
  private final ApplicationGroup group = new ApplicationGroup();

  @BeforeEach
  void start() {
    group.startAll(id -> StateMachine.of(command -> null));
    group.run(500);
  }

  @Test
  void aFollowerTransfersTheLeadership() {
    group.await(group.node("n2").admin("n1").transferLeadership("n3"));

    assertThat(group.node("n3").core().isLeader()).isTrue();
    assertThat(group.failure(group.node("n2").admin("n1").transferLeadership()))
        .isInstanceOf(RaftException.Rejected.class);
  }

  @Test
  void anElectionOnAFollowerMakesItTheLeader() {
    group.await(group.node("n3").admin("n2").triggerElection());

    assertThat(group.node("n2").core().isLeader()).isTrue();
  }

  @Test
  void settingsChangeOnTheNamedMemberOnly() {
    MemberAdmin n3 = group.node("n2").admin("n3");

    group.await(n3.reconfigure(JsonObject.of("electionTimeoutMs", 3_000)));

    assertThat(group.await(n3.settings()).getLong("electionTimeoutMs")).isEqualTo(3_000);
    assertThat(group.await(group.node("n2").admin("n2").settings()).getLong("electionTimeoutMs"))
        .isEqualTo(1_000);
    assertThat(group.failure(n3.reconfigure(JsonObject.of("nodeId", "x"))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("n3: nodeId cannot change");
  }

  @Test
  void aSilentMemberLeavesTheOutcomeUnknownAndAForeignNodeIsRefused() {
    group.crash("n3");

    assertThat(group.failure(group.node("n1").admin("n3").triggerElection()))
        .isInstanceOf(RaftException.Unknown.class);
    assertThat(group.failure(group.node("n1").admin("n9").settings()))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
