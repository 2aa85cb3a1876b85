package io.vertxraft.examples.guide;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restarts three processes of the runbook's {@code RaftApp} with SIGTERM, behind a balancer that
 * follows {@code /health}.
 */
@Tag("long")
class RollingRestartTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final int NO_RESPONSE = 0;

  private final List<Integer> ports = Stream.generate(FreePorts::next).limit(3).toList();
  private final List<Integer> consoles = Stream.generate(FreePorts::next).limit(3).toList();
  private final String members =
      IntStream.range(0, 3)
          .mapToObj(node -> "n" + node + "=127.0.0.1:" + FreePorts.next())
          .collect(Collectors.joining(","));
  private final Map<Integer, ManagedProcess> processes = new HashMap<>();
  private final Map<Integer, Integer> statusByKey = new ConcurrentHashMap<>();
  private final AtomicInteger keys = new AtomicInteger();
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final Set<Integer> started = ConcurrentHashMap.newKeySet();
  private volatile boolean loadEnds;
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    loadEnds = true;
    processes.values().forEach(ManagedProcess::close);
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void everyRequestGetsAResponse() throws Exception {
    compile();
    for (int node = 0; node < 3; node++) {
      start(node);
    }
    List<Thread> writers =
        IntStream.range(0, 6)
            .mapToObj(n -> new Thread(() -> write(n % 3, n < 3 ? 1 : Integer.MAX_VALUE)))
            .toList();
    writers.forEach(Thread::start);

    for (int node = 0; node < 3; node++) {
      restart(node);
    }
    awaitWrites();
    loadEnds = true;
    for (Thread writer : writers) {
      writer.join();
    }

    assertThat(statusByKey.values()).isSubsetOf(200, 503);

    statusByKey.forEach(
        (key, status) ->
            assertThat(
                    Await.value(
                        "a read",
                        () -> call(ports.get(0), "GET /kv/" + key),
                        code -> code == 200 || code == 204))
                .as("the key %d, whose write got %d", key, status)
                .isEqualTo(status == 200 ? 200 : 204));
  }

  @Test
  void aFailedStartEndsTheProcessAlthoughItExitsOnAnEventLoop() throws Exception {
    compile();
    try (ServerSocket taken =
        new ServerSocket(ports.get(0), 1, InetAddress.getByName("127.0.0.1"))) {
      launch(0);
      assertThat(processes.get(0).awaitExit(Await.TIMEOUT))
          .as("the exit code beside %s", taken)
          .isEqualTo(1);
    }
  }

  private void restart(int node) throws Exception {
    for (int console : consoles) {
      Await.until("health", () -> call(console, "GET /health") == 200);
    }
    try (Socket upload = send(ports.get(node), "PUT /kv/slow", 2)) {
      awaitWrites();
      processes.get(node).terminate();
      Await.until("the announcement", () -> call(consoles.get(node), "GET /health") == 503);
      Await.until("the closed port", () -> call(ports.get(node), "GET /") == NO_RESPONSE);
      upload.getOutputStream().write('x');
      assertThat(status(upload)).isEqualTo(200);
    }
    processes.get(node).awaitExit(Await.TIMEOUT);
    started.remove(node);
    awaitWrites();
    start(node);
  }

  /** Lengthens the waits, so that they outlast a pause of this test. */
  private void compile() throws IOException {
    String code = Files.readString(Path.of("../../examples/runbook/Kv.java"));
    assertThat(code).contains("install(vertx, server)");
    Path file = directory.resolve("Kv.java");
    Files.writeString(
        file,
        code.replace(
            "install(vertx, server)",
            "install(vertx, server).setDelayMs(3000).setTimeoutMs(600000)"));
    String[] line = {"-proc:none", "-cp", CLASS_PATH, file.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, line)).isZero();
  }

  private void launch(int node) throws IOException {
    String id = "n" + node;
    processes.put(
        node,
        Launcher.jdkTool("java")
            .arguments(Launcher.LIGHT_JVM)
            .arguments("-cp", directory + File.pathSeparator + CLASS_PATH)
            .arguments("Kv", ports.get(node).toString())
            .environment(
                Map.of(
                    "RAFT_MEMBERS",
                    members,
                    "RAFT_BOOTSTRAP",
                    "auto",
                    "RAFT_NODE_ID",
                    id,
                    "RAFT_DATA",
                    id,
                    "RAFT_CONSOLE",
                    consoles.get(node).toString()))
            .directory(directory)
            .start(Files.createTempFile(directory, id, ".log")));
  }

  private void start(int node) throws IOException {
    launch(node);
    Await.until("the port of n" + node, () -> call(ports.get(node), "GET /") != NO_RESPONSE);
    started.add(node);
  }

  private boolean isHealthy(int node) {
    return started.contains(node) && call(consoles.get(node), "GET /health") == 200;
  }

  private void write(int node, int requestsPerConnection) {
    while (!loadEnds) {
      Await.until("a healthy member", () -> loadEnds || isHealthy(node));
      try (Socket socket = connect(ports.get(node))) {
        int left = requestsPerConnection;
        do {
          int key = keys.incrementAndGet();
          request(socket, "PUT /kv/" + key, 1);
          int status = status(socket);
          statusByKey.put(key, status);
          acknowledged.addAndGet(status == 200 ? 1 : 0);
        } while (--left > 0 && !loadEnds && isHealthy(node));
      } catch (IOException lost) {
        statusByKey.put(keys.incrementAndGet(), NO_RESPONSE);
      }
    }
  }

  private void awaitWrites() {
    int goal = acknowledged.get() + 50;
    Await.until("more writes", () -> acknowledged.get() >= goal);
  }

  private static int call(int port, String request) {
    try (Socket socket = send(port, request, 1)) {
      return status(socket);
    } catch (IOException closed) {
      return NO_RESPONSE;
    }
  }

  private static Socket send(int port, String request, int length) throws IOException {
    Socket socket = connect(port);
    request(socket, request, length);
    return socket;
  }

  private static Socket connect(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), port);
    socket.setSoTimeout(Await.TIMEOUT_MS);
    return socket;
  }

  /** Sends the head and the first byte of the body. */
  private static void request(Socket socket, String request, int length) throws IOException {
    String text =
        request + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + length + "\r\n\r\nx";
    socket.getOutputStream().write(text.getBytes(US_ASCII));
  }

  /** Reads a whole response. */
  private static int status(Socket socket) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    String first = in.readLine();
    long length = 0;
    for (String line = first; line != null && !line.isEmpty(); line = in.readLine()) {
      if (line.startsWith("content-length: ")) {
        length = Long.parseLong(line.substring(16));
      }
    }
    return first == null || in.skip(length) < length
        ? NO_RESPONSE
        : Integer.parseInt(first.substring(9, 12));
  }
}
