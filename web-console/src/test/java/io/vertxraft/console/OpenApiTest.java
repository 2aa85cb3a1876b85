package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertxraft.Bootstrap;
import io.vertxraft.ConfigurationStatus;
import io.vertxraft.GroupOptions;
import io.vertxraft.GroupState;
import io.vertxraft.LogCompactedException;
import io.vertxraft.LogRecord;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotResult;
import io.vertxraft.StateMachine;
import io.vertxraft.console.impl.http.RowService;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.testkit.TestGroup;
import io.vertxraft.tools.harness.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The OpenAPI file describes every field of real responses, and no other. */
@Tag("integration")
class OpenApiTest {
  private static final Path FILE = Path.of("../docs/console-openapi.yaml");

  /** Fields that need a situation that this test does not set up. */
  private static final List<String> NOT_PROVOKED =
      List.of(
          "Member.witness",
          "RaftStatus.contacts[].ignoredCaller",
          "Error.user",
          "Error.role",
          "Error.requiredRole",
          "ActionResult.leaderId",
          "ActionResult.aborted",
          "ActionResult.outdated",
          "Follower.transferObstacle",
          "ReplicaCheck.replicas[].detail",
          "ReplicaCheck.replicas[].checksum.state",
          "History.spans[].outageId",
          "Membership.waitsFor",
          "Membership.lastChange",
          "MemberSettings.error");

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Router router = Router.router(vertx);
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Set<String> problems = new TreeSet<>();
  private OpenApi api;
  private int port;
  private String mount;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void theFileMatchesTheResponsesOfAllKindsOfConsole() throws Exception {
    api = new OpenApi(Files.readString(FILE));
    port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();

    ScriptedNode node = groupAfterAnOutage();
    serve("group", full(RaftConsole.builder(vertx, node)));
    Await.until(node.sink::hasHandler);
    node.sink.emit(new RaftEvent().setNodeId("n1").setType(RaftEventType.STARTED));
    statusRoutes();
    logAndActions(node);
    serve("groups", RaftConsole.groups(vertx, () -> List.of(node)));
    get("groups");
    mount += "groups/orders/";
    get("capabilities");
    hostRoutes();
    routesThatNeedRealMembers();
    backupContents();

    assertThat(problems).isEmpty();
    assertThat(api.unused()).as("described, but in no response").isSubsetOf(NOT_PROVOKED);
  }

  @Test
  void everyNumberHas64Bits() throws Exception {
    assertThat(new OpenApi(Files.readString(FILE)).narrowNumbers())
        .as("add format: int64 to an integer, and format: double to a number")
        .isEmpty();

    String narrow =
        """
        parameters: [{schema: {type: integer}}, {schema: {type: integer, format: int64}}]
        term: {type: [integer, 'null'], format: int32}
        type: {items: {type: number}}
        """;
    assertThat(new OpenApi(narrow).narrowNumbers())
        .containsExactly("#/parameters/0/schema", "#/term", "#/type/items");
  }

  @Test
  void differencesAreReportedInBothDirections() {
    api =
        new OpenApi(
            """
            components:
              schemas:
                Row:
                  type: object
                  properties:
                    term: {type: integer}
                    role: {type: string, enum: [LEADER]}
                    gone: {type: string}
            """);

    assertThat(api.check("Row", JsonObject.of("term", "7", "role", "KING", "added", 1)))
        .containsExactly(
            "Row.term: string is not of type integer",
            "Row.role: KING is not one of [LEADER]",
            "Row.added is not described");
    assertThat(api.unused()).containsExactly("Row.gone");
    assertThat(api.check("get", "/other", 200, "text/plain", "")).hasSize(1);
  }

  private static RaftConsoleBuilder full(RaftConsoleBuilder builder) {
    return builder
        .options(ConsoleServer.quick().setRecordAlways(true))
        .enableActions((request, action) -> Future.succeededFuture("ana"))
        .enableBackups()
        .enableRows(new SampleRows())
        .showPayloads(Buffer::toJsonObject)
        .table("Locks", new LocksTable().with("a", "ann"));
  }

  /** Answers with every field; the module app tests the content. */
  private static final class SampleRows implements RowService {
    private static Future<Result> result(int status, String json) {
      return Future.succeededFuture(
          new Result(status, new JsonObject(json.replace('\'', '"')), null));
    }

    @Override
    public Future<Result> read(RaftNode node, JsonObject request) {
      return result(
          200,
          "{'revision': 1, 'containers': [{}], 'calls': [{}], 'transactional': true,"
              + " 'writable': true, 'container': 'users', 'total': 2, 'rows': [{}], 'next': '00',"
              + " 'offset': 0}");
    }

    @Override
    public Future<Result> correct(RaftNode node, JsonObject request) {
      return result(
          409, "{'error': 'changed', 'code': 'ROW_CHANGED', 'outcome': 'REFUSED', 'current': {}}");
    }

    @Override
    public Future<Result> changeTasks(RaftNode node, JsonObject request, boolean isRetry) {
      return result(200, "{'outcome': 'DONE', 'tasks': 1, 'next': null}");
    }

    @Override
    public Future<Result> call(RaftNode node, JsonObject request) {
      return result(
          200, "{'outcome': 'DONE', 'key': '1', 'value': '1', 'complete': '1', 'reply': '1'}");
    }
  }

  /** n2 has replaced n3 as the leader, and adds n3 as a voter. */
  private static ScriptedNode groupAfterAnOutage() {
    RaftStatus leader = Reports.leader("n2", 7);
    leader.setConfiguration(
        new ConfigurationStatus()
            .setVoters(List.of("n1", "n2"))
            .setNextVoters(List.of("n1", "n2", "n3"))
            .setJoining(List.of("n3"))
            .setChanging(true));
    leader.getFollowers().get(0).setIncarnation("1f");
    leader.setAttributes(Map.of(RaftStatus.WARNING, "no TLS"));
    leader.setContainers(
        JsonArray.of(JsonObject.of("name", "byDay", "rows", 2, "bytes", 160, "indexOf", "orders")));
    leader.getProcess().setHeapMaxBytes(1_000).setHeapUsedBytes(980).setHeapLiveBytes(950);
    ScriptedNode node = new ScriptedNode("n1");
    node.says(Reports.follower("n1", "n2", 7)).says(leader).says(Reports.follower("n3", "n2", 7));
    long lostMs = System.currentTimeMillis() - 1_000;
    List<RaftEvent> past = new ArrayList<>();
    add(past, lostMs - 9_000, 6, RaftEventType.LEADER_CHANGED).setLeaderId("n3");
    add(past, lostMs + 600, 6, RaftEventType.LEADER_CHANGED).setPeerId("n3").setDurationMs(600);
    add(past, lostMs + 630, 7, RaftEventType.ROLE_CHANGED).setRole(RaftRole.LEADER);
    add(past, lostMs + 631, 7, RaftEventType.LEADER_CHANGED).setLeaderId("n2");
    add(past, lostMs + 634, 7, RaftEventType.LEADER_READY)
        .setGroupId("orders")
        .setCause("elected")
        .setDetails(new JsonObject());
    node.past = past;
    return node;
  }

  private static RaftEvent add(List<RaftEvent> past, long timeMs, long term, RaftEventType type) {
    RaftEvent event = new RaftEvent().setNodeId("n2").setTimeMs(timeMs).setTerm(term).setType(type);
    past.add(event.setNumber(past.size() + 1));
    return event;
  }

  private void statusRoutes() throws Exception {
    Await.until(() -> !get("outages").getJsonArray("outages").isEmpty());
    Await.until(() -> get("state").getValue("outage") != null);
    Await.until(() -> !get("events").getJsonArray("events").isEmpty());
    Await.until(() -> !get("series").getJsonArray("series").isEmpty());
    Await.until(() -> !get("history").getJsonArray("spans").isEmpty());
    for (String route :
        List.of(
            "explain",
            "health",
            "text",
            "outages.txt",
            "outages.html",
            "history?at=" + System.currentTimeMillis(),
            "history/frames",
            "diagnostics.zip",
            "what-if?down=n2",
            "what-if?down=n9",
            "safe-to-stop",
            "tables",
            "tables/locks")) {
      get(route);
    }
    HttpResponse<Stream<String>> stream = client.send(to("stream").build(), BodyHandlers.ofLines());
    try (Stream<String> lines = stream.body()) {
      String data = lines.filter(line -> line.startsWith("data:")).findFirst().orElseThrow();
      problems.addAll(api.check("get", "/stream", stream.statusCode(), mediaType(stream), data));
      problems.addAll(api.check("State", new JsonObject(data.substring("data:".length()))));
    }
  }

  private void logAndActions(ScriptedNode node) {
    List<Buffer> commands = List.of(Buffer.buffer("{}"), Buffer.buffer("not JSON"));
    LogRecord entry = new LogRecord(900, 7, LogRecord.Kind.COMMAND, 40, 0, commands);
    node.log = (from, max) -> Future.succeededFuture(List.of(entry));
    get("log?from=900");
    node.log = (from, max) -> Future.failedFuture(new LogCompactedException("n1", from, 950));
    get("log?from=900");

    post("actions/transfer?dryRun=true", "{'target': 'n1'}");
    post("actions/transfer", "{'target': 'n2'}");
    post("actions/transfer", "{'unknown': 1}");
    post("actions/unknown", "{}");
    node.snapshot = () -> Promise.<SnapshotResult>promise().future();
    HttpRequest.Builder slow = action("actions/snapshot", "{}");
    get("runs/" + send(slow.header("Prefer", "respond-async, wait=0")).getString("runId"));
    post("backup", "{}");
    post("rows/read", "{}");
    post("rows/put", "{'container': 'users', 'value': '1'}");
    post("rows/retry-tasks", "{'container': 'raft.tasks.failed', 'tag': 'mail'}");
    post("rows/call", "{}");
    get("audit");
  }

  private void hostRoutes() {
    ScriptedHost host = new ScriptedHost(10);
    host.set("g00001", GroupState.DEGRADED, "n3 is down");
    host.down.add("n3");
    host.warnings.put("n2", "no TLS");
    RaftAlarm alarm = new RaftAlarm().setCode(RaftAlarm.PEER_UNREACHABLE).setPeerId("n3");
    host.alarms.put("n1", List.of(alarm.setText("n3 is silent")));
    serve("host", full(RaftConsole.builder(vertx, host.host())));
    post("actions/drain?dryRun=true", "{'node': 'n2'}");
    post("actions/drain", "{'node': 'n2'}");
    List.of("groups", "nodes", "health", "safe-to-stop?nodes=n2", "audit", "events", "series")
        .forEach(this::get);
    Await.until(() -> !get("outages").getJsonArray("outages").isEmpty());
    mount += "groups/g00002/";
    get("state");
  }

  private void routesThatNeedRealMembers() {
    TestGroup group =
        new TestGroup(vertx, 1, () -> StateMachine.of(command -> Buffer.buffer("ok")));
    RaftNode node = group.startAll().await().get(0);
    node.whenReady().await();
    serve("real", full(RaftConsole.builder(vertx, node)));
    node.apply(Buffer.buffer("{}")).await();
    List.of("state", "members", "settings", "log").forEach(this::get);
    Await.until(() -> post("actions/check-replicas", "{}").containsKey("result"));
  }

  private void backupContents() {
    RaftHostOptions options =
        new RaftHostOptions()
            .setGroupDefaults(new RaftOptions().setBootstrap(Bootstrap.AUTO))
            .setNodeId("n1")
            .addNode(new Member("n1", "127.0.0.1", 1));
    RaftHost host =
        RaftHost.create(
            vertx,
            options,
            new MemoryStorage(),
            new LocalNetwork().transport(),
            id -> StateMachine.of(command -> Buffer.buffer()));
    host.start().compose(started -> host.createGroup("shard-0-of-2", new GroupOptions())).await();
    serve("real-host", full(RaftConsole.builder(vertx, host)));
    assertThat(get("backup/contents").getJsonArray("groupIds")).containsExactly("shard-0-of-2");
    host.advertise(ClusterDescription.SHARDS, "2");
    assertThat(get("health").getString("headline")).isEqualTo("1 shard is missing from the store");
    assertThat(get("backup/contents").getString("error"))
        .contains("only 1 of the store's 2 shards");
    assertThat(get("backup/contents?partial=true").getJsonArray("missingShards"))
        .containsExactly("shard-1-of-2");
    assertThat(post("restore?group=new&dryRun=true", "").getString("text")).contains("new");
    assertThat(post("restore?group=new", "no snapshot").getString("error"))
        .contains("raftctl groups restore");
  }

  private void serve(String name, RaftConsoleBuilder builder) {
    mount = "/" + name + "/";
    router.route(mount + "*").subRouter(builder.build().router());
    assertThat(get("capabilities").getJsonArray("endpoints"))
        .allMatch(endpoint -> api.hasPathBelow("/" + endpoint));
  }

  private HttpRequest.Builder to(String route) {
    return HttpRequest.newBuilder(
        URI.create("http://127.0.0.1:" + port + mount + "api/v1/" + route));
  }

  private HttpRequest.Builder action(String route, String body) {
    return to(route)
        .headers("Content-Type", "application/json", "X-Raft-Console", "1")
        .POST(BodyPublishers.ofString(body.replace('\'', '"')));
  }

  private JsonObject get(String route) {
    return send(to(route));
  }

  private JsonObject post(String route, String body) {
    return send(action(route, body));
  }

  /** Checks the response, and returns its body, or null if that is not JSON. */
  private JsonObject send(HttpRequest.Builder builder) {
    HttpRequest request = builder.build();
    HttpResponse<String> response = client.sendAsync(request, BodyHandlers.ofString()).join();
    String type = mediaType(response);
    JsonObject json = type.equals("application/json") ? new JsonObject(response.body()) : null;
    String method = request.method().equals("GET") ? "get" : "post";
    String path = request.uri().getPath().replaceFirst(".*/api/v1", "");
    problems.addAll(api.check(method, path, response.statusCode(), type, json == null ? "" : json));
    return json;
  }

  private static String mediaType(HttpResponse<?> response) {
    return response.headers().firstValue("Content-Type").orElseThrow().replaceFirst(";.*", "");
  }
}
