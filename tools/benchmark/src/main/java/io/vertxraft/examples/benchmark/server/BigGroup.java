package io.vertxraft.examples.benchmark.server;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.NodeState;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotActivity;
import io.vertxraft.examples.benchmark.member.Directories;
import io.vertxraft.examples.harness.FreePorts;
import io.vertxraft.examples.harness.ServerProcess;
import io.vertxraft.examples.harness.TcpProxy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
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
  private final Map<String, ServerProcess> servers = new LinkedHashMap<>();
  private final Map<String, TcpProxy> links = new LinkedHashMap<>();

  /**
   * Describes members that take snapshots only on request, without starting them.
   *
   * @param server the jar of the key-value server
   */
  BigGroup(Path server, int heapMib, long linkBytesPerSecondMax) throws IOException {
    Map<String, Integer> ports = new LinkedHashMap<>();
    for (String id : IDS) {
      ports.put(id, FreePorts.next());
      links.put(
          id, new TcpProxy(0, ports.get(id)).bytesPerSecondMax(linkBytesPerSecondMax).start());
    }
    List<String> jvmOptions =
        List.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m", "-XX:+AlwaysPreTouch");
    for (String id : IDS) {
      List<String> members = new ArrayList<>();
      for (String other : IDS) {
        boolean overLink = !other.equals(id) && (id.equals("n3") || other.equals("n3"));
        members.add(
            other + "=127.0.0.1:" + (overLink ? links.get(other).port() : ports.get(other)));
      }
      servers.put(
          id,
          new ServerProcess(id, directory, server, jvmOptions)
              .set("--bootstrap", "auto")
              .set("--members", String.join(",", members))
              .set("--election-timeout-ms", "5000")
              .set("--store-bytes-max", Long.toString(1L << 40))
              .set("--snapshot-entries", "0")
              .set("--snapshot-log-bytes", "0")
              .set("--snapshot-interval-s", "0")
              .set("--snapshot-retain-entries", "0"));
    }
  }

  int httpPort(String id) {
    return servers.get(id).httpPort();
  }

  /** The value that a member has of a key. */
  byte[] value(String id, String path) throws IOException {
    return servers.get(id).get(path).body();
  }

  void start(String id) throws IOException {
    servers.get(id).start();
  }

  void kill(String id) {
    servers.get(id).kill();
  }

  long pid(String id) {
    return servers.get(id).process().handle().pid();
  }

  RaftStatus status(String id) throws IOException {
    return new RaftStatus(state(id).getJsonObject("status"));
  }

  String leader() throws IOException {
    return state("n1").getString("leaderId");
  }

  private JsonObject state(String id) throws IOException {
    return new JsonObject(Buffer.buffer(servers.get(id).get("/raft/api/v1/state").body()));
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
                HttpResponse<byte[]> answer = servers.get(id).call("POST", "/admin/snapshot", "");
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
    servers.values().forEach(ServerProcess::kill);
    links.values().forEach(TcpProxy::close);
    Directories.delete(directory);
  }
}
