package io.vertxraft.examples.guide;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftStatus;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three {@link OrdersMember} processes with the default options and a small heap. */
final class OrdersGroup implements AutoCloseable {
  static final int HEAP_MIB = Integer.getInteger("large.heapMib", 128);

  /** The optimizing compiler repays its time only in a larger run. */
  private static final int COMPILER_LEVEL = Integer.getInteger("large.heaps") == null ? 1 : 4;

  /** An operation on the whole state may take this long. */
  static final Duration PATIENCE = Await.scaled(Duration.ofMinutes(15));

  final class Member {
    final String id;
    private final int port = FreePorts.next();
    private final int apiPort = FreePorts.next();
    private final int operationsPort = FreePorts.next();
    private int release = 1;
    private int starts;
    ManagedProcess process;

    Member(String id) {
      this.id = id;
    }

    Path data() {
      return directory.resolve(id);
    }

    void start(int newRelease) throws IOException {
      release = newRelease;
      JsonObject options =
          JsonObject.of("nodeId", id, "members", addresses(), "clusterId", clusterId)
              .put("data", data().toString())
              .put("transport", JsonObject.of("serveClients", true))
              .put("console", JsonObject.of("port", operationsPort, "actions", true));
      process =
          java("-ea", "-XX:+UseG1GC", OrdersMember.class.getName(), options.encode())
              .arguments(Integer.toString(apiPort), Integer.toString(release))
              .start(directory.resolve(id + "-" + ++starts + ".log"));
    }

    void start() throws IOException {
      start(release);
    }

    /** Returns the reply, or null if the call has failed. */
    String tryCall(String path) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + apiPort + "/" + path)).build();
      return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
          .handle(
              (reply, failure) ->
                  failure == null && reply.statusCode() == 200 ? reply.body() : null)
          .join();
    }

    /** Repeats a call until it succeeds. */
    String call(String path) throws IOException, InterruptedException {
      AtomicReference<String> reply = new AtomicReference<>();
      process.await(
          path + " on " + id, PATIENCE, () -> reply.updateAndGet(old -> tryCall(path)) != null);
      return reply.get();
    }

    /** Returns the status, or null. */
    RaftStatus status() {
      String json = tryCall("status");
      return json == null ? null : new RaftStatus(new JsonObject(json));
    }

    /** Returns the files below a directory of the data directory. */
    List<Path> files(String below) throws IOException {
      try (Stream<Path> all = Files.walk(data().resolve(below))) {
        return all.filter(Files::isRegularFile).sorted().toList();
      } catch (UncheckedIOException deletedMeanwhile) {
        return files(below);
      }
    }
  }

  final List<Member> members;
  private final Path directory;
  private final String clusterId;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  OrdersGroup(Path directory, String clusterId, String... ids) {
    this.directory = directory;
    this.clusterId = clusterId;
    this.members = Stream.of(ids).map(Member::new).toList();
  }

  String addresses() {
    return members.stream()
        .map(each -> each.id + "=127.0.0.1:" + each.port)
        .collect(Collectors.joining(","));
  }

  Member leader() {
    return Await.value(
        "a leader",
        () -> {
          for (Member each : members) {
            RaftStatus status = each.status();
            if (status != null && status.isLeaderReady()) {
              return each;
            }
          }
          return null;
        });
  }

  Member follower() {
    return members.get((members.indexOf(leader()) + 1) % members.size());
  }

  /** Runs {@code raftctl} against the first member. */
  void raftctl(String... arguments) throws IOException, InterruptedException {
    java("io.vertxraft.cli.RaftCtl")
        .arguments(arguments)
        .environment(Map.of("RAFTCTL_URL", "127.0.0.1:" + members.get(0).operationsPort))
        .runChecked();
  }

  private Launcher java(String... arguments) {
    return Launcher.jdkTool("java")
        .arguments(
            "-XX:TieredStopAtLevel=" + COMPILER_LEVEL,
            "-Xmx" + HEAP_MIB + "m",
            "-XX:+ExitOnOutOfMemoryError")
        .arguments("-cp", System.getProperty("java.class.path"))
        .arguments(arguments)
        .directory(directory);
  }

  @Override
  public void close() {
    members.stream().filter(each -> each.process != null).forEach(each -> each.process.close());
  }
}
