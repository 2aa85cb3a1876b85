package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.PeerContact;
import io.vertxraft.RaftStatus;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("a group that nobody has looked at for long is not slandered by the first look")
class FirstLookTest {
  private final ConsoleServer server = new ConsoleServer(ConsoleServer.quick());
  private final AtomicInteger answers = new AtomicInteger();

  @AfterEach
  void close() {
    server.close();
  }

  /** The followers n1, which is asked, and n3 have said nothing to each other for an hour. */
  private RaftStatus own() {
    return Reports.hearing(
        Reports.follower("n1", "n2", 7), "n3", answers.get() == 0 ? 3_600_000 : 0);
  }

  private Future<RaftStatus> third() {
    answers.incrementAndGet();
    return Future.succeededFuture(Reports.hearing(Reports.follower("n3", "n2", 7), "n1", 0));
  }

  @Test
  void theLocalReportReflectsTheAnswersThatItIsShownWith() {
    server.says(Reports.leader("n2", 7));
    server.node.answers("n3", this::third);
    server.node.answers("n1", () -> Future.succeededFuture(own()));

    ConsoleServer.Answer state = server.get("/raft/api/v1/state");

    assertThat(state.json().getJsonObject("banner").getString("headline")).startsWith("Healthy");
    RaftStatus shown = new RaftStatus(state.json().getJsonObject("status"));
    assertThat(shown.getContacts())
        .filteredOn(contact -> contact.getNodeId().equals("n3"))
        .extracting(PeerContact::getHeardAgeMs)
        .containsExactly(0L);
    JsonObject health = server.get("/raft/api/v1/health").json();
    assertThat(health.getString("health")).isEqualTo("HEALTHY");
  }

  @Test
  void aMemberThatDoesNotAnswerDoesNotMakeTheOthersLookDeaf() {
    server.says(Reports.follower("n3", "n2", 7));
    server.node.answers("n2", () -> Future.future(never -> {}));
    server.node.answers("n3", this::third);
    server.node.answers("n1", () -> Future.succeededFuture(own()));

    JsonObject state = server.get("/raft/api/v1/state").json();

    assertThat(new RaftStatus(state.getJsonObject("status")).getContacts())
        .filteredOn(contact -> contact.getNodeId().equals("n3"))
        .extracting(PeerContact::getHeardAgeMs)
        .containsExactly(0L);
  }
}
