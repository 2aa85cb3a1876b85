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
import java.time.Duration;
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
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);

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
    Vertx vertx = Vertx.vertx();
    try {
      FIRST.forEach(id -> peerPorts.put(id, FreePorts.next()));
      SECOND.forEach(id -> peerPorts.put(id, FreePorts.next()));
      for (String id : peerPorts.keySet()) {
        start(id, directory, jar);
      }
      return measure(vertx);
    } finally {
      running.values().forEach(ServerProcess::kill);
      vertx.close().await();
      Directories.delete(directory);
    }
  }

  private int measure(Vertx vertx) throws IOException {
    // The state that new members must download. Its first write also waits for a leader.
    int stateKeys = Math.max(1, Math.multiplyExact(stateMib, 1024 * 1024 / VALUE_BYTES));
    new Writes(vertx, httpPorts(), VALUE_BYTES, Duration.ofMinutes(1)).fill(stateKeys, FILL_WINDOW);
    Writes writes = new Writes(vertx, httpPorts(), Integer.BYTES, ATTEMPT_TIMEOUT);
    writes.start(rate, inFlight, number -> stateKeys + (int) number);
    sleep(warmUp);
    for (int round = 0; round < rounds; round++) {
      long from = System.nanoTime();
      sleep(seconds);
      long begun = System.nanoTime();
      move(round % 2 == 0 ? SECOND : FIRST, round % 2 == 0 ? FIRST : SECOND);
      long ended = System.nanoTime();
      double before = perSecond(writes, from, begun);
      double during = perSecond(writes, begun, ended);
      say(
          "round %d: replaced in %.2f s, longest write gap %.0f ms, %,.0f writes/s, %.2f"
              + " of the baseline",
          round + 1,
          (ended - begun) / 1e9,
          longestGapMillis(writes, begun),
          during,
          during / before);
    }
    writes.stop();
    ServerProcess member = running.get((rounds % 2 == 0 ? FIRST : SECOND).get(0));
    long lost = 0;
    for (Writes.Acknowledged write : writes.acknowledged()) {
      byte[] value = member.get(Writes.path(write.key())).body();
      lost += Buffer.buffer(value).equals(writes.value(write.key())) ? 0 : 1;
    }
    say(
        "%,d writes acknowledged, %,d of them missing afterwards",
        writes.acknowledged().size(), lost);
    return lost == 0 ? 0 : 1;
  }

  private static double perSecond(Writes writes, long from, long to) {
    long count =
        writes.acknowledged().stream().filter(w -> w.at() - from >= 0 && w.at() - to < 0).count();
    return count / ((to - from) / 1e9);
  }

  /** Returns the longest time between two acknowledgements since {@code from}. */
  private static double longestGapMillis(Writes writes, long from) {
    long last = from;
    long longest = 0;
    for (Writes.Acknowledged write : writes.acknowledged()) {
      if (write.at() - from >= 0) {
        longest = Math.max(longest, write.at() - last);
        last = write.at();
      }
    }
    return longest / 1e6;
  }

  private void start(String id, Path directory, Path jar) throws IOException {
    ServerProcess member = new ServerProcess(id, directory, jar, JVM_OPTIONS);
    member.set("--members", addresses(FIRST)).set("--bootstrap", "auto");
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

  private static void sleep(int seconds) {
    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(seconds));
  }

  private static void say(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
