package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.NodeState;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.tools.harness.Await;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("the console's event stream")
@Tag("integration")
class ConsoleStreamTest {
  private ConsoleServer server;

  @AfterEach
  void close() {
    server.close();
  }

  private static RaftConsoleOptions fast() {
    return new RaftConsoleOptions().setSampleIntervalMs(20).setLeaseMs(50).setRecordAlways(false);
  }

  /** Remembers all frames of half a minute, for tests that come back for them. */
  private static RaftConsoleOptions mindful() {
    return fast().setSampleIntervalMs(50).setFramesMax(600);
  }

  @Test
  void aNewStreamStartsWithASnapshotAndContinuesWithNumberedFrames() throws Exception {
    server = ConsoleServer.healthy(fast());
    emit("before anybody looked");
    EventReader reader = server.stream("", null);
    assertThat(reader.response().getHeader("Content-Type"))
        .isEqualTo("text/event-stream; charset=utf-8");
    assertThat(reader.response().getHeader("Cache-Control")).isEqualTo("no-store, no-transform");
    assertThat(reader.response().getHeader("Content-Encoding")).isEqualTo("identity");
    EventReader.Event snapshot = reader.next();
    assertThat(snapshot.name()).isEqualTo("snapshot");
    assertThat(snapshot.json().getJsonArray("events")).hasSize(1);
    assertThat(snapshot.json().getLong("timeMs")).isPositive();
    EventReader.Event frame = reader.next();
    assertThat(frame.name()).isEqualTo("frame");
    assertThat(frame.sequence()).isEqualTo(snapshot.sequence() + 1);
    assertThat(frame.json().getString("health")).isEqualTo("HEALTHY");
    assertThat(frame.json().getJsonArray("events")).isEmpty();
  }

  @Test
  void aFrameHoldsOnlyTheChangesSinceThePreviousOne() throws Exception {
    server = ConsoleServer.healthy(fast());
    EventReader reader = server.stream("", null);
    reader.next();
    emit("first\n\ndata: not a frame of its own");
    EventReader.Event frame = reader.next();
    while (frame.json().getJsonArray("events").isEmpty()) {
      frame = reader.next();
    }
    JsonObject event = frame.json().getJsonArray("events").getJsonObject(0);
    assertThat(event.getString("cause")).isEqualTo("first\n\ndata: not a frame of its own");
    assertThat(reader.next().json().getJsonArray("events")).isEmpty();
  }

  @Test
  void aStreamOfPatchesLeadsToTheSameFrames() throws Exception {
    server = ConsoleServer.healthy(mindful());
    EventReader whole = server.stream("", null);
    EventReader patches = server.stream("?patches=1", null);
    EventReader.Event start = patches.next();
    assertThat(start.name()).isEqualTo("snapshot");
    JsonObject state = start.json();
    emit("between");
    String last = start.id();
    for (int i = 0; i < 20; i++) {
      EventReader.Event next = patches.next();
      last = next.id();
      state =
          next.name().equals("snapshot")
              ? next.json()
              : JsonPatchTest.Patched.of(state, next.json());
      assertThat(next.name().equals("patch") || i == 0).isTrue();
      EventReader.Event same = whole.next();
      while (same.sequence() < next.sequence()) {
        same = whole.next();
      }
      JsonObject expected = JsonPatchTest.Patched.of(same.json(), new JsonObject());
      expected.remove("events");
      JsonObject got = state.copy();
      got.remove("events");
      assertThat(got).isEqualTo(expected);
    }
    EventReader back = server.stream("?patches=1&lastEventId=" + last, null);
    EventReader.Event missed = back.next();
    assertThat(missed.name()).isEqualTo("patch");
    assertThat(missed.id()).isNotEqualTo(last);
  }

  @Test
  void aStreamThatComesBackGetsTheFramesItMissed() throws Exception {
    server = ConsoleServer.healthy(mindful());
    EventReader other = server.stream("", null);
    EventReader.Event first = other.next();
    other.next();
    EventReader.Event third = other.next();
    EventReader byHeader = server.stream("", first.id());
    EventReader byQuery = server.stream("?lastEventId=" + first.id(), null);
    for (EventReader reader : new EventReader[] {byHeader, byQuery}) {
      EventReader.Event missed = reader.next();
      assertThat(missed.name()).isEqualTo("frame");
      assertThat(missed.sequence()).isEqualTo(first.sequence() + 1);
      assertThat(reader.next()).isEqualTo(third);
    }
  }

  @Test
  void aStreamWhoseLastFrameIsUnknownStartsAgain() throws Exception {
    server = ConsoleServer.healthy(fast().setFramesMax(2));
    EventReader other = server.stream("", null);
    EventReader.Event old = other.next();
    while (other.next().sequence() < old.sequence() + 5) {
      // Frames pass until the first is dropped.
    }
    String epoch = old.epoch();
    for (String id :
        new String[] {old.id(), "0badcafe-1", epoch + "-999999", epoch + "-x", "nonsense"}) {
      EventReader reader = server.stream("", id);
      assertThat(reader.next().name()).as(id).isEqualTo("snapshot");
      reader.close();
    }
  }

  @Test
  void aQuietStreamIsKeptOpenByComments() throws Exception {
    server = ConsoleServer.healthy(fast().setSampleIntervalMs(60_000).setHeartbeatIntervalMs(20));
    EventReader reader = server.stream("", null);
    EventReader.Event event = reader.nextOfAnyKind();
    while (event.name() != null) {
      event = reader.nextOfAnyKind();
    }
    assertThat(event.data()).startsWith(":");
  }

  @Test
  void aStreamBeyondTheLimitIsRejectedForALaterRetry() throws Exception {
    server = ConsoleServer.healthy(fast().setClientsMax(2));
    EventReader first = server.stream("", null);
    EventReader second = server.stream("", null);
    first.next();
    second.next();
    ConsoleServer.Answer refused = server.get("/raft/api/v1/stream");
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.header("Retry-After")).isEqualTo("5");
    assertThat(refused.json().getString("error")).contains("open streams (2)", "clientsMax");
    first.close();
    Await.until(() -> isAccepted());
  }

  /** What may become of a viewer while the application looks who it is. */
  enum Meanwhile {
    LEAVES,
    IS_ANSWERED
  }

  @ParameterizedTest
  @EnumSource
  void aViewerThatDisconnectsBeforeItsAdmissionTakesNoSlot(Meanwhile meanwhile) throws Exception {
    server = ConsoleServer.healthy(fast().setClientsMax(1));
    CompletableFuture<RoutingContext> asked = new CompletableFuture<>();
    CompletableFuture<Context> own = new CompletableFuture<>();
    CompletableFuture<Void> gone = new CompletableFuture<>();
    server.doorkeeper =
        request -> {
          request.request().connection().closeHandler(v -> gone.complete(null));
          own.complete(Vertx.currentContext());
          asked.complete(request);
        };
    try (Socket viewer = new Socket("127.0.0.1", server.port)) {
      viewer
          .getOutputStream()
          .write(
              "GET /raft/api/v1/stream HTTP/1.1\r\nHost: localhost\r\n\r\n"
                  .getBytes(StandardCharsets.US_ASCII));
      RoutingContext request = asked.get(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
      if (meanwhile == Meanwhile.IS_ANSWERED) {
        await(own.join(), () -> request.response().setStatusCode(503).end());
        assertThat(viewer.getInputStream().read()).isEqualTo('H');
      }
    }
    gone.get(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    server.doorkeeper = RoutingContext::next;
    await(own.join(), asked.join()::next);

    assertThat(isAccepted()).isTrue();
  }

  private static void await(Context context, Runnable task) throws Exception {
    CompletableFuture<Void> done = new CompletableFuture<>();
    context.runOnContext(
        v -> {
          task.run();
          done.complete(null);
        });
    done.get(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  @Test
  void theApplicationLearnsOfAViewersEndAsOfAnyRequests() throws Exception {
    server = ConsoleServer.healthy(fast());
    CompletableFuture<Void> ended = new CompletableFuture<>();
    server.doorkeeper =
        request -> {
          request.addEndHandler(v -> ended.complete(null));
          request.next();
        };
    EventReader reader = server.stream("", null);
    reader.next();
    reader.close();

    ended.get(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    Await.until(() -> !server.isSampling());
  }

  private boolean isAccepted() {
    EventReader reader = server.stream("", null);
    int status = reader.response().statusCode();
    reader.close();
    return status == 200;
  }

  @Test
  void noMemberIsPolledWithoutViewers() throws Exception {
    server = ConsoleServer.healthy(fast());
    assertThat(server.isSampling()).isFalse();
    assertThat(server.node.questions).hasValue(0);
    EventReader reader = server.stream("", null);
    reader.next();
    assertThat(server.isSampling()).isTrue();
    reader.close();
    Await.until(() -> !server.isSampling());
    server.get("/raft/api/v1/state");
    assertThat(server.node.questions.get()).isPositive();
    Await.until(() -> !server.isSampling());
  }

  @Test
  void aReturningViewerGetsAStatusEvenIfAnotherMemberAnswersFirst() {
    server = ConsoleServer.healthy(fast());
    server.get("/raft/api/v1/state");
    Await.until(() -> !server.isSampling());
    server.node.answers(
        "n3",
        () -> server.vertx.timer(1, TimeUnit.MILLISECONDS).map(Reports.follower("n3", "n2", 8)));
    assertThat(server.get("/raft/api/v1/state").status()).isEqualTo(200);
  }

  @Test
  @Tag("long")
  void aBrowserThatStallsSkipsFramesAndThenGetsTheNewestSnapshot() throws Exception {
    server = ConsoleServer.healthy(fast().setSampleIntervalMs(10));
    server.node.says(
        Reports.follower("n3", "n2", 7).setState(NodeState.FAILED).setFailure("x".repeat(200_000)));
    EventReader witness = server.stream("", null);
    EventReader stalled = server.stream("", null);
    long before = stalled.next().sequence();
    stalled.pause();
    // Far more than the buffers of both ends and the kernel hold.
    while (witness.next().sequence() < before + 80) {
      assertThat(witness.response().statusCode()).isEqualTo(200);
    }
    emit("while it was stalled");
    while (witness.next().json().getJsonArray("events").isEmpty()) {
      assertThat(witness.response().statusCode()).isEqualTo(200);
    }
    stalled.resume();
    EventReader.Event last = stalled.next();
    EventReader.Event event = stalled.next();
    // It may have been too slow for a frame before it was paused, too.
    while (event.json().getJsonArray("events").isEmpty()) {
      last = event;
      event = stalled.next();
    }
    assertThat(event.name()).isEqualTo("snapshot");
    assertThat(event.sequence()).isGreaterThan(last.sequence() + 1);
    assertThat(event.json().getJsonArray("events")).hasSize(1);
  }

  @Test
  void closingTheConsoleEndsItsStreams() throws Exception {
    server = ConsoleServer.healthy(fast());
    EventReader reader = server.stream("", null);
    reader.next();
    server.console.close().await();
    reader.awaitEnd();
    assertThat(server.isSampling()).isFalse();
  }

  private void emit(String cause) {
    RaftEvent event =
        new RaftEvent().setType(RaftEventType.FAULT).setNodeId("n1").setTimeMs(1).setCause(cause);
    server.console.context().runOnContext(v -> server.node.sink.emit(event));
  }
}
