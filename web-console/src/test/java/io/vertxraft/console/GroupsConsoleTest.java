package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.impl.http.Assets;
import io.vertxraft.tools.harness.Await;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("a console of many groups")
@Tag("integration")
class GroupsConsoleTest {
  private final Map<String, ScriptedNode> nodes = new ConcurrentHashMap<>();
  private GroupsServer server;

  @AfterEach
  void close() {
    server.close();
  }

  private void serve(int groups, RaftConsoleOptions options) {
    for (int i = 0; i < groups; i++) {
      add(format("g%04d", i));
    }
    server = new GroupsServer(() -> List.<RaftNode>copyOf(nodes.values()), options);
  }

  private static RaftConsoleOptions fast() {
    return new RaftConsoleOptions().setSampleIntervalMs(20).setLeaseMs(50).setRecordAlways(false);
  }

  private ScriptedNode add(String groupId) {
    ScriptedNode node = new ScriptedNode("n1");
    says(node, groupId, Reports.leader("n1", 7));
    node.says(Reports.follower("n2", "n1", 7).setGroupId(groupId));
    node.says(Reports.follower("n3", "n1", 7).setGroupId(groupId));
    nodes.put(groupId, node);
    return node;
  }

  private static void says(ScriptedNode node, String groupId, RaftStatus status) {
    node.says(status.setGroupId(groupId));
  }

  @Test
  void aThousandGroupsAreListedTheWorstFirstAndByPages() {
    serve(1_000, fast());
    says(nodes.get("g0500"), "g0500", Reports.lost("n1", RaftRole.CANDIDATE, 9));
    says(nodes.get("g0700"), "g0700", Reports.leader("n1", 7).setDamage("entries 1 to 5 are gone"));
    JsonObject list = server.get("/raft/api/v1/groups").json();
    assertThat(list.getInteger("total")).isEqualTo(1_000);
    assertThat(list.getInteger("matching")).isEqualTo(1_000);
    assertThat(list.getJsonObject("counts"))
        .isEqualTo(new JsonObject().put("HEALTHY", 998).put("DEGRADED", 1).put("NO_LEADER", 1));
    assertThat(list.getJsonArray("groups")).hasSize(50);
    assertThat(ids(list)).startsWith("g0500", "g0700", "g0000", "g0001");
    JsonObject worst = list.getJsonArray("groups").getJsonObject(0);
    assertThat(worst.getString("headline")).startsWith("No leader");
    assertThat(worst.getString("href")).isEqualTo("groups/g0500/");

    assertThat(ids(server.get("/raft/api/v1/groups?sort=name&offset=500&limit=2").json()))
        .containsExactly("g0500", "g0501");
    JsonObject found = server.get("/raft/api/v1/groups?search=DAMAGE").json();
    assertThat(found.getInteger("matching")).isZero();
    assertThat(ids(server.get("/raft/api/v1/groups?search=G07&limit=1").json()))
        .containsExactly("g0700");
    assertThat(ids(server.get("/raft/api/v1/groups?search=LOST").json())).containsExactly("g0700");
  }

  @Test
  void theListPollsEachMemberAndIsCached() {
    serve(3, fast());
    Set<Long> surveys = new HashSet<>();
    // Until a response repeats an earlier survey.
    Await.until(() -> !surveys.add(server.get("/raft/api/v1/groups").json().getLong("timeMs")));
    assertThat(nodes.values())
        .allSatisfy(node -> assertThat(node.questions).hasValue(4 * surveys.size()));
    assertThat(server.openCount()).isZero();
  }

  @Test
  void eachGroupHasAPageOfItsOwnBeneathItsName() {
    serve(3, fast());
    assertThat(server.get("/raft/api/v1/capabilities").json().getString("kind"))
        .isEqualTo("groups");
    ConsoleServer.Answer page = server.get("/raft/groups/g0001/");
    assertThat(page.status()).isEqualTo(200);
    assertThat(page.header("Content-Security-Policy")).contains("default-src 'self'");
    assertThat(server.get("/raft/groups/g0001").header("Location")).isEqualTo("./g0001/");
    JsonObject state = server.get("/raft/groups/g0001/api/v1/state").json();
    assertThat(state.getJsonObject("status").getString("groupId")).isEqualTo("g0001");
    assertThat(state.getString("health")).isEqualTo("HEALTHY");
    JsonObject capabilities = server.get("/raft/groups/g0001/api/v1/capabilities").json();
    assertThat(capabilities.getString("kind")).isEqualTo("group");
    assertThat(capabilities.getString("groupId")).isEqualTo("g0001");
    assertThat(capabilities.getJsonObject("groups").getString("href")).isEqualTo("../../");
    assertThat(
            server.get("/raft/groups/g0001/assets/" + Assets.get().hash() + "/console.js").status())
        .isEqualTo(200);
    assertThat(server.get("/raft/").status()).isEqualTo(200);
    assertThat(nodes.get("g0002").sink.hasHandler()).as("nobody looks at it").isFalse();
    assertThat(server.openCount()).isEqualTo(1);
  }

  @Test
  void aMissingGroupIsReported() {
    serve(1, fast());
    ConsoleServer.Answer unknown = server.get("/raft/groups/nope/api/v1/state");
    assertThat(unknown.status()).isEqualTo(404);
    assertThat(unknown.json().getString("error"))
        .isEqualTo("there is no group 'nope' in this process");
    assertThat(server.get("/raft/groups/g0000/api/v1/nothing").status()).isEqualTo(404);
    assertThat(server.get("/raft/api/v1/state").status()).isEqualTo(404);
  }

  @Test
  void aGroupThatIsReplacedIsShownAsItIsNow() {
    serve(1, fast());
    assertThat(server.get("/raft/groups/g0000/api/v1/health").status()).isEqualTo(200);
    ScriptedNode next = add("g0000");
    says(next, "g0000", Reports.lost("n1", RaftRole.FOLLOWER, 9));
    next.isSilent("n2", "gone").isSilent("n3", "gone");
    Await.until(() -> server.get("/raft/groups/g0000/api/v1/health").status() == 503);
    nodes.clear();
    Await.until(() -> server.get("/raft/groups/g0000/api/v1/health").status() == 404);
    Await.until(() -> !next.sink.hasHandler());
  }

  @Test
  void onlySoManyGroupsAreKeptOpen() {
    serve(5, fast().setGroupsOpenMax(2));
    for (int i = 0; i < 5; i++) {
      server.get(format("/raft/groups/g000%d/api/v1/state", i));
    }
    assertThat(server.openCount()).isEqualTo(2);
    Await.until(() -> !nodes.get("g0000").sink.hasHandler());
    assertThat(nodes.get("g0004").sink.hasHandler()).isTrue();
  }

  @Test
  void aRegistryThatFailsIsNamed() {
    server =
        new GroupsServer(
            () -> {
              throw new IllegalStateException("the registry is closed");
            },
            fast());
    ConsoleServer.Answer answer = server.get("/raft/api/v1/groups");
    assertThat(answer.status()).isEqualTo(503);
    assertThat(answer.json().getString("error"))
        .isEqualTo("the groups cannot be listed: the registry is closed");
  }

  @Test
  void aNodeThatNeverAnswersDoesNotHoldUpTheOthers() {
    serve(2, fast());
    nodes.get("g0000").answers("n1", () -> Promise.<RaftStatus>promise().future());
    assertThat(ids(server.get("/raft/api/v1/groups").json())).containsExactly("g0001");
  }

  @Test
  void aNodeWithoutAStatusIsLeftOut() {
    serve(2, fast());
    nodes.get("g0000").answers("n1", () -> Future.failedFuture("node n1 is closed"));
    assertThat(ids(server.get("/raft/api/v1/groups").json())).containsExactly("g0001");
  }

  @ParameterizedTest
  @CsvSource({
    "sort=age, sort, sort is 'age': it must be trouble or name",
    "limit=0, limit, limit=0 is out of range: it must be 1 to 200",
    "limit=x, limit, limit='x' is not a number",
    "offset=-1, offset, offset=-1 is out of range: it must be 0 to 2147483647"
  })
  void aWrongParameterIsNamed(String query, String parameter, String error) {
    serve(1, fast());
    ConsoleServer.Answer answer = server.get("/raft/api/v1/groups?" + query);
    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.json().getString("parameter")).isEqualTo(parameter);
    assertThat(answer.json().getString("error")).isEqualTo(error);
  }

  @Test
  void closingItClosesEachGroup() {
    serve(2, fast());
    server.get("/raft/groups/g0000/api/v1/state");
    server.console.close().await();
    assertThat(server.get("/raft/api/v1/groups").status()).isEqualTo(503);
    assertThat(nodes.get("g0000").sink.hasHandler()).isFalse();
  }

  @Test
  void aFollowerListsTheSameVerdictAsTheGroupsOwnConsole() {
    serve(1, fast());
    RaftStatus leader = Reports.leader("n2", 7);
    leader.getFollowers().get(1).setLastContactAgeMs(25_000);
    ScriptedNode node = nodes.get("g0000");
    says(node, "g0000", Reports.follower("n1", "n2", 7));
    says(node, "g0000", leader);
    node.isSilent("n3", "gone");

    JsonObject row =
        server.get("/raft/api/v1/groups").json().getJsonArray("groups").getJsonObject(0);
    JsonObject own = server.get("/raft/groups/g0000/api/v1/health").json();

    assertThat(row.getString("health")).isEqualTo("DEGRADED").isEqualTo(own.getString("health"));
    assertThat(row.getJsonObject("quorum")).isEqualTo(own.getJsonObject("quorum"));
    assertThat(row.getJsonObject("quorum").getInteger("faultTolerance")).isZero();
  }

  private static Collection<String> ids(JsonObject list) {
    return list.getJsonArray("groups").stream()
        .map(group -> ((JsonObject) group).getString("groupId"))
        .toList();
  }
}
