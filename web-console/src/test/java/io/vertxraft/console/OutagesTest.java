package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftRole;
import io.vertxraft.tools.harness.Await;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("who comes after an outage reads what it was")
class OutagesTest {
  private final ConsoleServer server = ConsoleServer.healthy();
  private final List<RaftEvent> events = new ArrayList<>();
  private long lostMs;

  private RaftEvent add(long afterMs, String node, long term, RaftEventType type) {
    RaftEvent event =
        new RaftEvent()
            .setTimeMs(lostMs + afterMs)
            .setNodeId(node)
            .setTerm(term)
            .setType(type)
            .setNumber(events.size() + 1);
    events.add(event);
    return event;
  }

  /** n3 led term 6 and was killed; 634 ms later n2 leads term 7, by the vote of n1. */
  @BeforeEach
  void aLeaderWasKilled() {
    lostMs = System.currentTimeMillis() - 60_000;
    add(-9_000, "n1", 6, RaftEventType.LEADER_CHANGED).setLeaderId("n3");
    add(600, "n1", 6, RaftEventType.LEADER_CHANGED).setPeerId("n3").setDurationMs(600);
    add(610, "n2", 6, RaftEventType.LEADER_CHANGED).setPeerId("n3").setDurationMs(615);
    add(620, "n1", 7, RaftEventType.VOTED).setPeerId("n2");
    add(630, "n2", 7, RaftEventType.ROLE_CHANGED).setRole(RaftRole.LEADER);
    add(631, "n2", 7, RaftEventType.LEADER_CHANGED).setLeaderId("n2");
    add(634, "n2", 7, RaftEventType.LEADER_READY);
    add(4_000, "n3", 6, RaftEventType.STARTED).setCause("<b>log 1..9</b>");
    server.node.past = events;
  }

  @AfterEach
  void close() {
    server.close();
  }

  private JsonObject outage() {
    JsonArray outages = server.get("/raft/api/v1/outages").json().getJsonArray("outages");
    assertThat(outages).hasSize(1);
    return outages.getJsonObject(0);
  }

  @Test
  void theEventsFromBeforeTheConsolesStartAreListedOnce() {
    outage();
    outage();

    assertThat(server.get("/raft/api/v1/history").json().getJsonArray("events"))
        .extracting(event -> ((JsonObject) event).getLong("number"))
        .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
  }

  @Test
  void theAnalysisLeavesTheEventLoopToTheMember() {
    Set<Boolean> onEventLoop = ConcurrentHashMap.newKeySet();
    server.node.past =
        new AbstractList<>() {
          @Override
          public RaftEvent get(int index) {
            onEventLoop.add(Context.isOnEventLoopThread());
            return events.get(index);
          }

          @Override
          public int size() {
            return events.size();
          }
        };

    outage();

    assertThat(onEventLoop).as("the event loop only adds them to the event list").contains(false);
  }

  @Test
  void theReportHasItsTimesCauseAndNarrative() {
    JsonObject outage = outage();
    assertThat(outage.getLong("durationMs")).isEqualTo(634);
    assertThat(outage.getString("cause")).isEqualTo("ENDED");
    assertThat(outage.getString("culprit")).isEqualTo("n3");
    assertThat(outage.getString("text"))
        .startsWith("No writes for 634 ms: n3, the leader of term 6, was killed or crashed")
        .contains(
            "n1 detected the failure first, after 600 ms. n2 won term 7 with the vote of n1.");
    assertThat(outage.getJsonArray("events")).hasSize(7);
  }

  @Test
  void itIsAlsoATextAndAPageThatShowsForeignWordsAsText() {
    String text = server.get("/raft/api/v1/outages.txt").body();
    assertThat(text).contains(outage().getString("text")).contains(" UTC\n");
    ConsoleServer.Answer page =
        server.get("/raft/api/v1/outages.html?id=" + outage().getString("id"));
    assertThat(page.header("Content-Type")).startsWith("text/html");
    assertThat(page.header("Content-Security-Policy")).contains("default-src 'none'");
    assertThat(page.body()).contains("No writes for 634 ms").contains("&lt;b&gt;log 1..9");
    assertThat(page.body()).doesNotContain("<b>", "<script", "http");
  }

  @Test
  void anOutageThatIsNotKnownIsNotFound() {
    ConsoleServer.Answer answer = server.get("/raft/api/v1/outages?id=outage-9-9");
    assertThat(answer.status()).isEqualTo(404);
    assertThat(answer.json().getString("error")).contains("no outage has this id");
    assertThat(server.get("/raft/api/v1/outages?limit=0").status()).isEqualTo(400);
  }

  @Test
  void theGapIsInTheHistoryAlthoughNoFrameWasTakenInIt() {
    server.get("/raft/api/v1/outages");
    // As if the members had been looked at before and after.
    lostMs = System.currentTimeMillis() + 5;
    List<RaftEvent> moved = new ArrayList<>();
    long shiftMs = lostMs - (events.get(0).getTimeMs() + 9_000);
    events.forEach(e -> moved.add(new RaftEvent(e.toJson()).setTimeMs(e.getTimeMs() + shiftMs)));
    server.node.past = moved;
    server.get("/raft/api/v1/state");
    Await.until(() -> System.currentTimeMillis() > lostMs + 700);
    server.get("/raft/api/v1/outages");
    Await.until(() -> !gaps().isEmpty());
    JsonObject gap = gaps().get(0);
    assertThat(gap.getLong("toMs") - gap.getLong("fromMs")).isEqualTo(634);
    assertThat(gap.getString("headline")).startsWith("No writes for 634 ms");
    assertThat(
            server.get("/raft/api/v1/state").json().getJsonObject("outage").getLong("durationMs"))
        .isEqualTo(634);
  }

  private List<JsonObject> gaps() {
    return server.get("/raft/api/v1/history").json().getJsonArray("spans").stream()
        .map(JsonObject.class::cast)
        .filter(span -> "NO_LEADER".equals(span.getString("health")))
        .toList();
  }
}
