package io.vertxraft.examples.guide;

import static io.vertxraft.examples.guide.FeedMember.CONCURRENCY;
import static io.vertxraft.examples.guide.FeedMember.KEYS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import io.vertxraft.tools.harness.TcpProxy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Keyed tasks of three processes pass through faults, and reach a mock receiver in their order. */
@Tag("long")
@EnabledIfSystemProperty(named = "size.commands", matches = "\\d+")
class KeyedTasksAtRealSizeTest {
  private static final int PHASES = 5;
  private static final int PER_PHASE = RealGroup.COMMANDS / PHASES;
  private static final int PER_WRITE = 1_000;

  private final class Member {
    final String id = "n" + (members.size() + 1);
    final int apiPort = FreePorts.next();
    final int bindPort = FreePorts.next();
    final TcpProxy inbound = new TcpProxy(FreePorts.next(), bindPort).start();
    ManagedProcess process;

    Member() throws IOException {}

    void start() throws IOException {
      String all =
          members.stream()
              .map(each -> each.id + "=127.0.0.1:" + each.inbound.port())
              .collect(Collectors.joining(","));
      JsonObject options =
          JsonObject.of("nodeId", id, "members", all, "bootstrap", "auto")
              .put("data", directory.resolve(id).toString())
              .put("transport", JsonObject.of("bindPort", bindPort))
              .put("raft", JsonObject.of("stateBytesMax", PER_PHASE * 1_500L));
      process =
          Launcher.jdkTool("java")
              .arguments(Launcher.LIGHT_JVM)
              .arguments("-Xmx256m", "-cp", System.getProperty("java.class.path"))
              .arguments(FeedMember.class.getName(), options.encode())
              .arguments(Integer.toString(apiPort), Integer.toString(receiverPort))
              .start(directory.resolve(id + ".log"));
    }

    /** Completes with null if the call has failed. */
    CompletableFuture<String> call(String command, int number) {
      URI uri = URI.create("http://127.0.0.1:" + apiPort + "/" + command + "/" + number);
      return http.sendAsync(
              HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
          .handle(
              (reply, failure) ->
                  failure == null && reply.statusCode() == 200 ? reply.body() : null);
    }
  }

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Member> members = new ArrayList<>();
  private final int receiverPort = FreePorts.next();
  private final int[] nextByKey = new int[KEYS];
  private final List<Integer> early = new CopyOnWriteArrayList<>();
  private final AtomicInteger received = new AtomicInteger();
  private final AtomicInteger repeated = new AtomicInteger();
  private volatile Future<Void> answers = Future.succeededFuture();
  private volatile String receipt = "";
  private int posted;
  @TempDir private Path directory;

  @AfterEach
  void close() {
    for (Member member : members) {
      member.inbound.close();
      if (member.process != null) {
        member.process.close();
      }
    }
    vertx.close().await();
  }

  private void receive(HttpServerRequest request) {
    int item = Integer.parseInt(request.path().substring(1));
    if (item / KEYS > nextByKey[item % KEYS]) {
      early.add(item);
    } else if (item / KEYS < nextByKey[item % KEYS]) {
      repeated.incrementAndGet();
    } else {
      nextByKey[item % KEYS]++;
      received.incrementAndGet();
    }
    answers.onComplete(open -> request.response().end(receipt));
  }

  private Member leader() {
    return Await.value(
        "a leader",
        () ->
            members.stream()
                .filter(each -> "true".equals(each.call("leads", 0).join()))
                .findFirst()
                .orElse(null));
  }

  private String call(String command, int number) {
    return Await.value(command, () -> leader().call(command, number).join());
  }

  private int delivered() {
    return Integer.parseInt(call("count", 0));
  }

  /** Enqueues the tasks of a phase, and returns what lets the receiver answer their attempts. */
  private Promise<Void> postWhileHeld() {
    Promise<Void> release = Promise.promise();
    answers = release.future();
    int before = received.get();
    for (int end = posted + PER_PHASE; posted < end; ) {
      posted = Math.min(end, posted + PER_WRITE);
      call("post", posted);
    }
    Await.until("attempts", () -> received.get() == before + CONCURRENCY);
    return release;
  }

  /** Waits until all results are applied, and returns the calls that were repeated meanwhile. */
  private int drain(Runnable whenStalled) {
    for (int count = delivered(); count < posted; count = delivered()) {
      int before = count;
      Await.until(
          "a further result",
          () -> {
            if (delivered() == before) {
              whenStalled.run();
            }
            return delivered() > before;
          });
      vertx.timer(100).await();
    }
    return repeated.getAndSet(0);
  }

  @Test
  @Timeout(1_200)
  void noTaskIsLostOrOvertakenAndOnlyALostLeaderRepeatsAny() throws IOException {
    vertx
        .createHttpServer()
        .requestHandler(this::receive)
        .listen(receiverPort, "127.0.0.1")
        .await();
    for (int i = 0; i < 3; i++) {
      members.add(new Member());
    }
    for (Member member : members) {
      member.start();
    }

    assertThat(withKills()).isBetween(CONCURRENCY, 6 * CONCURRENCY);
    assertThat(withAPartition()).isLessThanOrEqualTo(4 * CONCURRENCY);
    assertThat(withTransfers()).isZero();
    assertThat(withAFullState()).isZero();
    assertThat(withABacklog()).isZero();

    assertThat(early).isEmpty();
    assertThat(received).hasValue(PHASES * PER_PHASE);
    assertThat(delivered()).isEqualTo(PHASES * PER_PHASE);
  }

  private int withKills() throws IOException {
    Promise<Void> release = postWhileHeld();
    for (int kill = 1; kill <= 3; kill++) {
      Member victim = leader();
      victim.process.close();
      release.tryComplete();
      victim.start();
      int goal = posted - PER_PHASE + kill * PER_PHASE / 8;
      Await.until("progress", () -> received.get() >= goal);
      Await.until("the restart", () -> victim.call("count", 0).join() != null);
    }
    return drain(() -> {});
  }

  /** No member reaches another, and the attempts succeed when their leader has stepped down. */
  private int withAPartition() {
    Promise<Void> release = postWhileHeld();
    Member former = leader();
    members.forEach(each -> each.inbound.cut());
    Await.until("a step-down", () -> "false".equals(former.call("leads", 0).join()));
    release.complete();
    members.forEach(each -> each.inbound.heal());
    int repeats = drain(() -> {});
    Await.until("its return", () -> former.call("count", 0).join() != null);
    return repeats;
  }

  private int withTransfers() {
    Promise<Void> release = postWhileHeld();
    vertx.setTimer(1_000, id -> release.complete());
    for (int transfer = 0; transfer < 4; transfer++) {
      call("transfer", 0);
    }
    return drain(() -> {});
  }

  /** The receipts exceed the limit, so results wait until they are cleared. */
  private int withAFullState() {
    Promise<Void> release = postWhileHeld();
    List.of(100_000, 1_000, 10).forEach(chars -> call("fill", chars));
    receipt = "r".repeat(2_000);
    AtomicInteger clears = new AtomicInteger();
    release.complete();
    int repeats =
        drain(
            () -> {
              clears.incrementAndGet();
              call("clear", 0);
            });
    assertThat(clears).hasPositiveValue();
    receipt = "";
    List.of(0, 1).forEach(container -> call("clear", container));
    return repeats;
  }

  private int withABacklog() {
    Promise<Void> release = postWhileHeld();
    int before = received.get();
    CompletableFuture<String> backlog = leader().call("slow", 500);
    vertx.setTimer(1_000, id -> release.complete());
    backlog.join();
    assertThat(received.get() - before).isGreaterThan(Math.min(PER_PHASE / 2, 10 * CONCURRENCY));
    return drain(() -> {});
  }
}
