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
