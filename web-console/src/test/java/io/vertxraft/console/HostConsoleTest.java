package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RegistryStatus.Gap;
import io.vertxraft.RegistryStatus.Kind;
import io.vertxraft.console.ConsoleServer.Answer;
import io.vertxraft.console.impl.http.GroupsConsole;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("the console of a host")
@Tag("integration")
class HostConsoleTest {
  private static final String SECRET = "-secret-0123456789";

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Context clientContext = vertx.getOrCreateContext();
  private final HttpClient client = vertx.createHttpClient();
  private ScriptedHost host;
  private GroupsConsole console;
  private int port;

  @AfterEach
  void close() {
    console.close().await();
    vertx.close().await();
  }

  private void serve(int groups, UnaryOperator<RaftConsoleBuilder> setup) {
    host = new ScriptedHost(groups);
    console = (GroupsConsole) setup.apply(RaftConsole.builder(vertx, host.host())).build();
    Router router = Router.router(vertx);
    router.route("/raft/*").subRouter(console.router());
    port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();
  }

  private void serveWithActions() {
    serve(10, builder -> builder.enableActions((request, action) -> Future.succeededFuture("ana")));
  }

  private RequestOptions to(String path) {
    return new RequestOptions().setHost("127.0.0.1").setPort(port).setURI("/raft/" + path);
  }

  private RequestOptions action(String name) {
    return to("api/v1/actions/" + name)
        .setMethod(HttpMethod.POST)
        .putHeader("Content-Type", "application/json")
        .putHeader("X-Raft-Console", "1");
  }

  private Answer send(RequestOptions options, String body) {
    Promise<Answer> answer = Promise.promise();
    clientContext.runOnContext(
        v ->
            client
                .request(options)
                .compose(request -> request.send(body.replace('\'', '"')))
                .compose(
                    response -> response.body().map(text -> ConsoleServer.answer(response, text)))
                .onComplete(answer));
    return answer.future().await();
  }

  private Answer get(String path) {
    return send(to(path), "");
  }

  private static List<Object> column(JsonObject body, String list, String field) {
    return body.getJsonArray(list).stream().map(row -> ((JsonObject) row).getValue(field)).toList();
  }

  private List<Object> ids(String query) {
    return column(get("api/v1/groups?" + query).json(), "groups", "groupId");
  }

  @Test
  void tenThousandGroupsAreListedWorstFirstInSmallResponsesWithoutTouchingAReplica() {
    serve(10_000, builder -> builder);
    host.set("g09000", GroupState.DEGRADED, "n3 is down");
    host.set("g09001", GroupState.NO_LEADER, null);

    Answer first = get("api/v1/groups");
    assertThat(column(first.json(), "groups", "groupId"))
        .hasSize(50)
        .startsWith("g09001", "g09000", "g00007");
    assertThat(column(first.json(), "groups", "href")).startsWith(null, "groups/g09000/");
    assertThat(first.json().getJsonObject("counts").getMap())
        .isEqualTo(Map.of("HEALTHY", 9_998, "DEGRADED", 1, "NO_LEADER", 1));
    assertThat(ids("limit=1&after=" + first.json().getString("next")))
        .isEqualTo(ids("limit=1&offset=50"))
        .hasSize(1);
    assertThat(ids("state=no-leader,DEGRADED&node=n1")).containsExactly("g09000");
    assertThat(ids("search=0900&sort=name&limit=2")).containsExactly("g00900", "g09000");
    assertThat(first.body().length()).isLessThan(15_000);
    assertThat(get("api/v1/nodes").body().length()).isLessThan(8_000);
    assertThat(get("api/v1/health").status()).isEqualTo(503);
    assertThat(host.replicas.values())
        .isNotEmpty()
        .allSatisfy(node -> assertThat(node.questions).hasValue(0));
    assertThat(console.openCount().await()).isZero();
  }

  @Test
  void theAlarmsOfOtherNodesAreShownUnlessTheyConcernAPeerThatIsDown() {
    serve(10, builder -> builder);
    RaftAlarm silent =
        new RaftAlarm().setCode(RaftAlarm.PEER_UNREACHABLE).setPeerId("n5").setText("n5 is silent");
    RaftAlarm full = new RaftAlarm().setCode(RaftAlarm.DISK_FULL).setText("no space");
    RaftAlarm cut = new RaftAlarm(silent).setPeerId("n2").setText("n2 is silent");
    host.down.add("n5");
    host.alarms.putAll(Map.of("n1", List.of(silent), "n3", List.of(silent, full, cut)));

    JsonObject nodes = get("api/v1/nodes").json();

    assertThat(column(nodes, "alarms", "text"))
        .containsExactly("n5 is silent", "n3: no space", "n3: n2 is silent");
    assertThat(column(nodes, "alarms", "nodeId")).containsExactly("n1", "n3", "n3");
    assertThat(column(nodes, "alarms", "repeats")).containsExactly(true, false, false);
  }

  @Test
  void aNodeThatRunsNoHostIsNotReportedAsDown() {
    serve(10, builder -> builder);
    host.plain.add("n3");
    host.down.add("n4");

    assertThat(get("api/v1/health").json().getString("headline"))
        .isEqualTo("n4 is down; n3 does not answer as a host");
  }

  private JsonObject banner() {
    send(action("cancel-rebalance"), "{}");
    return get("api/v1/nodes").json().getJsonObject("banner");
  }

  @Test
  void theBannerNamesABacklogAndTheStateLimit() {
    serveWithActions();
    RaftAlarm backlog = new RaftAlarm().setCode(RaftAlarm.BACKLOG).setText("900 overdue timers");
    RaftAlarm large = new RaftAlarm().setCode(RaftAlarm.STATE_LIMIT).setText("large");
    host.alarms.put("n3", List.of(backlog, large));

    assertThat(banner().encode())
        .contains("DEGRADED", "n3 reports: 900 overdue timers", "wait, or are rejected")
        .contains("writes that fit", "send fewer writes")
        .doesNotContain("Every group can be read and written");
  }

  @Test
  void theBannerSaysWhatCanBeWrittenAndHowManyNodesMayFail() {
    serveWithActions();
    assertThat(banner().getString("effect"))
        .isEqualTo("Every group can be read and written. 1 more node may fail.");

    host.readOnly.add("g00003");
    assertThat(banner().encode())
        .contains("HEALTHY", "READ_ONLY", "1 of 10 groups can be read, but not written");
    assertThat(ids("readOnly=true")).containsExactly("g00003");

    host.down.add("n3");
    assertThat(banner().encode())
        .contains("WARNING", "n3 is down", "One more node failure", "Start n3 at n3:7101");
    assertThat(column(get("api/v1/nodes").json(), "nodes", "leaders"))
        .containsExactly(2, 2, 0, 2, 2);

    host.down.add("n4");
    assertThat(banner().encode())
        .contains("QUORUM_LOST", "CRITICAL", "4 of 10 groups cannot be read or written");
  }

  @Test
  void aNodeThatDiedDuringItsDrainIsNotCalledDrained() {
    serveWithActions();
    host.down.add("n2");
    host.operations =
        List.of(new DrainReport(DrainReport.Kind.DRAIN, "n2", false, false, 0, 1, List.of()));

    assertThat(banner().encode()).contains("n2 is down").doesNotContain("drain");
    assertThat(column(get("api/v1/nodes").json(), "nodes", "drained")).containsOnly(false);
  }

  @Test
  void theBannerNamesGapsAndDrainsWithTheirRemedies() {
    serveWithActions();
    host.gaps = List.of(new Gap(Kind.FEW_ZONES, 10, List.of("g00000")));
    host.operations =
        List.of(new DrainReport(DrainReport.Kind.DRAIN, "n1", false, true, 0, 0, List.of()));
    assertThat(banner().encode())
        .contains("HEALTHY", "n1 is draining, and still leads ", "10 groups depend on one zone");

    host.gaps = List.of(new Gap(Kind.ONE_ZONE, 5, List.of("g00000")));
    assertThat(banner().encode())
        .contains("DEGRADED", "5 groups depend on one zone", "nodes rebalance");

    host.down.add("n3");
    host.gaps = List.of(new Gap(Kind.MISSING_SHARD, 1, List.of("s")));
    assertThat(banner().encode())
        .contains(
            "CRITICAL",
            "group s is missing from the store",
            "1 of 11 groups cannot",
            "groups restore s");
  }

  @Test
  void theGroupsThatDependOnOneZoneCanBeListed() {
    serve(5, builder -> builder);
    host.zones.putAll(Map.of("n1", "a", "n2", "a"));

    assertThat(ids("fragile=true")).containsExactly("g00000", "g00004");
    assertThat(column(get("api/v1/groups").json(), "groups", "fragile"))
        .containsExactly(true, false, false, false, true);
  }

  @Test
  void aQuorumLossIsStatedOnceAndHasItsOwnNextStep() {
    serveWithActions();
    host.down.addAll(List.of("n3", "n4"));
    RaftAlarm leaderless = new RaftAlarm().setCode(RaftAlarm.NO_LEADER).setText("no leader");
    RaftAlarm registry =
        new RaftAlarm().setCode(RaftAlarm.REGISTRY_UNAVAILABLE).setText("no quorum");
    host.alarms.putAll(
        Map.of("n1", List.of(leaderless, registry), "n2", List.of(leaderless, registry)));

    assertThat(banner().getString("nextStep"))
        .contains("Quorum loss")
        .doesNotContain("Decommission");
    JsonObject nodes = get("api/v1/nodes").json();
    assertThat(column(nodes, "alarms", "repeats")).containsExactly(true, false, true, true);
    assertThat(column(nodes, "nodes", "zone")).contains("zone-n3");
  }

  @Test
  void aProcessThatItsPeersIgnoreIsToldHowToStateAMove() {
    serveWithActions();
    host.alarms.put(
        "n1", List.of(new RaftAlarm().setCode(RaftAlarm.DUPLICATE_NODE).setText("two")));

    assertThat(banner().getString("cause")).contains("n1 is ignored by peers");
    assertThat(banner().getString("nextStep")).contains("raftctl nodes move n1 HOST:PORT");
  }

  @Test
  void onlyANodeThatIsDownIsMoved() {
    serveWithActions();
    host.down.add("n2");

    assertThat(send(action("move-node?dryRun=true"), "{'node':'n3','address':'new:1'}").body())
        .contains("n3 is up at n3:7101: stop it first");
    assertThat(send(action("move-node"), "{'node':'n2','address':'new'}").body())
        .contains("does not have the form");
    assertThat(send(action("move-node"), "{'node':'n2','address':'new:1'}").body())
        .contains("n2 was moved to new:1");
    assertThat(host.changes).containsExactly("moveNode[n2, new:1]");
  }

  @Test
  void theWarningsOfAllNodesAreShownOnce() {
    serve(1, builder -> builder.securityWarnings(() -> List.of("own")));
    host.warnings.putAll(Map.of("n2", "no TLS", "n4", "no TLS"));

    JsonObject nodes = get("api/v1/nodes").json();

    assertThat(nodes.getJsonArray("warnings").encode())
        .isEqualTo("[{\"text\":\"no TLS\",\"nodeIds\":[\"n2\",\"n4\"]}]");
    assertThat(nodes.getJsonObject("access").getJsonArray("warnings")).containsExactly("own");
  }

  @Test
  void theNodeHasOneAuditLogOfWhichEachGroupShowsItsPart(@TempDir Path directory)
      throws IOException {
    Path earlier = directory.resolve("g00000-audit.jsonl");
    String old = "{\"sequence\":7,\"action\":\"old\"}\n";
    Files.writeString(earlier, old);
    serve(
        10,
        builder ->
            builder
                .auditFile(directory.resolve("audit.jsonl"))
                .enableActions((request, action) -> Future.succeededFuture("ana")));

    for (String id : List.of("g00005", "g00000")) {
      send(action("snapshot").setURI("/raft/groups/" + id + "/api/v1/actions/snapshot"), "{}");
    }
    send(action("cancel-rebalance"), "{}");

    assertThat(column(get("api/v1/audit").json(), "entries", "groupId"))
        .containsExactly("g00005", "g00000", null);
    JsonObject own = get("groups/g00000/api/v1/audit").json();
    assertThat(column(own, "entries", "action")).containsExactly("old", "snapshot");
    assertThat(column(own, "entries", "sequence")).containsExactly(7, 9);
    console.close().await();
    assertThat(Files.readAllLines(directory.resolve("audit.jsonl"))).hasSize(3);
    assertThat(earlier).hasContent(old);
  }

  private String safeToStop(String nodes) {
    Answer answer = get("api/v1/safe-to-stop?nodes=" + nodes);
    return answer.status() + " " + answer.json().getString("text", answer.body());
  }

  @Test
  void aNodeIsSafeToStopOnlyIfEachOfItsGroupsKeepsItsQuorum() {
    serve(10, builder -> builder);
    assertThat(safeToStop("")).startsWith("200 Safe: stopping n1 affects 6 groups");
    assertThat(safeToStop("n1,n2")).startsWith("409 Not safe: stopping n1 and n2 endangers 4 of 8");
    assertThat(safeToStop("n9")).startsWith("400").contains("'n9', which is not a node");

    host.down.add("n2");
    assertThat(safeToStop("n1"))
        .startsWith("409")
        .endsWith(
            "g00000: n2 is down or not in sync, so 1 of 3 voters would remain, and it requires 2.");
    assertThat(safeToStop("n2")).startsWith("200");

    host.down.clear();
    host.nextVoters.put("g00001", List.of("n2", "n3"));
    host.set("g00002", GroupState.NO_LEADER, null);
    assertThat(safeToStop("n1")).startsWith("200");
    assertThat(safeToStop("n2")).startsWith("409").contains("g00001: its members are changing");
    assertThat(safeToStop("n5")).startsWith("409").contains("g00002: no leader");
  }

  @Test
  void aSafeStopSaysThatItMayEndTheQuorumOfTheRegistry() {
    serve(0, builder -> builder);
    assertThat(safeToStop("n1")).startsWith("200").doesNotContain("registry");
    assertThat(safeToStop("n1,n2")).startsWith("200").contains("registry may lose its quorum");

    host.down.add("n2");
    assertThat(safeToStop("n1")).startsWith("200").contains("registry may lose its quorum");
    assertThat(safeToStop("n2")).startsWith("200").doesNotContain("registry");
  }

  @Test
  void aNodeThatReachesNoOtherCannotDecideWhetherStoppingOneIsSafe() {
    serve(0, builder -> builder);
    host.down.addAll(List.of("n2", "n3", "n4", "n5"));

    assertThat(safeToStop("n2")).startsWith("409").contains("cannot tell");
  }

  @Test
  void neitherARunningNodeWithoutAListingNorAGroupWithoutKnownVotersIsSafe() {
    serve(0, builder -> builder);
    host.plain.add("n2");
    assertThat(safeToStop("n2")).startsWith("409").contains("cannot tell");

    host.adoptWithoutVoters("old");
    assertThat(safeToStop("n1")).startsWith("409").contains("old: its voters are unknown");
  }

  @Test
  void theStopCheckReadsAllPagesOfTheListing() {
    serve(12_600, builder -> builder);

    JsonObject answer = get("api/v1/safe-to-stop?nodes=n1,n2").json();

    assertThat(answer.getInteger("affected")).isEqualTo(10_080);
    assertThat(answer.getJsonArray("groups")).hasSize(10);
  }

  @Test
  void quiescentGroupsAreHealthyAndViewersShareAListing() {
    serve(10, builder -> builder);
    Set<Long> taken = new HashSet<>();
    Await.until(() -> !taken.add(get("api/v1/groups").json().getLong("timeMs")));

    assertThat(host.listings).hasValue(taken.size());
    Answer health = get("api/v1/health");
    assertThat(health.status()).isEqualTo(200);
    assertThat(health.json().getString("headline")).isEqualTo("10 groups on 5 nodes");
    assertThat(send(action("rebalance"), "{}").status()).isEqualTo(404);
  }

  @Test
  void wrongListParametersAreNamed() {
    serve(1, builder -> builder);
    for (String query :
        List.of("state=asleep", "limit=201", "offset=9990", "sort=size", "fragile=1")) {
      Answer answer = get("api/v1/groups?" + query);
      assertThat(answer.status()).isEqualTo(400);
      assertThat(query).startsWith(answer.json().getString("parameter"));
    }
  }

  @Test
  void aDeadNodeHasOneOutageReport() {
    serve(10_000, builder -> builder);
    host.down.add("n3");
    get("api/v1/outages");

    JsonObject ongoing = get("api/v1/outages").json();
    assertThat(column(ongoing, "outages", "toMs")).containsExactly((Object) null);
    assertThat(ongoing.encode())
        .contains("n3 has been down for", "6,000 replicas and led 2,000 groups");
    assertThat(get("api/v1/health").status()).isEqualTo(429);
    host.down.clear();
    assertThat(column(get("api/v1/outages").json(), "outages", "toMs"))
        .hasSize(1)
        .doesNotContainNull();
  }

  @Test
  void groupPagesAreBoundedAndPollOnlyWhileInUse() {
    serve(
        50,
        builder ->
            builder.options(ConsoleServer.quick().setRecordAlways(true).setGroupsOpenMax(2)));
    for (String id : List.of("g00000", "g00005", "g00010")) {
      assertThat(get("groups/" + id + "/api/v1/health").status()).isEqualTo(200);
    }

    assertThat(console.openCount().await()).isEqualTo(2);
    Await.until(() -> !get("groups/g00010/api/v1/history").json().getBoolean("recording"));
    for (String id : List.of("g00005", "g00010")) {
      Promise<EventReader> watching = Promise.promise();
      clientContext.runOnContext(
          v ->
              EventReader.open(client, to("groups/" + id + "/api/v1/stream")).onComplete(watching));
      watching.future().await();
    }
    Await.until(() -> get("groups/g00015/api/v1/health").body().contains("groupsOpenMax = 2"));
    host.set("g00005", GroupState.STOPPED, null);
    Await.until(() -> console.openCount().await() == 1);
  }

  @Test
  void aGroupWithoutALocalReplicaNamesTheConsolesThatHaveOne() {
    serve(10, builder -> builder);

    Answer answer = get("groups/g00002/api/v1/state");
    assertThat(answer.status()).isEqualTo(421);
    assertThat(answer.json().getString("error"))
        .isEqualTo(
            "n1 runs no replica of group g00002: use the console of n3 (http://n3.invalid/raft/) or n4 (http://n4.invalid/raft/) or n5");
    assertThat(get("groups/g00002/").header("Location")).isEqualTo("../../#overview?search=g00002");
    assertThat(get("groups/nope/api/v1/state").status()).isEqualTo(404);
    assertThat(get("groups/a%20b/").status()).isEqualTo(404);
    assertThat(get("groups").status()).isEqualTo(404);
  }

  @Test
  void eachActionHasADryRunThatChangesNothingAndIsAuditedWhenItRuns() {
    serveWithActions();
    Map<String, String> requests = new LinkedHashMap<>();
    requests.put("create-group", "{'group':'new','replicas':'n1, n2'}");
    requests.put("stop-replica", "{'group':'g00000'}");
    requests.put("start-replica", "{'group':'g00000','node':'n1'}");
    requests.put("move-replica", "{'group':'g00001','from':'n2','to':'n5'}");
    requests.put("set-replica-count", "{'group':'g00001','replicaCount':3}");
    requests.put("destroy-group", "{'group':'g00001','confirm':'g00001'}");
    requests.put("drain", "{'node':'n2'}");
    requests.put("undrain", "{'node':'n2'}");
    requests.put("decommission", "{'node':'n3'}");
    requests.put("rebalance", "{}");
    requests.put("cancel-rebalance", "{}");
    requests.put("finalize-upgrade", "{}");
    requests.put("rebuild-registry", "{'lost':'n4, n5'}");
    requests.put("read-only", "{'enabled':true}");
    requests.put("bootstrap", "{'without':'n5'}");

    requests.forEach(
        (name, body) ->
            assertThat(send(action(name + "?dryRun=true"), body).body())
                .contains("DRY_RUN", "\"refusal\":null"));
    assertThat(host.changes).isEmpty();
    get("api/v1/nodes");
    requests.forEach((name, body) -> assertThat(send(action(name), body).body()).contains("DONE"));

    assertThat(host.changes.get(0)).startsWith("createGroup[new").contains("[\"n1\",\"n2\"]");
    assertThat(host.changes.subList(1, host.changes.size()))
        .containsExactly(
            "stopReplica[g00000]",
            "startReplica[g00000]",
            "moveReplica[g00001, n2, n5]",
            "setReplicaCount[g00001, 3]",
            "destroyGroup[g00001]",
            "drain[n2]",
            "undrain[n2]",
            "decommission[n3]",
            "rebalance[n1]",
            "cancelRebalance[]",
            "finalizeUpgrade[]",
            "rebuildRegistry[[n4, n5]]",
            "setReadOnly[true]",
            "bootstrap[[n5]]");
    assertThat(column(get("api/v1/audit").json(), "entries", "action"))
        .containsExactlyElementsOf(requests.keySet());
    assertThat(column(get("api/v1/nodes").json(), "operations", "kind"))
        .containsExactly("REBALANCE");
  }

  @Test
  void theDryRunOfASwitchOfAllGroupsNamesTheNodesThatAreDown() {
    serveWithActions();
    host.down.add("n5");

    assertThat(send(action("read-only?dryRun=true"), "{'enabled':true}").body())
        .contains("without an answer from n5, the action may switch only some groups");
  }

  @Test
  void aRebalanceCanRaiseTheNumberOfReplicas() {
    serveWithActions();

    assertThat(send(action("rebalance?dryRun=true"), "{'replicaCount':3}").body())
        .contains("needs 2 new or moved replicas", "\"from\":null");
  }

  @Test
  void badRequestsChangeNothing() {
    serveWithActions();
    host.down.add("n5");
    host.host().replica("g00000");
    // The leader has heard from n2 a moment ago.
    host.replicas.get("g00000").isSilent("n2", "it has just stopped");
    String cases =
        """
        destroy-group | {'group':'g00001'} | confirm is missing
        set-replica-count | {'group':'g00001','replicaCount':12} | expected 1 to 9
        destroy-group | {'group':'g00001','confirm':'g00002'} | type g00001
        destroy-group | {'group':'x','confirm':'x'} | no node that answers has group 'x'
        destroy-group | {'group':'x','confirm':'y','force':true} | type x
        destroy-group | {'group':'g00001','confirm':'g00001','node':'n1'} | add force
        create-group | {'group':'a/b'} | a/b
        create-group | {'group':'x','replicas':'n1,n9'} | there is no node 'n9'
        create-group | {'group':'x','replicas':'n1,n5'} | n5 is down
        create-group | {'group':'x','overrides':'['} | not a JSON object
        create-group | {'group':'x','overrides':'{\\'electionTimeoutMs\\':900}'} | electionTimeoutMs
        move-replica | {'group':'g00000','from':'n4','to':'n1'} | n4 has no replica
        move-replica | {'group':'g00000','from':'n1','to':'n2'} | n2 already has a replica
        stop-replica | {'group':'g00001'} | n1 has no replica of group g00001
        stop-replica | {'group':'g00000','node':'n2'} | use the console of n2
        stop-replica | {'group':'g00000'} | would be unavailable
        rebalance | {'replicaCount':10} | replicaCount
        rebalance | {'replicaCount':4294967299} | replicaCount
        drain | {'node':'n9'} | it must be one of
        """;
    cases
        .lines()
        .map(line -> line.split(" \\| ", -1))
        .forEach(
            row -> {
              Answer answer = send(action(row[0]), row[1]);
              assertThat(answer.status()).as(answer.body()).isIn(400, 409);
              assertThat(answer.json().getString("error")).contains(row[2]);
            });
    assertThat(send(action("rebalance").removeHeader("X-Raft-Console"), "{}").status())
        .isEqualTo(403);
    assertThat(send(action("rebalance").putHeader("Origin", "http://other.invalid"), "{}").status())
        .isEqualTo(403);

    assertThat(host.changes).isEmpty();
    assertThat(send(action("stop-replica"), "{'group':'g00000','force':true}").status())
        .isEqualTo(200);
  }

  @Test
  void differentGroupsAreChangedConcurrentlyButOneGroupOnlyOnce() {
    serveWithActions();
    Promise<Void> created = Promise.promise();
    host.outcome = created.future();
    RequestOptions create = action("create-group").putHeader("Prefer", "respond-async, wait=0");

    String run = "api/v1/runs/" + send(create, "{'group':'a'}").json().getString("runId");
    assertThat(send(create, "{'group':'b'}").status()).isEqualTo(202);
    assertThat(send(create, "{'group':'a'}").status()).isEqualTo(429);
    created.complete();
    Await.until(() -> get(run).status() == 200);
  }

  @Test
  void onlyAdminsActAndADenialIsAudited(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("credentials"),
            format("will write token:write%s%nada admin token:admin%s%n", SECRET, SECRET));
    AccessControl access =
        AccessControl.create(vertx, new AccessControlOptions().setCredentialsFile(file.toString()))
            .await();
    serve(
        5,
        builder ->
            builder
                .accessControl(access)
                .enableActions((request, action) -> Future.succeededFuture("anybody")));
    UnaryOperator<RequestOptions> will = r -> r.putHeader("Authorization", "Bearer write" + SECRET);
    UnaryOperator<RequestOptions> ada = r -> r.putHeader("Authorization", "Bearer admin" + SECRET);

    for (String path : List.of("api/v1/nodes", "api/v1/groups", "groups/g00000/api/v1/state")) {
      assertThat(get(path).status()).isEqualTo(401);
      assertThat(send(will.apply(to(path)), "").status()).isEqualTo(200);
    }
    assertThat(send(will.apply(to("api/v1/capabilities")), "").json().getJsonArray("actions"))
        .isEmpty();
    assertThat(send(will.apply(to("api/v1/audit")), "").status()).isEqualTo(403);
    assertThat(send(will.apply(action("rebalance")), "{}").status()).isEqualTo(403);
    assertThat(host.changes).isEmpty();
    assertThat(send(ada.apply(action("rebalance")), "{}").status()).isEqualTo(200);
    assertThat(column(send(ada.apply(to("api/v1/audit")), "").json(), "entries", "outcome"))
        .containsExactly("DENIED", "DONE");
    access.close().await();
  }

  @Test
  void aMalformedQueryIsABadRequestOnEveryRoute() {
    serveWithActions();
    for (String route : List.of("api/v1/groups", "api/v1/audit", "groups/g00001/api/v1/log", "")) {
      assertThat(get(route + "?limit=%zz").status()).as(route).isEqualTo(400);
    }
    assertThat(send(action("balance?dryRun=%zz"), "{}").status()).isEqualTo(400);
  }
}
