package io.vertxraft.console.impl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.PeerContact;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventRingTest {

  @Test
  void aLongCauseIsCutSoThatTheRingIsBoundedInBytes() {
    EventRing ring = new EventRing(10);
    RaftEvent event = new RaftEvent().setCause("x".repeat(100_000));
    ring.add(event);
    assertThat(ring.since(0).getJsonObject(0).getString("cause"))
        .hasSize(EventRing.CAUSE_CHARS_MAX + 1)
        .endsWith("…");
    assertThat(event.getCause()).hasSize(100_000);
  }

  @Test
  void itReportsWhenTheNodeLostItsLeaderUntilItFindsOne() {
    EventRing ring = new EventRing(10);
    assertThat(ring.leaderLostTimeMs()).isZero();
    ring.add(leaderChanged(null, 1_000));
    ring.add(new RaftEvent().setType(RaftEventType.ROLE_CHANGED).setTimeMs(2_000));
    assertThat(ring.leaderLostTimeMs()).isEqualTo(1_000);
    ring.add(leaderChanged("n2", 3_000));
    assertThat(ring.leaderLostTimeMs()).isZero();
  }

  @Test
  void eventsOfOtherNodesAreTakenOnceAndDoNotChangeTheNodesOwn() {
    EventRing ring = new EventRing(10);
    JsonArray told =
        JsonArray.of(
            leaderChanged(null, 900).setNumber(1).toJson(),
            leaderChanged(null, 2_000).setNumber(2).toJson(),
            new JsonObject().put("type", "OF_A_NEWER_VERSION").put("number", 3),
            leaderChanged("n2", 3_000).setNumber(4).toJson());
    ring.hear("n3", told, 1_000);
    ring.hear("n3", told, 1_000);
    assertThat(ring.since(0)).hasSize(2);
    assertThat(ring.leaderLostTimeMs()).isZero();
  }

  private static RaftEvent numbered(long timeMs) {
    return leaderChanged("n2", timeMs).setNodeId("n1").setNumber(timeMs);
  }

  private static List<Long> times(JsonArray events) {
    return events.stream().map(event -> ((JsonObject) event).getLong("timeMs")).toList();
  }

  @Test
  void storedEventsAreListedOnceAtTheirTimeAndReachAStream() {
    EventRing ring = new EventRing(4);
    ring.add(numbered(40));
    long sent = ring.newest();
    List<RaftEvent> history =
        List.of(numbered(10), numbered(20), numbered(30), numbered(40), numbered(50));

    ring.recall(history, 35);
    ring.add(numbered(50));

    assertThat(times(ring.since(0))).containsExactly(20L, 30L, 40L, 50L);
    assertThat(times(ring.since(sent))).containsExactly(20L, 30L, 50L);

    ring.add(numbered(60));
    sent = ring.newest();
    ring.recall(history, 35);

    assertThat(ring.newest()).as("evicted events do not return").isEqualTo(sent);
    assertThat(times(ring.since(0))).containsExactly(30L, 40L, 50L, 60L);
  }

  @Test
  void theStateKeepsItsEventsInTheOrderOfTheirSequenceNumbers() {
    EventRing ring = new EventRing(10);
    ring.add(numbered(50));

    ring.recall(List.of(numbered(10), numbered(40)), 35);

    assertThat(times(ring.newestFirst(10))).containsExactly(40L, 50L);
  }

  @Test
  void aStoredShutdownDoesNotRepeatAnObservedOne() {
    EventRing ring = new EventRing(10);
    PeerContact peer = new PeerContact().setNodeId("n1").setHeardAgeMs(5).setStopped(true);
    ring.hearStops(new RaftStatus().setTimeMs(100).setContacts(List.of(peer)), 50);

    ring.recall(
        List.of(
            numbered(10).setType(RaftEventType.STOPPED),
            numbered(96).setType(RaftEventType.STOPPED)),
        50);

    assertThat(times(ring.since(0))).containsExactly(10L, 95L);
  }

  private static RaftEvent leaderChanged(String leaderId, long timeMs) {
    return new RaftEvent()
        .setType(RaftEventType.LEADER_CHANGED)
        .setLeaderId(leaderId)
        .setTimeMs(timeMs);
  }

  @Test
  void eachShutdownOfAPeerIsListedOnce() {
    EventRing events = new EventRing(10);
    PeerContact peer = new PeerContact().setNodeId("n2").setHeardAgeMs(5).setStopped(true);
    RaftStatus own = new RaftStatus().setTimeMs(100).setContacts(List.of(peer));
    events.hearStops(own, 0);
    events.hearStops(own, 0);
    events.hear(
        "n2",
        JsonArray.of(
            new RaftEvent().setType(RaftEventType.STOPPED).setNumber(1).toJson(),
            new RaftEvent().setType(RaftEventType.STARTED).setNumber(2).toJson()),
        0);
    events.hearStops(own, 0);

    assertThat(events.since(0))
        .extracting(event -> ((JsonObject) event).getString("type"))
        .containsExactly("STOPPED", "STARTED", "STOPPED");
  }
}
