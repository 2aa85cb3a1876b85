package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.RaftStatus;
import io.vertxraft.server.impl.RaftServer;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What three servers in one process report while they start and stop. */
class ServerLifeTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  private final Map<String, RaftServer> servers = new TreeMap<>();
  private final String members =
      IDS.stream()
          .map(id -> id + "=127.0.0.1:" + FreePorts.next())
          .collect(Collectors.joining(","));
  @TempDir Path directory;

  @AfterEach
  void stopAll() {
    Future.join(servers.values().stream().map(RaftServer::stop).toList()).await();
  }

  private void create(String id, String flags) {
    List<String> words =
        new ArrayList<>(List.of("--id", id, "--members", members, "--bootstrap", "auto"));
    words.addAll(List.of("--http", "127.0.0.1:" + FreePorts.next()));
    words.addAll(List.of("--data", directory.resolve(id).toString()));
    words.addAll(List.of(flags.strip().split(" ")));
    ServerMain.run(
        new KvProgram(),
        words.toArray(String[]::new),
        Map.of(),
        System.out,
        System.err,
        server -> {
          servers.put(id, RaftServer.create(server.options(), server.application()));
          return null;
        });
  }

  private void startAll() {
    Future.all(servers.values().stream().map(RaftServer::start).toList()).await();
    Await.until("a healthy cluster", () -> isSafeToStop("n2") && isSafeToStop("n3"));
  }

  private Http http(String id) {
    return new Http(servers.get(id).httpPort());
  }

  private boolean isSafeToStop(String id) throws Exception {
    return http("n1").get("/health").status() == 200
        && http("n1").get("/raft/api/v1/safe-to-stop?nodes=" + id).status() == 200;
  }

  @Test
  void a_healthy_first_start_logs_no_warning_and_publishes_the_console() throws Exception {
    List<String> warnings = new CopyOnWriteArrayList<>();
    Handler collector =
        new Handler() {
          @Override
          public void publish(LogRecord entry) {
            if (entry.getLevel().intValue() >= Level.WARNING.intValue()) {
              warnings.add(new SimpleFormatter().formatMessage(entry));
            }
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    Logger library = Logger.getLogger("io.vertxraft");
    IDS.forEach(id -> create(id, "--stop-delay-ms 0"));
    library.addHandler(collector);
    try {
      startAll();
    } finally {
      library.removeHandler(collector);
    }

    assertThat(warnings).isEmpty();
    assertThat(servers.get("n1").node().status().await().getAttributes())
        .containsOnly(
            Map.entry(
                RaftStatus.CONSOLE_URL,
                "http://127.0.0.1:" + servers.get("n1").httpPort() + "/raft/"));
    assertThat(http("n1").get("/metrics").text())
        .contains("local=\"127.0.0.1:" + servers.get("n1").httpPort() + "\"");
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"", "--shards 4"})
  void a_draining_member_does_not_count_for_safe_to_stop(String flags) throws Exception {
    long delayMs = Await.TIMEOUT_MS / 10;
    IDS.forEach(id -> create(id, flags + " --stop-delay-ms " + (id.equals("n3") ? delayMs : 0)));
    startAll();

    Future<Void> stopped = servers.get("n3").stop();

    Await.until("the refusal", () -> !isSafeToStop("n2"));
    assertThat(http("n3").get("/health").text()).contains("shutting down");
    assertThat(stopped.isComplete()).isFalse();
    if (flags.isEmpty()) {
      // If n3 was the leader, the banner first describes the transfer.
      Await.until(
          "n1 names the cause",
          () -> http("n1").get("/raft/api/v1/health").text().contains("n3 is shutting down"));
    }
  }
}
