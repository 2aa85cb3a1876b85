package io.vertxraft.examples.kv;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Future;
import io.vertxraft.server.impl.RaftServer;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The route that an orchestrator calls before it stops a server. */
@Tag("integration")
class StopHookTest {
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

  private Future<?> start(String id, String flag) {
    String[] words = {
      "--id=" + id,
      "--bootstrap=auto",
      "--members=" + members,
      "--http=127.0.0.1:" + FreePorts.next(),
      "--data=" + directory.resolve(id),
      flag
    };
    ServerMain.run(
        new KvProgram(),
        words,
        Map.of(),
        System.out,
        System.err,
        server -> {
          servers.put(id, RaftServer.create(server.options(), server.application()));
          return null;
        });
    return servers.get(id).start();
  }

  private int get(String id, String path, String... headers) throws Exception {
    return new Http(servers.get(id).httpPort()).get(path, headers).status();
  }

  private void startHealthy(String flag) {
    Future.all(IDS.stream().map(id -> start(id, flag)).toList()).await();
    Await.until("readiness", () -> get("n1", "/health") == 200);
    Await.until("a healthy cluster", () -> get("n1", "/raft/api/v1/safe-to-stop?nodes=n3") == 200);
  }

  @Test
  void only_a_hook_makes_the_others_wait() throws Exception {
    startHealthy("--stop-delay-ms=0");

    assertThat(get("n3", "/health/stop")).isEqualTo(200);
    assertThat(get("n2", "/health/stop?wait=10", "User-Agent", "kube-lifecycle/1.34"))
        .isEqualTo(200);

    assertThat(get("n1", "/health/stop?wait=1&leaving=true")).isEqualTo(503);
  }

  @Test
  void only_the_hooks_of_all_running_members_release_each_other() throws Exception {
    startHealthy("--stop-delay-ms=0");
    servers.remove("n3").stop().await();

    assertThat(get("n2", "/health/stop?wait=1")).isEqualTo(503);
    assertThat(get("n1", "/health/stop?wait=1&leaving=true")).isEqualTo(503);

    assertThat(get("n2", "/health/stop?leaving=true")).isEqualTo(200);
  }

  @Test
  void another_machine_cannot_say_that_a_node_is_leaving() throws Exception {
    start("n1", "--stop-delay-ms=0").await();
    InetAddress other = InetAddress.getByName("127.0.0.2");
    assumeTrue(other.isReachable(1_000), "this system has a second loopback address");

    assertThat(get("n1", "/health/stop?leaving=yes")).isEqualTo(400);
    try (Socket socket = new Socket("127.0.0.1", servers.get("n1").httpPort(), other, 0)) {
      socket
          .getOutputStream()
          .write("GET /health/stop?leaving=true HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
      assertThat(socket.getInputStream()).asString(US_ASCII).contains(" 403 ", "only this machine");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--stop-delay-ms=0", "--shards=2"})
  void the_hook_waits_while_another_member_is_down(String flag) throws Exception {
    startHealthy(flag);
    assertThat(get("n3", "/health/stop?wait=soon")).isEqualTo(400);
    assertThat(get("n3", "/health/stop")).isEqualTo(200);
    servers.remove("n3").stop().await();

    assertThat(get("n1", "/health/stop?wait=2")).isEqualTo(503);

    FutureTask<Integer> hook = new FutureTask<>(() -> get("n1", "/health/stop"));
    new Thread(hook).start();
    start("n3", flag).await();

    assertThat(hook.get()).isEqualTo(200);
  }
}
