package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotResult;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("doing something from the console")
@Tag("integration")
class ConsoleActionsTest {
  private final Unplug unplug = new Unplug();

  /** Who asks, or null to say no. */
  private volatile String who = "ana";

  private final ConsoleServer server =
      ConsoleServer.healthy(
          builder ->
              builder
                  .options(ConsoleServer.quick())
                  .enableActions(
                      (request, action) ->
                          who == null
                              ? Future.failedFuture("you are not an operator")
                              : Future.succeededFuture(who))
                  .action(unplug));

  @AfterEach
  void close() {
    server.close();
  }

  /** n1, which serves the console, leads. */
  private void n1Leads() {
    server.says(
        Reports.leader("n1", 7), Reports.follower("n2", "n1", 7), Reports.follower("n3", "n1", 7));
    Await.until(() -> "n1".equals(server.get("/raft/api/v1/state").json().getString("leaderId")));
  }

  private ConsoleServer.Answer act(String nameAndQuery, JsonObject parameters) {
    return server.send(server.action(nameAndQuery), parameters.encode());
  }

  private JsonArray audit() {
    return server.get("/raft/api/v1/audit").json().getJsonArray("entries");
  }

  @Test
  void withoutConsentNoneOfTheAddressesExists() {
    try (ConsoleServer readOnly = ConsoleServer.healthy()) {
      assertThat(readOnly.send(readOnly.action("transfer"), "{}").status()).isEqualTo(404);
      assertThat(readOnly.get("/raft/api/v1/audit").status()).isEqualTo(404);
      JsonObject capabilities = readOnly.get("/raft/api/v1/capabilities").json();
      assertThat(capabilities.getBoolean("readOnly")).isTrue();
      assertThat(capabilities.getJsonArray("endpoints")).doesNotContain("actions", "audit");
    }
  }

  @Test
  void capabilitiesListTheActionsAndTheirParameters() {
    JsonObject capabilities = server.get("/raft/api/v1/capabilities").json();
    assertThat(capabilities.getBoolean("readOnly")).isFalse();
    assertThat(capabilities.getJsonArray("endpoints")).contains("actions", "audit");
    assertThat(capabilities.getJsonArray("actions"))
        .extracting(
            a -> ((JsonObject) a).getString("name") + " " + ((JsonObject) a).getString("kind"))
        .containsExactly(
            "transfer raft",
            "step-down raft",
            "snapshot raft",
            "skip-entry raft",
            "members raft",
            "cancel-members raft",
            "check-replicas raft",
            "repair-replica raft",
            "read-only raft",
            "election raft",
            "settings raft",
            "finalize-upgrade raft",
            "bootstrap raft",
            "unplug demo");
    JsonObject target =
        capabilities
            .getJsonArray("actions")
            .getJsonObject(0)
            .getJsonArray("parameters")
            .getJsonObject(0);
    assertThat(target.getString("name")).isEqualTo("target");
    assertThat(target.getString("type")).isEqualTo("member");
    assertThat(target.getBoolean("required")).isTrue();
  }

  private static RaftStatus stuck(RaftStatus status) {
    return status
        .setState(NodeState.FAILED)
        .setFailure("the state machine has failed at 17")
        .setAppliedIndex(16)
        .setStuckIndex(17)
        .setStuckTerm(3)
        .setStuckBytes(120);
  }

  @Test
  void aCommandThatNoStateMachineCanApplyIsSkippedByAllMembersAndAudited() {
    List<String> skipped = new CopyOnWriteArrayList<>();
    server.node.skip =
        (index, term) -> {
          skipped.add(index + " of " + term);
          return Future.succeededFuture();
        };
    server.says(
        stuck(Reports.follower("n1", "n2", 7)),
        stuck(Reports.leader("n2", 7)),
        stuck(Reports.follower("n3", "n2", 7)));
    Await.until(
        () ->
            server
                .get("/raft/api/v1/health")
                .json()
                .getString("headline")
                .contains(
                    "n1, n2 and n3 cannot apply the command at log index 17 (term 3, 120 B):"
                        + " inspect it with 'raftctl log --from 17 -n 1'"));

    String place = "{\"index\":17,\"term\":3}";
    JsonObject dry = server.send(server.action("skip-entry?dryRun=true"), place).json();
    assertThat(dry.getJsonObject("effect").getString("refusal")).isNull();
    assertThat(dry.getJsonObject("effect").getString("text"))
        .startsWith("no member applies the command at log index 17");
    assertThat(skipped).isEmpty();
    JsonObject wrong = server.send(server.action("skip-entry"), "{\"index\":18,\"term\":3}").json();
    assertThat(wrong.getString("error"))
        .isEqualTo("n1 failed at log index 17 of term 3, and no member at 18 of term 3");

    JsonObject done = server.send(server.action("skip-entry"), place).json();

    assertThat(done.getString("outcome")).isEqualTo("DONE");
    assertThat(done.getString("text")).endsWith("restart n1, n2 and n3, one at a time");
    assertThat(skipped).containsExactly("17 of 3");
    JsonArray audited = server.get("/raft/api/v1/audit").json().getJsonArray("entries");
    assertThat(audited.getJsonObject(audited.size() - 1).getString("action"))
        .isEqualTo("skip-entry");
  }

  @Test
  void aCommandThatAMemberHasAppliedIsNotSkipped() {
    server.says(stuck(Reports.follower("n1", "n2", 7)));
    Await.until(
        () -> server.get("/raft/api/v1/health").json().getString("headline").contains("index 17"));

    JsonObject refused =
        server.send(server.action("skip-entry"), "{\"index\":17,\"term\":3}").json();

    assertThat(refused.getString("outcome")).isEqualTo("REFUSED");
    assertThat(refused.getString("error")).startsWith("n2 has applied it");
  }

  @Test
  void aDryRunReportsTheEffectAndDoesNothing() {
    n1Leads();
    ConsoleServer.Answer answer = act("transfer?dryRun=true", new JsonObject().put("target", "n3"));
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.json().getString("outcome")).isEqualTo("DRY_RUN");
    JsonObject effect = answer.json().getJsonObject("effect");
    assertThat(effect.remove("version")).isInstanceOf(String.class);
    assertThat(effect)
        .isEqualTo(
            new JsonObject()
                .put(
                    "text",
                    "n3 takes over from n1; quorum stays 2 of 3; fault tolerance 1 → 1; about one"
                        + " election timeout without writes")
                .put("majorityBefore", 2)
                .put("majorityAfter", 2)
                .put("membersBefore", 3)
                .put("membersAfter", 3)
                .put("toleratesBefore", 1)
                .put("toleratesAfter", 1)
                .putNull("refusal"));
    assertThat(server.node.transfers).hasValue(0);
    assertThat(audit()).isEmpty();
  }

  private String previewed(String action, JsonObject parameters) {
    JsonObject effect = act(action + "?dryRun=true", parameters).json().getJsonObject("effect");
    return action + "?previewed=" + effect.getString("version");
  }

  @Test
  void aConfirmationAppliesOnlyToThePreviewedEffect() {
    JsonObject toN3 = new JsonObject().put("target", "n3");
    String fromN2 = previewed("transfer", toN3);
    n1Leads();

    ConsoleServer.Answer outdated = act(fromN2, toN3);

    assertThat(outdated.status()).isEqualTo(409);
    assertThat(outdated.json().getBoolean("outdated")).isTrue();
    assertThat(outdated.json().getJsonObject("effect").getString("text")).contains("from n1");
    assertThat(server.node.transfers).hasValue(0);
    assertThat(act(previewed("transfer", toN3), toN3).status()).isEqualTo(200);
  }

  @Test
  void theConfirmationOfAnApplicationsActionCoversTheQuorumButNotItsText() {
    n1Leads();
    JsonObject n2 = new JsonObject().put("member", "n2");
    String confirmed = previewed("unplug", n2);
    unplug.costs = "17 requests are cut off";
    assertThat(act(confirmed, n2).status()).isEqualTo(200);

    server.node.says(leaderHearingNot("n2"));

    Await.until(() -> act(confirmed, n2).json().containsKey("outdated"));
  }

  @Test
  void aTransferIsDoneAndAudited() {
    n1Leads();
    ConsoleServer.Answer answer = act("transfer", new JsonObject().put("target", "n3"));
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.json().getString("outcome")).isEqualTo("DONE");
    assertThat(answer.json().getString("text")).isEqualTo("n3 leads, in term 7 or later");
    assertThat(answer.json().getLong("auditSequence")).isEqualTo(1);
    assertThat(server.node.transfers).hasValue(1);
    JsonObject entry = audit().getJsonObject(0);
    assertThat(entry.getString("who")).isEqualTo("ana");
    assertThat(entry.getString("action")).isEqualTo("transfer");
    assertThat(entry.getJsonObject("parameters")).isEqualTo(new JsonObject().put("target", "n3"));
    assertThat(entry.getString("outcome")).isEqualTo("DONE");
    assertThat(entry.getLong("timeMs")).isPositive();
    assertThat(server.get("/raft/api/v1/state").json().getLong("auditNewest")).isEqualTo(1);
    assertThat(server.get("/raft/api/v1/audit?since=1").json().getJsonArray("entries")).isEmpty();
  }

  @Test
  void aFollowersConsoleForwardsATransferToTheLeader() {
    for (String action : List.of("transfer", "step-down")) {
      JsonObject parameters =
          action.equals("transfer") ? new JsonObject().put("target", "n3") : new JsonObject();
      ConsoleServer.Answer answer = act(action, parameters);
      assertThat(answer.json().getString("outcome")).isEqualTo("DONE");
    }
    assertThat(server.node.forwarded)
        .containsExactly("n2 transferLeadership [n3]", "n2 transferLeadership null");
    assertThat(server.node.transfers).hasValue(0);
    assertThat(audit()).hasSize(2);
  }

  @Test
  void aMemberThatIsNotInSyncDoesNotTakeOver() {
    n1Leads();
    RaftStatus leader = leaderHearingNot("n3");
    leader.getFollowers().get(0).setDamaged(true).setTransferObstacle("n2 has a corrupt log");
    server.node.says(leader);
    Await.until(
        () -> "NO_LEADER".equals(server.get("/raft/api/v1/state").json().getString("health")));
    ConsoleServer.Answer answer = act("transfer", new JsonObject().put("target", "n3"));
    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.json().getString("error"))
        .isEqualTo("n3 is not in sync (stalled), so it could not take over in time");
    ConsoleServer.Answer stepDown = act("step-down", new JsonObject());
    assertThat(stepDown.json().getString("error"))
        .contains("n2 has a corrupt log", "; n3 is not in sync");
    ConsoleServer.Answer damaged = act("transfer", new JsonObject().put("target", "n2"));
    assertThat(damaged.json().getString("error"))
        .isEqualTo("n2 has a corrupt log, so it cannot take over");
    ConsoleServer.Answer self = act("transfer", new JsonObject().put("target", "n1"));
    assertThat(self.json().getString("error")).isEqualTo("n1 is already the leader");
    assertThat(server.node.transfers).hasValue(0);
  }

  @Test
  void aRefusedActionHasNoEffectAndAFailedOneMayHave() {
    n1Leads();
    server.node.transfer =
        target ->
            Future.failedFuture(new Rejected(Rejected.Reason.TRANSFER_FAILED, "not fit", null));
    ConsoleServer.Answer refused = act("step-down", new JsonObject());
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.json().getString("error")).isEqualTo("not fit");
    server.node.transfer =
        target ->
            Future.failedFuture(
                new RaftException.Unknown(
                    RaftException.Unknown.Reason.NODE_STOPPED, "n1 is closed", null));
    ConsoleServer.Answer failed = act("step-down", new JsonObject());
    assertThat(failed.status()).isEqualTo(500);
    assertThat(failed.json().getString("outcome")).isEqualTo("FAILED");
    assertThat(failed.json().getString("error")).isEqualTo("n1 is closed");
    assertThat(audit())
        .extracting(entry -> ((JsonObject) entry).getString("outcome"))
        .containsExactly("REFUSED", "FAILED");
  }

  @Test
  void aSnapshotReportsItsOutcome() {
    assertThat(act("snapshot", new JsonObject()).json().getString("text"))
        .isEqualTo("n1 has a snapshot up to index 900, 2.0 KiB, after 0 ms");
    server.node.snapshot =
        () ->
            Future.succeededFuture(
                new SnapshotResult()
                    .setOutcome(SnapshotOutcome.SKIPPED_NOTHING_NEW)
                    .setDetail("nothing was applied since"));
    assertThat(act("snapshot", new JsonObject()).json().getString("text"))
        .isEqualTo("n1 took no snapshot: nothing was applied since");
  }

  private ConsoleServer thatLooksSeldom() {
    return new ConsoleServer(
        builder ->
            builder
                .options(ConsoleServer.quick().setSampleIntervalMs(10_000))
                .enableActions((request, action) -> Future.succeededFuture("ana"))
                .action(unplug));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLeaderElectedSinceTheLastStatusCanTransferLeadership(boolean wasBeingElected) {
    try (ConsoleServer slow = thatLooksSeldom()) {
      slow.says(
          wasBeingElected
              ? Reports.leader("n1", 8).setLeaderReady(false).setFollowers(List.of())
              : Reports.lost("n1", RaftRole.CANDIDATE, 8),
          Reports.lost("n2", RaftRole.FOLLOWER, 8),
          Reports.lost("n3", RaftRole.FOLLOWER, 8));
      assertThat(slow.get("/raft/api/v1/state").status()).isEqualTo(200);
      slow.says(
          Reports.leader("n1", 8),
          Reports.follower("n2", "n1", 8),
          Reports.follower("n3", "n1", 8));

      ConsoleServer.Answer answer =
          slow.send(slow.action("transfer?dryRun=true"), "{\"target\":\"n2\"}");

      assertThat(answer.json().getString("text")).startsWith("n2 takes over from n1;");
    }
  }

  @Test
  void aFollowerThatRespondedSinceTheLastStatusCanTakeOver() {
    try (ConsoleServer slow = thatLooksSeldom()) {
      RaftStatus justElected = Reports.leader("n1", 7);
      justElected.getFollowers().get(1).setLastContactAgeMs(-1);
      slow.says(justElected, Reports.follower("n2", "n1", 7), Reports.follower("n3", "n1", 7));
      assertThat(slow.get("/raft/api/v1/state").status()).isEqualTo(200);
      slow.says(Reports.leader("n1", 7));

      ConsoleServer.Answer answer = slow.send(slow.action("transfer"), "{\"target\":\"n3\"}");

      assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }
  }

  @Test
  void aTransferWithoutAReportOfTheLeaderNamesThatCause() {
    server.node.isSilent("n2", "no response");

    ConsoleServer.Answer answer = act("transfer", new JsonObject().put("target", "n3"));

    assertThat(answer.json().getString("error"))
        .isEqualTo("the leader n2 has not reported whether n3 is in sync; try again");
  }

  /** The console's own member may hear of a change later than whoever has asked for it. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMemberThatJoinedSinceTheLastStatusCanBeNamed(boolean onlyTheLeaderKnows) {
    List<Member> members = new ArrayList<>(Reports.MEMBERS);
    members.add(new Member("n4", "127.0.0.1", 7004));
    try (ConsoleServer slow = thatLooksSeldom().saysThatAllIsWell()) {
      assertThat(slow.get("/raft/api/v1/state").status()).isEqualTo(200);
      slow.says(Reports.leader("n2", 7).setMembers(members).setMembersIndex(900));
      if (!onlyTheLeaderKnows) {
        slow.says(Reports.follower("n1", "n2", 7).setMembers(members).setMembersIndex(900));
      }

      ConsoleServer.Answer answer =
          slow.send(slow.action("unplug?dryRun=true"), "{\"member\":\"n4\"}");

      assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "transfer | {} | target | target is missing: the new leader, which must be in sync",
        "transfer | {\"target\":\"n9\"} | target | target is 'n9': it must be one of"
            + " the members n1, n2 and n3",
        "transfer | {\"target\":7} | target | target is '7': it must be one of the"
            + " members n1, n2 and n3",
        "transfer | {\"target\":\"n3\",\"x\":1} | x | transfer has no parameter 'x'; it has target",
        "step-down | {\"x\":1} | x | step-down has no parameter 'x'; it has none",
        "unplug | {\"member\":\"n3\",\"seconds\":\"two\"} | seconds | seconds is"
            + " 'two': it must be an integer",
        "transfer?dryRun=maybe | {\"target\":\"n3\"} | dryRun | dryRun is 'maybe': it must be true or false"
      })
  void aWrongParameterIsNamed(String action, String body, String parameter, String error) {
    ConsoleServer.Answer answer = server.send(server.action(action), body);
    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.json().getString("parameter")).isEqualTo(parameter);
    assertThat(answer.json().getString("error")).isEqualTo(error);
    assertThat(audit()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[]", "{", "\"x\"", "nonsense"})
  void aBodyThatIsNoObjectIsRefused(String body) {
    ConsoleServer.Answer answer = server.send(server.action("snapshot"), body);
    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.json().getString("error")).startsWith("the body is not a JSON object");
  }

  @Test
  void anEndlessBodyIsAborted() {
    ConsoleServer.Answer answer =
        server.send(
            server.action("snapshot"), new JsonObject().put("x", "y".repeat(20_000)).encode());
    assertThat(answer.status()).isEqualTo(413);
    assertThat(answer.json().getString("error")).isEqualTo("the body is larger than 16384 bytes");
  }

  @Test
  void aPageOfAnotherOriginCannotRequestAnAction() {
    assertThat(refusal(server.action("snapshot").putHeader("X-Raft-Console", "")))
        .isEqualTo(
            "403 the header 'X-Raft-Console: 1' is missing; it is required to prevent"
                + " cross-site requests");
    assertThat(refusal(server.action("snapshot").putHeader("Sec-Fetch-Site", "cross-site")))
        .isEqualTo("403 cross-origin request rejected (Sec-Fetch-Site is 'cross-site')");
    assertThat(refusal(server.action("snapshot").putHeader("Sec-Fetch-Site", "same-site")))
        .startsWith("403 ");
    assertThat(refusal(server.action("snapshot").putHeader("Origin", "http://evil.example")))
        .startsWith("403 cross-origin request rejected (Origin is 'http://evil.example', but Host")
        .endsWith("in nginx with 'proxy_set_header Host $http_host;'");
    assertThat(refusal(server.action("snapshot").putHeader("Origin", "null"))).startsWith("403 ");
    assertThat(refusal(server.action("snapshot").putHeader("Origin", "http://127.0.0.1:1")))
        .startsWith("403 ");
    assertThat(refusal(server.action("snapshot").putHeader("Content-Type", "text/plain")))
        .isEqualTo("415 send JSON with 'Content-Type: application/json'");
    assertThat(
            refusal(
                server
                    .action("snapshot")
                    .setHost("evil.example")
                    .setServer(SocketAddress.inetSocketAddress(server.port, "127.0.0.1"))))
        .startsWith("403 host 'evil.example' is not allowed");
    assertThat(audit()).isEmpty();
    RequestOptions own =
        server
            .action("snapshot")
            .putHeader("Origin", "http://127.0.0.1:" + server.port)
            .putHeader("Sec-Fetch-Site", "same-origin")
            .putHeader("Content-Type", "application/json; charset=utf-8");
    assertThat(server.send(own, "{}").status()).isEqualTo(200);
  }

  private String refusal(RequestOptions request) {
    ConsoleServer.Answer answer = server.send(request, "{}");
    return answer.status() + " " + answer.json().getString("error");
  }

  @Test
  void aDeniedUserGetsTheReasonAndIsAudited() {
    who = null;
    ConsoleServer.Answer answer = act("snapshot?dryRun=true", new JsonObject());
    assertThat(answer.status()).isEqualTo(403);
    assertThat(answer.json().getString("error"))
        .isEqualTo("snapshot is not allowed: you are not an operator");
    Await.until(() -> audit().size() == 1);
    JsonObject entry = audit().getJsonObject(0);
    assertThat(entry.getString("outcome")).isEqualTo("DENIED");
    assertThat(entry.getString("who")).isEqualTo("127.0.0.1");
    assertThat(entry.getString("text")).isEqualTo("you are not an operator");
  }

  @Test
  void anUnknownActionOrMethodIsRefused() {
    ConsoleServer.Answer unknown = act("explode", new JsonObject());
    assertThat(unknown.status()).isEqualTo(404);
    assertThat(unknown.json().getString("error"))
        .isEqualTo(
            "there is no action 'explode'; the actions are transfer, step-down, snapshot,"
                + " skip-entry, members, cancel-members, check-replicas, repair-replica,"
                + " read-only, election, settings, finalize-upgrade, bootstrap and unplug");
    ConsoleServer.Answer wrong = server.send(HttpMethod.GET, "/raft/api/v1/actions/transfer");
    assertThat(wrong.status()).isEqualTo(405);
    assertThat(wrong.header("Allow")).isEqualTo("POST");
  }

  @Test
  void anActionOfTheApplicationIsOfferedLikeTheOthers() {
    ConsoleServer.Answer answer = act("unplug", new JsonObject().put("member", "n3"));
    assertThat(answer.json().getString("outcome")).isEqualTo("DONE");
    assertThat(answer.json().getString("kind")).isEqualTo("demo");
    assertThat(answer.json().getString("text")).isEqualTo("n3 is unplugged for 5 s by ana");
    assertThat(answer.json().getJsonObject("effect").getString("text"))
        .isEqualTo("n3 is unplugged; quorum stays 2 of 3; fault tolerance 1 → 0");
  }

  @Test
  void anActionThatWouldLoseTheQuorumIsRefused() {
    n1Leads();
    server.node.says(leaderHearingNot("n2"));
    Await.until(
        () -> "DEGRADED".equals(server.get("/raft/api/v1/state").json().getString("health")));
    ConsoleServer.Answer answer = act("unplug", new JsonObject().put("member", "n3"));
    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.json().getString("error"))
        .isEqualTo("the group would lose its quorum: 2 of 3 voters are required");
    assertThat(answer.json().getJsonObject("effect").getString("text"))
        .isEqualTo("n3 is unplugged; quorum stays 2 of 3; fault tolerance 0 → no quorum");
  }

  @Test
  void anActionThatThrowsHasFailedAndTheNextOneRuns() {
    unplug.trouble = new IllegalStateException("the cable is stuck");
    ConsoleServer.Answer failed = act("unplug", new JsonObject().put("member", "n3"));
    assertThat(failed.status()).isEqualTo(500);
    assertThat(failed.json().getString("error")).isEqualTo("the cable is stuck");
    unplug.trouble = null;
    assertThat(act("unplug", new JsonObject().put("member", "n3")).status()).isEqualTo(200);
  }

  @Test
  void oneActionOfAKindRunsAtATime() {
    Promise<SnapshotResult> slow = Promise.promise();
    server.node.snapshot = slow::future;
    Future<ConsoleServer.Answer> first = server.sendLater(server.action("snapshot"), "{}");
    Await.until(() -> act("snapshot", new JsonObject()).status() == 429);
    slow.complete(new SnapshotResult().setLastIndex(5));
    assertThat(first.await().status()).isEqualTo(200);
  }

  @Test
  void theNewestEntriesOfTheAuditAreKept() {
    AuditLog log = new AuditLog(null, null);
    for (int i = 0; i < AuditLog.ENTRIES_MAX + 5; i++) {
      log.add(
          "orders",
          "n1",
          new AuditLog.Entry(
              "x".repeat(10_000) + "\n", "snapshot", new JsonObject(), "", "DONE", "", 0));
    }
    assertThat(log.since(0)).hasSize(AuditLog.ENTRIES_MAX);
    assertThat(log.since(0).getJsonObject(0).getLong("sequence")).isEqualTo(6);
    assertThat(log.since(0).getJsonObject(0).getString("who")).hasSize(501).doesNotContain("\n");
  }

  @Test
  void aConsoleRefusesClashingNamesAndActionsWithoutAnAuthorizer() {
    RaftConsoleBuilder builder = RaftConsole.builder(server.vertx, server.node);
    builder.action(unplug);
    assertThatThrownBy(() -> builder.action(new Unplug()))
        .hasMessage("an action named 'unplug' already exists");
    assertThatThrownBy(builder::build)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("call enableActions(authorizer)");
    Unplug wrong = new Unplug();
    wrong.name = "../x";
    assertThatThrownBy(() -> builder.action(wrong)).hasMessageContaining("'../x' is not valid");
    wrong.name = "transfer";
    assertThatThrownBy(() -> builder.action(wrong))
        .hasMessage("an action named 'transfer' already exists");
  }

  private static RaftStatus leaderHearingNot(String... silent) {
    RaftStatus leader = Reports.leader("n1", 7);
    leader.getFollowers().stream()
        .filter(f -> Set.of(silent).contains(f.getNodeId()))
        .forEach(f -> f.setLastContactAgeMs(60_000));
    return leader;
  }

  /** Takes a member's cable away. */
  private static final class Unplug implements ConsoleAction {
    private String name = "unplug";
    private volatile RuntimeException trouble;
    private volatile String costs;

    @Override
    public String name() {
      return name;
    }

    @Override
    public String kind() {
      return "demo";
    }

    @Override
    public String title() {
      return "Unplug";
    }

    @Override
    public String description() {
      return "Takes a member's cable away for a while.";
    }

    @Override
    public List<ActionParameter> parameters() {
      return List.of(
          ActionParameter.member("member", "Member", "name the member"),
          ActionParameter.number("seconds", "Seconds", 5, "for how long"));
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      String member = call.text("member");
      return Future.succeededFuture(
          ActionEffect.of(call.view(), member + " is unplugged", Set.of(member), costs)
              .refusedWithoutMajority());
    }

    @Override
    public Future<String> run(ActionCall call) {
      if (trouble != null) {
        throw trouble;
      }
      return Future.succeededFuture(
          format(
              "%s is unplugged for %d s by %s",
              call.text("member"), call.number("seconds"), call.who()));
    }
  }
}
