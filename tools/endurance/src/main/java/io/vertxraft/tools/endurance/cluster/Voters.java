package io.vertxraft.tools.endurance.cluster;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The standalone voters of a cluster, each a process with its data on disk. */
final class Voters implements AutoCloseable {
  private final Settings settings;
  private final Links links;
  private final Path directory;
  private final List<Voter> members = new ArrayList<>();
  private final List<ServerProcess> created = new ArrayList<>();
  private String founders;

  record Voter(ServerProcess server, int port) {
    String id() {
      return server.id();
    }

    String member() {
      return id() + "=" + Links.PUBLIC_HOST + ":" + port;
    }

    String http() {
      return Links.PRIVATE_HOST + ":" + server.httpPort();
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
    members.get(0).server().requestBootstrap();
    for (Voter voter : members) {
      launch(voter);
    }
    awaitHealthy();
  }

  private Voter newVoter() {
    String id = "n" + (created.size() + 1);
    int port = FreePorts.next();
    ServerProcess server =
        new ServerProcess(id, directory, settings.coordinator(), Cluster.JVM_OPTIONS)
            .set("--bind", Links.PRIVATE_HOST + ":" + port)
            .set("--election-timeout-ms", "1000");
    created.add(server);
    return new Voter(server, port);
  }

  List<Voter> members() {
    return List.copyOf(members);
  }

  /** Returns the current members as a value of the option {@code members}. */
  String seeds() {
    return members.stream().map(Voter::member).collect(Collectors.joining(","));
  }

  void start(Voter voter) throws IOException {
    voter.server().set("--address", Links.PUBLIC_HOST + ":" + voter.port());

    launch(voter);
  }

  private void launch(Voter voter) throws IOException {
    links.open(voter.port());
    voter.server().set("--members", founders).start();
  }

  void kill(Voter voter) {
    links.close(voter.port());
    voter.server().kill();
  }

  /** Leaves a killed voter without its data. */
  void loseDirectory(Voter voter) throws IOException {
    Files.move(voter.server().data(), directory.resolve(voter.id() + "-lost"));
  }

  void signalAll(String signal) throws IOException, InterruptedException {
    for (Voter voter : members) {
      voter.server().process().signal(signal);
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
    voter
        .server()
        .process()
        .await(
            "200 from " + path,
            settings.patience(),
            () -> voter.server().get(path).statusCode() == 200);
  }

  /** Waits for a member that leads. The console's state is a sample, and can predate a transfer. */
  Voter leader() throws IOException, InterruptedException {
    awaitHealthy();
    AtomicReference<Voter> leader = new AtomicReference<>();
    members
        .get(0)
        .server()
        .process()
        .await(
            "a leader among the voters",
            settings.patience(),
            () -> {
              for (Voter voter : members) {
                if (leads(voter)) {
                  leader.set(voter);
                }
              }
              return leader.get() != null;
            });
    return leader.get();
  }

  private static boolean leads(Voter voter) throws IOException, InterruptedException {
    JsonObject health = new JsonObject(Buffer.buffer(voter.server().get("/health").body()));
    JsonObject data = health.getJsonArray("checks").getJsonObject(0).getJsonObject("data");
    return "LEADER".equals(data.getString("role"));
  }

  @Override
  public void close() {
    created.forEach(ServerProcess::kill);
  }
}
