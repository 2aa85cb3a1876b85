package io.vertxraft.console.impl.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.NodeState;
import io.vertxraft.RaftHost;
import io.vertxraft.impl.host.Absence;
import io.vertxraft.impl.host.HostNotes;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.quorum.RegisteredNodes;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The reports of n1 when it was itself down or paused. */
class OwnOutagesTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final String PARTIAL = " The reporting node observed only a part of this outage.";
  private static final String UNOBSERVED = " It did not observe the effect on the groups.";

  private final Map<String, List<Absence>> absences = new HashMap<>();

  /** The last contact with each node that is down, or -1 if there was none. */
  private final Map<String, Long> down = new HashMap<>();

  private JsonObject note = new JsonObject();
  private long nowMs = 1_000_000;

  private final RaftHost host =
      (RaftHost)
          Proxy.newProxyInstance(
              RaftHost.class.getClassLoader(),
              new Class<?>[] {RaftHost.class, HostNotes.class, RegisteredNodes.class},
              (proxy, method, args) ->
                  switch (method.getName()) {
                    case "readNote" -> Future.succeededFuture(note);
                    case "writeNote" -> write((JsonObject) args[1]);
                    default -> Set.copyOf(NODES);
                  });

  private NodeOutages outages = new NodeOutages(host);

  private Future<Void> write(JsonObject content) {
    note = new JsonObject(content.encode());
    return Future.succeededFuture();
  }

  private NodeInfo node(String id) {
    long contactMs = down.getOrDefault(id, nowMs);
    long ageMs = contactMs < 0 ? -1 : nowMs - contactMs;
    return new NodeInfo(id, id, !down.containsKey(id), ageMs, 12, 0, false, false);
  }

  private HostStatus status(String id) {
    List<Absence> own = absences.getOrDefault(id, List.of());
    return new HostStatus(
        id,
        NodeState.RUNNING,
        null,
        Map.of(GroupState.ACTIVE, 12),
        0,
        Map.of(),
        new HostStatus.Budget(0, 0, 0, 0, 0, 0, 0, 0, 0),
        List.of(),
        List.of(),
        NODES.stream().map(this::node).toList(),
        Map.of(Absence.ATTRIBUTE, JsonLists.array(own, Absence::toJson).encode()));
  }

  /** Samples once per second, and returns the headlines. */
  private List<String> run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      assertThat(outages.see(status("n1"), nowMs).succeeded()).isTrue();
      outages.seeAbsences(
          NODES.stream().filter(id -> !down.containsKey(id)).map(this::status).toList());
      nowMs += 1_000;
    }
    return JsonLists.objects(outages.toJson(10, nowMs), json -> json.getString("headline"));
  }

  private void pause(long ms, String... nodes) {
    for (String id : nodes) {
      absences
          .computeIfAbsent(id, key -> new ArrayList<>())
          .add(new Absence(true, nowMs, nowMs + ms));
    }
    nowMs += ms;
  }

  private void start(String id, long aliveMs) {
    absences.put(id, List.of(new Absence(false, aliveMs, nowMs)));
    down.remove(id);
    if (id.equals("n1")) {
      outages = new NodeOutages(host);
    }
  }

  @Test
  void aRestartOfAllNodesIsReportedFirstAndSurvivesTheNextRestart() {
    run(10);
    long killedMs = nowMs;
    nowMs += 20_000;
    start("n1", killedMs);
    down.putAll(Map.of("n2", -1L, "n3", -1L));
    run(1);
    // A ping has arrived, but no echo.
    down.put("n2", nowMs);
    run(2);
    start("n2", killedMs);
    assertThat(run(5))
        .containsExactly(
            "n3 has been down for at least 8.0 s." + PARTIAL,
            "n1 was down for about 20 s." + UNOBSERVED + " Also down or paused in that time: n2.");

    start("n3", killedMs);
    List<String> reports = run(5);
    assertThat(reports).hasSize(2).endsWith("n3 was down for at least 8.0 s." + PARTIAL);
    assertThat(reports.get(0))
        .startsWith("n1 was down for about 20 s. For about 20 s, all nodes were down or paused.");

    outages = new NodeOutages(host);
    assertThat(run(10)).isEqualTo(reports);
  }

  @Test
  void aPauseOfAllNodesIsChargedToNoPeer() {
    run(10);
    pause(10_000, "n1", "n2", "n3");
    run(1);
    down.put("n2", nowMs - 400);
    run(1);
    down.clear();

    assertThat(run(10))
        .singleElement()
        .asString()
        .startsWith("n1 was paused for about 10 s. For about 10 s, all nodes were down or paused.");
  }

  @Test
  void aPausedNodeReportsItsPauseAndThenWatchesItsPeersAgain() {
    run(10);
    pause(6_000, "n1");
    run(3);
    down.put("n2", nowMs);

    assertThat(run(2))
        .containsExactly(
            "n2 has been down for 2.0 s. It had 12 replicas and led 0 groups.",
            "n1 was paused for about 6.0 s." + UNOBSERVED);
  }

  @Test
  void anOutageThatEndsDuringAPauseIsNotExtendedByIt() {
    run(10);
    down.put("n2", nowMs);
    run(4);
    pause(60_000, "n1");
    run(1);
    down.clear();

    assertThat(run(1))
        .contains("n2 was down for at least 3.0 s. It had 12 replicas and led 0 groups." + PARTIAL);
  }

  @Test
  void aRollingRestartHasNoOverlap() {
    run(10);
    nowMs += 4_000;
    start("n1", nowMs - 4_000);
    // The last-alive mark of n2 precedes the return of n1.
    long markedMs = nowMs - 900;
    down.putAll(Map.of("n2", -1L, "n3", -1L));
    run(1);
    down.remove("n3");
    run(3);
    start("n2", markedMs);

    assertThat(run(10)).containsExactly("n1 was down for about 4.0 s." + UNOBSERVED);
  }

  @Test
  void aFirstStartHasNoReport() {
    down.putAll(Map.of("n2", -1L, "n3", -1L));
    pause(1_500, "n1");
    run(3);
    down.clear();
    assertThat(run(10)).isEmpty();
  }

  @Test
  void theReportsOfEarlierReleasesLoad() {
    note =
        new JsonObject(
            """
            {"reports": [
              {"culprit": "n2", "fromMs": 1000, "untilMs": 9000, "end": "RETURNED", "replicas": 12,
               "leaders": 0, "leaderlessMax": 1, "unavailableMax": 2, "unavailableMs": 3000,
               "groups": 17},
              {"culprit": "n3", "fromMs": 1000, "untilMs": 7000, "end": "RETURNED", "replicas": 0,
               "leaders": 0, "leaderlessMax": 0, "unavailableMax": 0, "unavailableMs": 0,
               "groups": 17, "unheard": true}]}
            """);

    assertThat(run(1))
        .containsExactly(
            "n2 was down for 8.0 s. It had 12 replicas and led 0 groups."
                + " Up to 2 of 17 groups were unavailable, for 3.0 s.",
            "n3 was down for at least 6.0 s." + PARTIAL);
  }
}
