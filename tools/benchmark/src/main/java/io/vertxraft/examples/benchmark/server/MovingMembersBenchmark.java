package io.vertxraft.examples.benchmark.server;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.examples.benchmark.member.Directories;
import io.vertxraft.examples.harness.FreePorts;
import io.vertxraft.examples.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures the effect on clients of replacing all three members at once, and back again. Each
 * member is a process with its own directory.
 */
@Command(
    name = "raft-bench.jar members",
    description = "Measures the effect on clients of replacing all members at once.",
    mixinStandardHelpOptions = true)
public final class MovingMembersBenchmark implements Callable<Integer> {
  private static final List<String> FIRST = List.of("n1", "n2", "n3");
  private static final List<String> SECOND = List.of("n4", "n5", "n6");
  private static final int WAIT_SECONDS_MAX = 60;

  /**
   * JIT compilation in new processes takes a minute. On a shared machine it would dominate the
   * measurement.
   */
  private static final List<String> JVM_OPTIONS =
      List.of("-Xms512m", "-Xmx512m", "-XX:+AlwaysPreTouch", "-XX:TieredStopAtLevel=1");

  private static final int VALUE_BYTES = 4096;
  private static final int FILL_WINDOW = 64;

  @Mixin private ServerJar server;

  @Option(
      names = "--in-flight",
      defaultValue = "16",
      description = "writes in flight (${DEFAULT-VALUE})")
  private int inFlight;

  @Option(
      names = "--rate",
      defaultValue = "300",
      description =
          "offered writes per second, below this machine's capacity; 0 for unlimited"
              + " (${DEFAULT-VALUE})")
  private int rate;

  @Option(
      names = "--state-mib",
      defaultValue = "0",
      description =
          "state before the first change, in MiB; only new members have to download it"
              + " (${DEFAULT-VALUE})")
  private int stateMib;

  @Option(
      names = "--rounds",
      defaultValue = "6",
      description = "how often all members are replaced (${DEFAULT-VALUE})")
  private int rounds;

  @Option(
      names = "--seconds",
      defaultValue = "5",
      description = "how long writes are counted before each change (${DEFAULT-VALUE})")
  private int seconds;

  @Option(
      names = "--warm-up",
      defaultValue = "20",
      description = "seconds of writes before the first change (${DEFAULT-VALUE})")
  private int warmUp;

  private final Map<String, ServerProcess> running = new LinkedHashMap<>();
  private final Map<String, Integer> peerPorts = new LinkedHashMap<>();

  private MovingMembersBenchmark() {}

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new MovingMembersBenchmark()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    Path jar = server.require();
    Path directory = Files.createTempDirectory("raft-bench-members");
    try {
      FIRST.forEach(id -> peerPorts.put(id, FreePorts.next()));
      SECOND.forEach(id -> peerPorts.put(id, FreePorts.next()));
      for (String id : peerPorts.keySet()) {
        start(id, directory, jar);
      }
      return measure();
    } finally {
      running.values().forEach(ServerProcess::kill);
      Directories.delete(directory);
    }
  }

  private int measure() throws Exception {
    fill();
    try (PersistentWrites writes = new PersistentWrites(httpPorts(), inFlight, rate)) {
      await(writes);
      sleep(warmUp);
      for (int round = 0; round < rounds; round++) {
        long from = System.nanoTime();
        sleep(seconds);
        long begun = System.nanoTime();
        move(round % 2 == 0 ? SECOND : FIRST, round % 2 == 0 ? FIRST : SECOND);
        long ended = System.nanoTime();
        double before = writes.perSecond(from, begun);
        double during = writes.perSecond(begun, ended);
        say(
            "round %d: replaced in %.2f s, longest write gap %.0f ms, %,.0f writes/s, %.2f"
                + " of the baseline",
            round + 1,
            (ended - begun) / 1e9,
            writes.longestPauseMillis(begun, ended + TimeUnit.SECONDS.toNanos(1)),
            during,
            during / before);
      }
      writes.stop();
      long lost = writes.countMissing(running.get((rounds % 2 == 0 ? FIRST : SECOND).get(0)));
      say("%,d writes acknowledged, %,d of them missing afterwards", writes.count(), lost);
      return lost == 0 ? 0 : 1;
    }
  }

  /** Writes the state that new members must download. */
  private void fill() throws Exception {
    if (stateMib == 0) {
      return;
    }
    try (PersistentWrites first = new PersistentWrites(httpPorts(), 1, 1)) {
      await(first);
    }
    Vertx vertx = Vertx.vertx();
    try {
      new SteadyWrites(vertx, httpPorts().get(0), VALUE_BYTES, 0)
          .fill(Math.multiplyExact(stateMib, 1024 * 1024 / VALUE_BYTES), FILL_WINDOW);
    } finally {
      vertx.close().await();
    }
  }

  private void start(String id, Path directory, Path jar) throws IOException {
    ServerProcess member = new ServerProcess(id, directory, jar, JVM_OPTIONS);
    member.set("--members", addresses(FIRST));
    if (!FIRST.contains(id)) {
      member.set("--address", "127.0.0.1:" + peerPorts.get(id));
    }
    running.put(id, member);
    member.start();
  }

  private List<Integer> httpPorts() {
    return running.values().stream().map(ServerProcess::httpPort).toList();
  }

  private String addresses(List<String> ids) {
    return ids.stream()
        .map(id -> String.format(Locale.ROOT, "%s=127.0.0.1:%d", id, peerPorts.get(id)))
        .collect(Collectors.joining(","));
  }

  /** Replaces the members with one call, which returns when the old ones can be stopped. */
  private void move(List<String> next, List<String> present) throws IOException {
    JsonObject change = new JsonObject().put("add", addresses(next)).put("complete", true);
    ServerProcess member = running.get(present.get(0));
    byte[] body = member.call("POST", "/raft/api/v1/actions/members", change.encode()).body();
    JsonObject done = new JsonObject(Buffer.buffer(body));
    if (!"DONE".equals(done.getString("outcome"))) {
      throw new IllegalStateException("the members were not replaced: " + done.encode());
    }
  }

  private static void await(PersistentWrites writes) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
    while (writes.count() == 0) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("no write is served after " + WAIT_SECONDS_MAX + " s");
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
  }

  private static void sleep(int seconds) {
    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(seconds));
  }

  private static void say(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
