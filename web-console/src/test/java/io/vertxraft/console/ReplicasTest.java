package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.console.impl.explain.GroupSummary;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** How the console shows and repairs a member that has diverged. */
class ReplicasTest {
  private static RaftStatus diverged(String id, String leaderId) {
    RaftStatus status = Reports.follower(id, leaderId, 7);
    status.setAlarms(
        List.of(new RaftAlarm().setCode(RaftAlarm.STATE_DIVERGED).setText("it differs")));
    return status.setReplicaVerdict(ReplicaVerdict.DIVERGED).setIsolated(true);
  }

  private static Views with(RaftStatus n3) {
    return Views.of(Reports.follower("n1", "n2", 7), Reports.leader("n2", 7), n3);
  }

  @Test
  void divergenceIsCritical() {
    Explanation explanation = with(diverged("n3", "n2")).explain();

    assertThat(explanation.headline()).startsWith("Degraded: n3 reports: it differs");
    assertThat(explanation.sentences().get(0).severity()).isEqualTo(Sentence.Severity.CRITICAL);
    assertThat(GroupSummary.of(with(diverged("n3", "n2")).view()).health())
        .isEqualTo(ClusterHealth.DEGRADED);
  }

  @Test
  void aRepairIsReported() {
    assertThat(with(Reports.follower("n3", "n2", 7).setIsolated(true)).explain().headline())
        .startsWith("Degraded: n3 is being repaired");
  }

  @Test
  void anIsolatedMemberCountsForTheQuorum() {
    WhatIf whatIf = WhatIf.without(with(diverged("n3", "n2")).view(), List.of("n1"));

    assertThat(whatIf.faultToleranceNow()).isZero();
    assertThat(whatIf.text()).endsWith("counted for the quorum but not serving: n3.");
  }

  @Test
  void skippingIsNotAdvisedForACommandThatOthersHaveApplied() {
    RaftStatus stopped =
        Reports.follower("n3", "n2", 7)
            .setState(NodeState.FAILED)
            .setAppliedIndex(16)
            .setStuckIndex(17)
            .setStuckTerm(3);

    assertThat(with(stopped).explain().headline())
        .contains("which n1 and n2 applied", "restart n3 with an application version")
        .doesNotContain("raftctl log skip");
  }

  @Nested
  class Actions {
    private final ConsoleServer server =
        new ConsoleServer(
            builder ->
                builder
                    .options(ConsoleServer.quick())
                    .enableActions((request, action) -> Future.succeededFuture("ana")));

    @AfterEach
    void close() {
      server.close();
    }

    private void n1LeadsAndN3HasDiverged() {
      server.says(
          Reports.leader("n1", 7).setReplicaVerdict(ReplicaVerdict.AGREES),
          Reports.follower("n2", "n1", 7),
          diverged("n3", "n1"));
      Await.until(
          () -> server.get("/raft/api/v1/health").json().getString("headline").contains("differs"));
    }

    private JsonObject act(String action, JsonObject parameters) {
      return server.send(server.action(action), parameters.encode()).json();
    }

    @Test
    void aHealthyMemberIsRepairedOnlyIfItIsNamed() {
      n1LeadsAndN3HasDiverged();

      assertThat(act("repair-replica", JsonObject.of("from", "n3")).getString("error"))
          .contains("this is the console of n1", "use the console of n3", "--member n1");
      assertThat(act("repair-replica", JsonObject.of("member", "n3")).getString("error"))
          .endsWith("use the console of n3");
      assertThat(
              act("repair-replica", JsonObject.of("member", "n1", "from", "n1")).getString("error"))
          .contains("from itself");
      server.node.repair = Future::succeededFuture;
      assertThat(
              act("repair-replica", JsonObject.of("member", "n1", "from", "n3")).getString("text"))
          .isEqualTo("the state of n1 was replaced with a snapshot of n3");

      server.node.isSilent("n3", "it has stopped");
      JsonObject fromN3 = JsonObject.of("member", "n1", "from", "n3");
      Await.until(
          () -> act("repair-replica?dryRun=true", fromN3).getString("text").contains("not answer"));
    }

    @Test
    void theLeadershipIsNotTransferredToAnIsolatedMember() {
      n1LeadsAndN3HasDiverged();

      assertThat(act("transfer", JsonObject.of("target", "n3")).getString("error"))
          .startsWith("n3 is isolated");
    }

    @Test
    void aLongRunIsPolledForItsOutcome() {
      n1LeadsAndN3HasDiverged();
      Promise<String> repair = Promise.promise();
      server.node.repair = source -> repair.future();

      ConsoleServer.Answer accepted =
          server.send(
              server.action("repair-replica").putHeader("Prefer", "respond-async, wait=0"),
              "{\"member\":\"n1\"}");

      assertThat(accepted.status()).isEqualTo(202);
      String run = "/raft/api/v1/runs/" + accepted.json().getString("runId");
      assertThat(server.get(run).json().getString("outcome")).isEqualTo("RUNNING");
      assertThat(act("repair-replica", JsonObject.of("member", "n1")).getString("error"))
          .contains("is already running");
      repair.fail(
          new RaftException.Rejected(
              RaftException.Rejected.Reason.REPAIR_FAILED, "no source", null));
      Await.until(() -> server.get(run).status() == 409);
      assertThat(server.get(run).json().getString("error")).isEqualTo("no source");
      assertThat(server.get(run + "0").status()).isEqualTo(404);
    }
  }
}
