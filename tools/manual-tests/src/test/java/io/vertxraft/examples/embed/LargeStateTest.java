package io.vertxraft.examples.embed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.ApplyOptions;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.examples.embed.LargeStateMember.Account;
import io.vertxraft.examples.embed.LargeStateMember.Find;
import io.vertxraft.examples.embed.LargeStateMember.Open;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Snapshots, a restart and an added member with real processes and a large JSON state. The property
 * {@code app.entries} sets its size.
 */
@Tag("long")
@Tag("extended")
class LargeStateTest {
  private static final int ENTRIES = Integer.getInteger("app.entries", 50_000);

  /** The property {@code app.jar} puts another release of the library in front. */
  private static final String CLASS_PATH =
      Stream.of(System.getProperty("app.jar"), System.getProperty("java.class.path"))
          .filter(Objects::nonNull)
          .collect(Collectors.joining(File.pathSeparator));

  private static final int BATCH = 500;

  /** Below the limit at which the client rejects calls. */
  private static final int IN_FLIGHT_MAX = 500;

  private static final Duration WAIT = Duration.ofMinutes(4);

  /** The map's node and slot, the key and the record. */
  private static final long ENTRY_BYTES = 120;

  /** What a member needs whatever its state, including the log cache and the reply cache. */
  private static final long FIXED_MIB = 80;

  private static final long STATE_MIB = (ENTRIES * ENTRY_BYTES) >> 20;

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Integer> peerPorts = Stream.generate(FreePorts::next).limit(4).toList();
  private final List<Integer> httpPorts = Stream.generate(FreePorts::next).limit(4).toList();
  private final Map<Integer, ManagedProcess> processes = new TreeMap<>();
  private final String members = member(0) + "," + member(1) + "," + member(2);
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    processes.values().forEach(ManagedProcess::close);
    vertx.close().await();
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void snapshotsRestartsAndAddedMembersBlockNoEventLoopAndFitInTwiceTheState() throws Exception {
    start(0, 1, 2);
    RemoteApp bank = RaftApp.connect(vertx, LargeStateMember.MODEL, members);
    report("empty", 0);
    fill(bank, 0, ENTRIES - BATCH);
    snapshotAll();
    fill(bank, ENTRIES - BATCH, ENTRIES);
    snapshotAll();
    report("filled and saved", 0);

    processes.get(0).kill();
    processes.get(0).awaitExit(WAIT);
    start(0);
    awaitSize(0);
    report("restarted", 0);

    start(3);
    await(1, "/add/" + member(3), "added");
    awaitSize(3);
    assertThat(new JsonObject(get(3, "/status")).getLong("firstIndex")).isGreaterThan(1);
    await(1, "/check", "[\"AGREES\",\"AGREES\",\"AGREES\",\"AGREES\"]");
    assertThat(bank.read(new Find(id(ENTRIES - 1))).await()).isEqualTo(account(ENTRIES - 1));
    for (int i = 0; i < 4; i++) {
      report(i == 3 ? "added" : "at the end", i);
      assertThat(processes.get(i).output()).doesNotContain("OutOfMemoryError");
    }
  }

  /**
   * A benchmark. Writes are due every 5 ms, and their latency counts from then, so a pause affects
   * every write that it delays.
   */
  @Test
  @EnabledIfSystemProperty(named = "app.seconds", matches = "[0-9]+")
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void reportsTheLatencyOfSteadyWrites() throws Exception {
    start(0, 1, 2);
    RemoteApp bank = RaftApp.connect(vertx, LargeStateMember.MODEL, members);
    fill(bank, 0, ENTRIES);
    snapshotAll();
    ApplyOptions patient = new ApplyOptions().setTimeoutMs(WAIT.toMillis());
    long begun = System.nanoTime();
    List<Future<Long>> writes = new ArrayList<>();
    for (int i = 0; i < Integer.getInteger("app.seconds") * 200; i++) {
      long due = begun + TimeUnit.MILLISECONDS.toNanos(5L * i);
      LockSupport.parkNanos(due - System.nanoTime());
      if (i >= IN_FLIGHT_MAX) {
        writes.get(i - IN_FLIGHT_MAX).await();
      }
      writes.add(
          bank.apply(new Open(id(i % ENTRIES), account(i)), patient)
              .map(size -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - due)));
    }
    long[] ms = writes.stream().mapToLong(write -> write.await()).sorted().toArray();
    System.out.printf(
        Locale.ROOT,
        "%,d writes: p50 %d ms, p99 %d ms, longest %d ms%n",
        ms.length,
        ms[ms.length / 2],
        ms[ms.length / 100 * 99],
        ms[ms.length - 1]);
    awaitSize(0);
  }

  private static String id(int i) {
    return "account-" + i;
  }

  private static Account account(int i) {
    return new Account(i * 1_000L, i % 100);
  }

  private static void fill(RemoteApp bank, int from, int to) {
    ArrayDeque<Future<?>> inFlight = new ArrayDeque<>();
    for (int first = from; first < to; first += BATCH) {
      inFlight.add(
          bank.applyEach(
              IntStream.range(first, Math.min(to, first + BATCH))
                  .mapToObj(i -> new Open(id(i), account(i)))
                  .toList(),
              new ApplyOptions().setTimeoutMs(WAIT.toMillis())));
      if (inFlight.size() == 4) {
        inFlight.poll().await();
      }
    }
    inFlight.forEach(batch -> batch.await());
  }

  private void snapshotAll() throws Exception {
    for (int i = 0; i < 3; i++) {
      await(i, "/size", "");
      System.out.println("n" + (i + 1) + " snapshot: " + await(i, "/snapshot", "TAKEN"));
    }
  }

  private void report(String when, int index) throws Exception {
    JsonObject jvm = new JsonObject(get(index, "/jvm"));
    System.out.println("n" + (index + 1) + " " + when + ": " + jvm);
    assertThat(jvm.getLong("onEventLoop")).as("serializations on an event loop").isZero();
    assertThat(jvm.getLong("longestTaskMs")).as("the limit of Vert.x").isLessThan(2_000);
    assertThat(jvm.getLong("heapMiB")).isLessThan(FIXED_MIB + STATE_MIB);
  }

  private String member(int index) {
    return "n" + (index + 1) + "=127.0.0.1:" + peerPorts.get(index);
  }

  private void start(int... indexes) throws Exception {
    for (int index : indexes) {
      String nodeId = "n" + (index + 1);
      Map<String, String> environment =
          Map.of(
              "RAFT_NODE_ID",
              nodeId,
              "RAFT_MEMBERS",
              members,
              "RAFT_ADDRESS",
              index == 3 ? "127.0.0.1:" + peerPorts.get(index) : "",
              "RAFT_BOOTSTRAP",
              index == 3 ? "never" : "auto",
              "RAFT_DATA",
              directory.resolve(nodeId).toString(),
              "RAFT_TRANSPORT_SERVE_CLIENTS",
              "true",
              "RAFT_SNAPSHOTS_RETAIN_ENTRIES",
              "0",
              "RAFT_STORAGE_STALL_MS",
              "60s");
      processes.put(
          index,
          Launcher.jdkTool("java")
              .arguments(Launcher.LIGHT_JVM)
              .arguments("-Xmx" + (FIXED_MIB + 2 * STATE_MIB) + "m", "-XX:+ExitOnOutOfMemoryError")
              .arguments("-cp", CLASS_PATH)
              .arguments(LargeStateMember.class.getName(), httpPorts.get(index).toString())
              .environment(environment)
              .start(Files.createTempFile(directory, nodeId, ".log")));
    }
    for (int index : indexes) {
      processes.get(index).awaitOutput("listening for commands", WAIT);
    }
  }

  private void awaitSize(int index) throws Exception {
    assertThat(await(index, "/size", "")).isEqualTo(Integer.toString(ENTRIES));
  }

  /** Repeats a command until it succeeds with a reply that contains the text. */
  private String await(int index, String path, String text) throws Exception {
    String[] reply = new String[1];
    processes
        .get(index)
        .await(
            path + " with " + text,
            WAIT,
            () -> {
              reply[0] = get(index, path);
              return !reply[0].startsWith("{\"error\"") && reply[0].contains(text);
            });
    return reply[0];
  }

  private String get(int index, String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + httpPorts.get(index) + path);
    return http.send(
            HttpRequest.newBuilder(uri).timeout(WAIT).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }
}
