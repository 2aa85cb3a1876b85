package io.vertxraft.examples.endurance.cluster;

import io.vertx.core.json.JsonObject;
import io.vertxraft.examples.harness.FreePorts;
import io.vertxraft.examples.harness.Launcher;
import io.vertxraft.examples.harness.ManagedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The standalone voters of a cluster, each a process with its data on disk. */
final class Voters implements AutoCloseable {
  private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(5);

  private final Settings settings;
  private final Links links;
  private final Path directory;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Voter> members = new ArrayList<>();
  private final Map<Voter, ManagedProcess> processes = new ConcurrentHashMap<>();
  private String founders;
  private int created;

  record Voter(String id, int port, int httpPort) {
    String member() {
      return id + "=" + Links.PUBLIC_HOST + ":" + port;
    }

    String http() {
      return Links.PRIVATE_HOST + ":" + httpPort;
    }
  }

  Voters(Settings settings, Links links, Path directory) {
    this.settings = settings;
    this.links = links;
    this.directory = directory;
  }

  void bootstrap() throws IOException, InterruptedException {
    Stream.generate(this::newVoter).limit(3).forEach(members::add);
    founders = seeds();
    for (Voter voter : members) {
      launch(voter, List.of());
    }
    awaitHealthy();
  }

  private Voter newVoter() {
    return new Voter("n" + ++created, FreePorts.next(), FreePorts.next());
  }

  List<Voter> members() {
    return List.copyOf(members);
  }

  /** Returns the current members as a value of the option {@code members}. */
  String seeds() {
    return members.stream().map(Voter::member).collect(Collectors.joining(","));
  }

  void start(Voter voter) throws IOException {
    launch(
        voter,
        List.of("--bootstrap", "never", "--address", Links.PUBLIC_HOST + ":" + voter.port()));
  }

  private void launch(Voter voter, List<String> flags) throws IOException {
    links.open(voter.port());
    processes.put(
        voter,
        Launcher.jar(settings.coordinator(), Cluster.JVM_OPTIONS)
            .arguments("--id", voter.id(), "--members", founders, "--http", voter.http())
            .arguments("--bind", Links.PRIVATE_HOST + ":" + voter.port())
            .arguments("--data", directory.resolve(voter.id()).toString())
            .arguments("--election-timeout-ms", "1000")
            .arguments(flags)
            .start(directory.resolve(voter.id() + ".log")));
  }

  void kill(Voter voter) {
    links.close(voter.port());
    processes.remove(voter).close();
  }

  /** Leaves a killed voter without its data. */
  void loseDirectory(Voter voter) throws IOException {
    Files.move(directory.resolve(voter.id()), directory.resolve(voter.id() + "-lost"));
  }

  void signalAll(String signal) throws IOException, InterruptedException {
    for (ManagedProcess process : processes.values()) {
      process.signal(signal);
    }
  }

  /** Replaces a member with a new process. */
  void replace(Voter old) throws IOException, InterruptedException {
    Voter next = startNew();
    raftctl("members", "replace", old.id(), next.member());
    members.add(next);
    members.remove(old);
    kill(old);
    awaitHealthy();
  }

  /** Removes all members but the leader. */
  void shrinkToOne() throws IOException, InterruptedException {
    Voter leader = leader();
    List<Voter> others = members.stream().filter(voter -> !voter.equals(leader)).toList();
    raftctl("members", "remove", others.get(0).id(), others.get(1).id(), "--yes");
    for (Voter voter : others) {
      members.remove(voter);
      kill(voter);
    }
  }

  void addTwo() throws IOException, InterruptedException {
    List<Voter> added = List.of(startNew(), startNew());
    raftctl("members", "add", added.get(0).member(), added.get(1).member());
    members.addAll(added);
    awaitHealthy();
  }

  private Voter startNew() throws IOException, InterruptedException {
    Voter voter = newVoter();
    start(voter);
    await(voter, "/health/live");
    return voter;
  }

  private void raftctl(String... words) throws IOException, InterruptedException {
    String urls = members.stream().map(Voter::http).collect(Collectors.joining(","));
    Launcher.jar(settings.raftctl(), Cluster.JVM_OPTIONS)
        .environment(Map.of("RAFTCTL_URL", urls))
        .arguments(words)
        .runChecked();
  }

  void awaitHealthy() throws IOException, InterruptedException {
    for (Voter voter : members) {
      await(voter, "/health");
    }
  }

  private void await(Voter voter, String path) throws IOException, InterruptedException {
    processes
        .get(voter)
        .await("200 from " + path, settings.patience(), () -> get(voter, path).statusCode() == 200);
  }

  Voter leader() throws IOException, InterruptedException {
    awaitHealthy();
    String id =
        new JsonObject(get(members.get(0), "/raft/api/v1/state").body()).getString("leaderId");
    return members.stream()
        .filter(voter -> voter.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new IOException("the voters have no leader"));
  }

  private HttpResponse<String> get(Voter voter, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://" + voter.http() + path);
    return http.send(
        HttpRequest.newBuilder(uri).timeout(HTTP_TIMEOUT).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    processes.values().forEach(ManagedProcess::close);
  }
}
