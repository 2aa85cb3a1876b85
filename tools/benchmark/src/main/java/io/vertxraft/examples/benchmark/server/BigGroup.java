package io.vertxraft.examples.benchmark.server;

import io.vertxraft.NodeState;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotActivity;
import io.vertxraft.examples.benchmark.member.Directories;
import io.vertxraft.examples.harness.FreePorts;
import io.vertxraft.examples.harness.TcpProxy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Members n1, n2 and n3 with a large map. Between n3 and the others are links that can be cut. */
final class BigGroup implements AutoCloseable {
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final long WAIT_SECONDS_MAX = 900;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Path directory = Files.createTempDirectory("raft-bench-big");
  private final Map<String, ServerProcess> running = new LinkedHashMap<>();
  private final Map<String, Integer> peerPorts = new LinkedHashMap<>();
  private final Map<String, Integer> httpPorts = new LinkedHashMap<>();
  private final Map<String, TcpProxy> links = new LinkedHashMap<>();
  private final Path server;
  private final int heapMib;

  /**
   * Nothing runs yet.
   *
   * @param server the jar of the key-value server
   */
  BigGroup(Path server, int heapMib, long linkBytesPerSecondMax) throws IOException {
    this.server = server;
    this.heapMib = heapMib;
    Iterator<Integer> ports = FreePorts.find(2 * IDS.size()).iterator();
    for (String id : IDS) {
      peerPorts.put(id, ports.next());
      httpPorts.put(id, ports.next());
      links.put(
          id, new TcpProxy(0, peerPorts.get(id)).bytesPerSecondMax(linkBytesPerSecondMax).start());
    }
  }

  int httpPort(String id) {
    return httpPorts.get(id);
  }

  /** The value that a member has of a key. */
  byte[] value(String id, String key) throws IOException {
    return ServerProcess.call("GET", httpPort(id), "/kv/" + key).body();
  }

  /** Starts a member that takes snapshots only on request. */
  void start(String id) throws IOException {
    List<String> members = new ArrayList<>();
    for (String other : IDS) {
      boolean overLink = !other.equals(id) && (id.equals("n3") || other.equals("n3"));
      int port = overLink ? links.get(other).port() : peerPorts.get(other);
      members.add(String.format(Locale.ROOT, "%s=127.0.0.1:%d", other, port));
    }
    running.put(
        id,
        ServerProcess.start(
            server,
            directory.resolve(id + ".log"),
            List.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m", "-XX:+AlwaysPreTouch"),
            List.of(
                "--id",
                id,
                "--members",
                String.join(",", members),
                "--http",
                "127.0.0.1:" + httpPort(id),
                "--data",
                directory.resolve(id).toString(),
                "--election-timeout-ms",
                "5000",
                "--store-bytes-max",
                Long.toString(1L << 40),
                "--snapshot-entries",
                "0",
                "--snapshot-log-bytes",
                "0",
                "--snapshot-interval-s",
                "0",
                "--snapshot-retain-entries",
                "0")));
  }

  void kill(String id) throws IOException {
    running.remove(id).kill();
  }

  long pid(String id) {
    return running.get(id).pid();
  }

  RaftStatus status(String id) throws IOException {
    return new RaftStatus(ServerProcess.state(httpPort(id)).getJsonObject("status"));
  }

  String leader() throws IOException {
    return ServerProcess.state(httpPort("n1")).getString("leaderId");
  }

  /** A condition on a member's status. */
  interface Wanted {
    boolean of(RaftStatus status);
  }

  /** Waits until a member's status meets a condition. */
  RaftStatus await(String id, Wanted wanted) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
    while (System.nanoTime() < deadline) {
      RaftStatus status = statusIfItServes(id);
      if (status != null && status.getState() == NodeState.FAILED) {
        throw new IllegalStateException(id + " has failed: " + status.getFailure());
      }
      if (status != null && wanted.of(status)) {
        return status;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    throw new IllegalStateException(id + " reports " + statusIfItServes(id));
  }

  RaftStatus statusIfItServes(String id) {
    try {
      return status(id);
    } catch (IOException notYet) {
      return null;
    }
  }

  /** Waits until a member knows a leader and has applied what its log held. */
  RaftStatus awaitReady(String id) throws IOException {
    return await(id, status -> status.getLeaderId() != null && !status.isRecovering());
  }

  /** Starts a snapshot, and returns the number of snapshots that the member had saved before. */
  long beginSnapshot(String id) throws IOException {
    long before = status(id).getSnapshots().getSaved();
    Thread caller =
        new Thread(
            () -> {
              try {
                HttpResponse<byte[]> answer =
                    ServerProcess.call("POST", httpPort(id), "/admin/snapshot");
                if (answer.statusCode() >= 300) {
                  String why = new String(answer.body(), StandardCharsets.UTF_8);
                  System.out.println(id + " took no snapshot: " + why);
                }
              } catch (IOException e) {
                System.out.println(id + " took no snapshot: " + e);
              }
            },
            "snapshot-" + id);
    caller.setDaemon(true);
    caller.start();
    return before;
  }

  RaftStatus awaitSnapshot(String id, long savedBefore) throws IOException {
    return await(
        id,
        status ->
            status.getSnapshots().getSaved() > savedBefore
                && status.getSnapshots().getActivity() == SnapshotActivity.IDLE);
  }

  RaftStatus snapshot(String id) throws IOException {
    return awaitSnapshot(id, beginSnapshot(id));
  }

  void cutLinks() {
    links.values().forEach(TcpProxy::cut);
  }

  void healLinks() {
    links.values().forEach(TcpProxy::heal);
  }

  /** Returns the bytes that n3 has received over the links, on connections in both directions. */
  long bytesToThird() {
    return links.get("n1").bytesFromTarget()
        + links.get("n2").bytesFromTarget()
        + links.get("n3").bytesToTarget();
  }

  /** Corrupts a byte in the middle of the largest file of a member's newest snapshot. */
  void damageNewestSnapshot(String id) throws IOException {
    Path newest;
    try (Stream<Path> all = Files.walk(directory.resolve(id))) {
      newest =
          all.filter(path -> path.getFileName().toString().matches("snapshot_\\d{20}"))
              .max(Comparator.naturalOrder())
              .orElseThrow();
    }
    try (Stream<Path> files = Files.walk(newest)) {
      Path largest =
          files
              .filter(Files::isRegularFile)
              .max(Comparator.comparingLong(file -> file.toFile().length()))
              .orElseThrow();
      try (RandomAccessFile file = new RandomAccessFile(largest.toFile(), "rw")) {
        file.seek(file.length() / 2);
        int old = file.read();
        file.seek(file.length() / 2);
        file.write(~old);
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (String id : List.copyOf(running.keySet())) {
      kill(id);
    }
    links.values().forEach(TcpProxy::close);
    Directories.delete(directory);
  }
}
