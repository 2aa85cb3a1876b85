package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.leveldb.SnapshotArchive;
import io.vertxraft.spi.StorageException;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The command line and the console understand each other: three members, a real server. */
class RealConsoleTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Map<String, RaftNode> nodes = new LinkedHashMap<>();
  private final Map<String, Remembered> states = new LinkedHashMap<>();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final ScriptedStreams streams = new ScriptedStreams();
  private String root;

  @BeforeEach
  void startThreeMembers() throws Exception {
    LocalNetwork network = new LocalNetwork();
    List<Member> members = new ArrayList<>();
    IDS.forEach(id -> members.add(new Member(id, "127.0.0.1", 7_000 + members.size())));
    Router router = Router.router(vertx);
    for (String id : IDS) {
      RaftVerticle verticle =
          new RaftVerticle(
              new RaftOptions()
                  .setBootstrap(Bootstrap.AUTO)
                  .setClusterId("shop")
                  .setGroupId("orders")
                  .setNodeId(id)
                  .setMembers(members),
              states.computeIfAbsent(id, key -> new Remembered()),
              new MemoryStorage(),
              network.transport());
      vertx.deployVerticle(verticle).await();
      nodes.put(id, verticle.node());
      RaftConsole console =
          RaftConsole.builder(vertx, verticle.node())
              .options(patient())
              .enableActions((request, action) -> Future.succeededFuture("ana"))
              .enableBackups()
              .build();
      router.route("/" + id + "/*").subRouter(console.router());
    }
    router.route("/read-only/*").subRouter(RaftConsole.create(vertx, nodes.get("n1")).router());
    router
        .route("/all/*")
        .subRouter(
            RaftConsole.groups(vertx, () -> List.of(nodes.get("n1")))
                .options(patient())
                .build()
                .router());
    int port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();
    root = "http://127.0.0.1:" + port + "/";
    for (int i = 0; i < 10; i++) {
      nodes.get(leader()).apply(Buffer.buffer("command " + i)).await();
    }
    // A quorum commits without the third member, which is reported until it has caught up.
    for (RaftNode node : nodes.values()) {
      node.whenReady().await();
    }
  }

  /** The console measures real time, and would report a paused member as silent. */
  private static RaftConsoleOptions patient() {
    return new RaftConsoleOptions().setSilentAfterMs(60_000);
  }

  /** Keeps its commands, and can save them. */
  private static final class Remembered implements StateMachine {
    private final List<String> commands = new CopyOnWriteArrayList<>();

    /** Delays the loading of snapshots. */
    private volatile Future<Void> loadMayEnd = Future.succeededFuture();

    @Override
    public int applicationVersion() {
      return 2;
    }

    @Override
    public Future<Long> stateChecksum() {
      return Future.succeededFuture((long) commands.hashCode());
    }

    @Override
    public Future<Void> loadSnapshot(io.vertxraft.SnapshotReader reader) {
      Future<Void> loaded =
          reader.load(
              saved -> {
                commands.clear();
                commands.addAll(saved.toString().lines().toList());
              });
      return loaded.compose(v -> loadMayEnd);
    }

    @Override
    public Future<List<Buffer>> apply(List<io.vertxraft.Command> batch) {
      List<Buffer> replies = new ArrayList<>();
      for (io.vertxraft.Command command : batch) {
        commands.add(command.payload().toString());
        replies.add(command.payload());
      }
      return Future.succeededFuture(replies);
    }

    @Override
    public Future<Void> saveSnapshot(io.vertxraft.SnapshotWriter writer) {
      return writer.write(Buffer.buffer(String.join("\n", commands)));
    }
  }

  @AfterEach
  void stop() throws Exception {
    vertx.close().await();
  }

  /** Waits until somebody leads and serves. */
  private String leader() throws Exception {
    return Await.value(
        "a leader that all members know",
        () -> {
          for (RaftNode node : nodes.values()) {
            if (node.status().await().isLeaderReady() && isKnownToAll(node.nodeId())) {
              return node.nodeId();
            }
          }
          return null;
        });
  }

  private boolean isKnownToAll(String leader) throws Exception {
    for (RaftNode node : nodes.values()) {
      if (!leader.equals(node.status().await().getLeaderId())) {
        return false;
      }
    }
    return true;
  }

  private String follower() throws Exception {
    String leader = leader();
    return IDS.stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
  }

  private int raftctl(String mount, String... arguments) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--url", root + mount));
    CommandLine commandLine = RaftCtl.commandLineFor(streams, arguments[0]);
    commandLine.setOut(new PrintWriter(out, true));
    commandLine.setErr(new PrintWriter(err, true));
    return commandLine.execute(all.toArray(String[]::new));
  }

  @Test
  void an_operator_looks_around() throws Exception {
    awaitOutput("Healthy", "n1", "status");
    assertThat(raftctl("n1", "watch", "--count", "3")).as("%s%s", out, err).isZero();
    assertThat(out.toString()).contains("Healthy: " + leader() + " has led term");

    assertThat(raftctl("n1", "status")).as("%s%s", out, err).isZero();
    assertThat(out.toString())
        .contains("group orders of cluster shop, seen from n1", "NODE", "ready")
        .contains("n1", "n2", "n3");

    assertThat(raftctl("n1", "explain")).isZero();
    assertThat(out.toString()).contains("tolerates 1 failure");

    assertThat(raftctl("n1", "what-if", "--down", "n2")).as("%s", err).isZero();
    assertThat(out.toString()).contains("n1,n2,n3");
    assertThat(raftctl("n1", "what-if", "--down", "n2,n3")).isEqualTo(ExitCodes.NO_LEADER);
    assertThat(raftctl("n1", "what-if", "--down", "n9")).isEqualTo(ExitCodes.USAGE);
    assertThat(err.toString()).contains("n9");
  }

  @Test
  void an_operator_transfers_leadership_and_takes_a_snapshot() throws Exception {
    String before = leader();
    String target = follower();

    String other = IDS.stream().filter(id -> !List.of(before, target).contains(id)).findAny().get();
    assertThat(raftctl(before, "transfer", "--to", target, "--dry-run"))
        .as("%s%s", out, err)
        .isZero();
    assertThat(out.toString()).contains("would: " + target);
    assertThat(leader()).isEqualTo(before);

    assertThat(raftctl(other, "transfer", "--to", target)).as("%s%s", out, err).isZero();
    assertThat(leader()).isEqualTo(target);

    assertThat(raftctl(before, "snapshot", "take")).as("%s%s", out, err).isZero();
    assertThat(nodes.get(before).status().await().getSnapshots().getLastIndex()).isPositive();

    assertThat(raftctl(before, "transfer", "--to", "n9")).isEqualTo(ExitCodes.USAGE);
    assertThat(err.toString()).contains("n9");
    assertThat(raftctl("read-only", "snapshot", "take")).isEqualTo(ExitCodes.REFUSED);
    assertThat(err.toString()).contains("is read-only");
  }

  @Test
  void a_read_only_console_names_the_option_that_enables_actions(@TempDir Path directory) {
    String file = directory.resolve("backup.zip").toString();
    for (String[] command : new String[][] {{"transfer"}, {"backup", file}}) {
      assertThat(raftctl("read-only", command)).as("%s", err).isEqualTo(ExitCodes.REFUSED);
      assertThat(err.toString()).contains("console.actions", "--admin-actions");
    }
  }

  @Test
  void an_operator_changes_the_mode_the_settings_and_the_leader_through_a_follower()
      throws Exception {
    String via = follower();

    assertThat(raftctl(via, "read-only", "on")).as("%s", err).isZero();
    assertThatThrownBy(() -> nodes.get(via).apply(Buffer.buffer("x")).await())
        .hasMessageContaining("read-only");
    assertThat(raftctl(via, "read-only", "off")).as("%s", err).isZero();
    nodes.get(via).apply(Buffer.buffer("x")).await();

    assertThat(raftctl(via, "settings", "set", "electionTimeoutMs=3s")).as("%s", err).isZero();
    assertThat(raftctl(via, "settings", "set", "snapshots.entries=7777", "--member", "n2"))
        .as("%s", err)
        .isZero();
    for (String wrong : List.of("electionTimeoutMs=1", "snapshots.kept=9", "colour=red", "x")) {
      assertThat(raftctl(via, "settings", "set", wrong, "--dry-run"))
          .as(wrong)
          .isEqualTo(ExitCodes.REFUSED);
    }
    assertThat(raftctl(via, "settings")).as("%s%s", out, err).isZero();
    assertThat(out.toString())
        .containsPattern("electionTimeoutMs +3000 +3000 +3000")
        .containsPattern("snapshots.entries +(\\d+) +7777 +\\1\\s");

    String candidate = follower();
    assertThat(raftctl(leader(), "election", candidate)).as("%s", err).isZero();
    assertThat(leader()).isEqualTo(candidate);
  }

  @Test
  void a_terminal_asks_before_fault_tolerance_drops() throws Exception {
    String leader = leader();
    String victim = follower();
    awaitOutput("Fault tolerance: 1 -> 0", leader, "members", "remove", victim, "--dry-run");
    streams.terminal = true;

    assertThat(raftctl(leader, "members", "remove", victim)).isEqualTo(ExitCodes.REFUSED);
    assertThat(out.toString()).contains("Voters: 3 -> 2", "Continue? [y/N]");
    assertThat(nodes.get(leader).membership().await().getVoters()).hasSize(3);

    streams.input = "y\n".getBytes(StandardCharsets.UTF_8);
    assertThat(raftctl(leader, "members", "remove", victim)).as("%s", err).isZero();
    assertThat(out.toString()).contains("Removed " + victim + "; it can be shut down.");
  }

  @Test
  void a_terminal_asks_again_if_the_members_change_before_the_answer() throws Exception {
    String leader = leader();
    List<String> others = IDS.stream().filter(id -> !id.equals(leader)).toList();
    String victim = others.get(0);
    awaitOutput("Fault tolerance: 1 -> 0", leader, "members", "remove", victim, "--dry-run");
    streams.terminal = true;
    streams.input = "y\n".getBytes(StandardCharsets.UTF_8);
    streams.beforeInput =
        () ->
            nodes
                .get(leader)
                .changeMembership(new MembershipChange().remove(others.get(1)))
                .await();

    assertThat(raftctl(leader, "members", "remove", victim)).as("%s", err).isZero();

    assertThat(out.toString())
        .containsSubsequence(
            "Voters: 3 -> 2", "Voters: 2 -> 1", "since the preview", "[y/N]", "Removed");
  }

  @Test
  void a_dry_run_gives_the_answer_of_the_action() throws Exception {
    String leader = leader();
    String learner = follower();
    Member seat = new Member(learner, "127.0.0.1", 7_000 + IDS.indexOf(learner));
    nodes.get(leader).changeMembership(new MembershipChange().addLearner(seat)).await();
    assertBothRefused(learner + " does not vote", leader, "transfer", "--to", learner);
    assertBothRefused(learner + " does not vote", leader, "election", learner);
    assertBothRefused("is the address of n1", leader, "members", "add", "n4=127.0.0.1:7000");

    nodes.get(learner).close().await();

    assertBothRefused(learner, leader, "settings", "set", "snapshots.entries=7777");
    assertThat(err.toString()).contains("start it, or change the other members");
    assertThat(nodes.get(leader).options().getSnapshots().getEntries()).isNotEqualTo(7777);
  }

  private void assertBothRefused(String why, String mount, String... command) {
    String[] dryRun =
        Stream.concat(Stream.of(command), Stream.of("--dry-run")).toArray(String[]::new);
    assertThat(raftctl(mount, dryRun)).as("%s", out).isEqualTo(ExitCodes.REFUSED);
    assertThat(out.toString()).contains(why);
    assertThat(raftctl(mount, command)).isEqualTo(ExitCodes.REFUSED);
    assertThat(err.toString()).contains(why);
  }

  @Test
  void a_stopped_member_is_moved() throws Exception {
    String leader = leader();
    String moved = follower();
    String[] move = {"members", "move", moved, "127.0.0.1:7"};
    awaitOutput(
        "New address: " + moved + "=127.0.0.1:7. Fault tolerance: 1 -> 0",
        leader,
        "members",
        "move",
        moved,
        "127.0.0.1:7",
        "--dry-run");
    nodes.get(moved).close().await();

    assertThat(raftctl(leader, move)).as("%s", err).isZero();
    assertThat(out.toString()).contains("Moved " + moved + ". Correct its address in the option");
    assertThat(raftctl(leader, move)).isZero();
    assertThat(out.toString()).contains("nothing changed");
    assertThat(raftctl(leader, "members", "move", moved, "nowhere")).isEqualTo(ExitCodes.REFUSED);
    assertThat(err.toString()).contains("does not have the form id=host:port");
  }

  private int offline(String... arguments) {
    out.getBuffer().setLength(0);
    return RaftCtl.commandLineFor(streams, arguments[0])
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(arguments);
  }

  private int restore(Path file, Path directory, String clusterId) {
    return offline(
        "restore",
        file.toString(),
        directory.toString(),
        "--cluster-id",
        clusterId,
        "--group-id",
        "orders",
        "--node-id",
        "m1",
        "--member",
        "m1");
  }

  @Test
  void a_backup_is_restored_as_a_new_group(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("backup.zip");
    Path volume = Files.createDirectories(directory.resolve("volume/lost+found")).getParent();

    assertThat(raftctl(follower(), "backup", file.toString())).as("%s", err).isZero();
    assertThat(raftctl("n1", "backup", file.toString())).isEqualTo(ExitCodes.USAGE);
    assertThat(raftctl("read-only", "backup", file + "2")).isEqualTo(ExitCodes.REFUSED);
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("backup.zip", "volume");
    assertThat(restore(file, volume, "shop")).isEqualTo(ExitCodes.USAGE);
    assertThat(restore(file, volume, "shop2")).as("%s", err).isZero();

    Remembered restored = new Remembered();
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(volume.toString()));
    RaftOptions options =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setClusterId("shop2")
            .setGroupId("orders")
            .setNodeId("m1")
            .addMember(new Member("m1", "127.0.0.1", 7_000));
    RaftNode node =
        RaftNode.create(vertx, options, restored, storage, new LocalNetwork().transport());
    try {
      node.start().await();
      node.whenReady().await();
      assertThat(restored.commands).hasSize(10).endsWith("command 9");
      assertThat(node.status().await().getGroupIdentity())
          .isNotEqualTo(nodes.get("n1").status().await().getGroupIdentity());
    } finally {
      node.close().await();
      storage.close().await();
    }
  }

  @Test
  void a_truncated_or_corrupt_backup_never_looks_good(@TempDir Path directory) throws Exception {
    assertThat(raftctl("n1", "backup", "-")).as("%s", err).isZero();
    assertThat(out.toString()).isEmpty();
    byte[] whole = streams.written.toByteArray();
    streams.input = whole;
    assertThat(offline("backup", "verify", "-")).as("%s", out).isZero();

    for (int length = 0; length < whole.length; length++) {
      ByteArrayInputStream part = new ByteArrayInputStream(whole, 0, length);
      assertThatThrownBy(() -> SnapshotArchive.verify(part, "part"))
          .as("%d bytes", length)
          .isInstanceOf(StorageException.class);
    }
    byte[] corrupt = whole.clone();
    corrupt[new String(whole, StandardCharsets.ISO_8859_1).indexOf("command 5")] ^= 1;
    streams.input = corrupt;
    assertThat(offline("backup", "verify", "-")).isEqualTo(ExitCodes.UNHEALTHY);

    assertThat(download(corrupt, whole.length, directory)).isEqualTo(ExitCodes.UNHEALTHY);
    assertThat(download(Arrays.copyOf(whole, whole.length - 1), whole.length, directory))
        .isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(directory).isEmptyDirectory();
  }

  private int download(byte[] sent, int declared, Path directory) throws IOException {
    try (ScriptedConsole faulty = new ScriptedConsole()) {
      faulty.on(
          "api/v1/backup",
          exchange -> {
            exchange.sendResponseHeaders(200, declared);
            exchange.getResponseBody().write(sent);
            exchange.getResponseBody().flush();
            exchange.close();
          });
      return offline(
          "backup",
          directory.resolve("b.zip").toString(),
          "--url",
          faulty.url(),
          "--timeout",
          "60");
    }
  }

  /** Repeats a command until its output has a text, because the console samples the members. */
  private void awaitOutput(String text, String mount, String... arguments) {
    Await.untilAsserted(
        "the output '" + text + "'",
        () -> {
          raftctl(mount, arguments);
          assertThat(out.toString()).contains(text);
        });
  }

  @Test
  void an_operator_finds_and_repairs_a_diverged_member() throws Exception {
    String leader = leader();
    String victim = follower();
    assertThat(raftctl(leader, "replicas", "check")).as("%s%s", out, err).isZero();
    assertThat(out.toString()).contains("VERDICT", "equal: n1, n2 and n3");
    awaitOutput("effective application version 2", leader, "status");
    awaitOutput("application-version", leader, "log");
    states.get(victim).commands.add("corrupt");

    assertThat(raftctl(leader, "replicas", "check", "--json")).isEqualTo(ExitCodes.UNHEALTHY);
    assertThat(new JsonObject(out.toString()).getJsonObject("result").getJsonArray("replicas"))
        .hasSize(3);
    assertThat(raftctl(leader, "replicas", "check")).isEqualTo(ExitCodes.UNHEALTHY);
    assertThat(out.toString()).containsPattern(victim + " +diverged +2 ");
    awaitOutput("CRITICAL  " + victim, leader, "status");
    assertThat(out.toString()).containsPattern(victim + " .* isolated .* 2 +diverged");
    assertThat(raftctl(leader, "replicas", "repair")).isEqualTo(ExitCodes.REFUSED);
    assertThat(err.toString()).contains("use the console of " + victim);
    assertThat(raftctl("read-only", "replicas", "repair")).isEqualTo(ExitCodes.REFUSED);

    assertThat(raftctl(victim, "replicas", "repair")).as("%s%s", out, err).isZero();
    assertThat(out.toString()).startsWith("the state of " + victim + " was replaced");
    assertThat(raftctl(victim, "replicas", "check")).as("%s%s", out, err).isZero();
  }

  @Test
  void a_repair_outlasts_one_request() throws Exception {
    String victim = follower();
    Promise<Void> loadMayEnd = Promise.promise();
    states.get(victim).loadMayEnd = loadMayEnd.future();
    vertx.setPeriodic(
        20,
        timer -> {
          if (err.toString().contains("in progress: the state and the snapshots of " + victim)) {
            loadMayEnd.tryComplete();
          }
        });

    assertThat(
            raftctl(
                victim,
                "replicas",
                "repair",
                "--member",
                victim,
                "--from",
                leader(),
                "--timeout",
                "60"))
        .as("%s%s", out, err)
        .isZero();
    assertThat(out.toString()).startsWith("the state of " + victim + " was replaced");
  }

  @Test
  void an_operator_reads_the_log() throws Exception {
    String leader = leader();

    assertThat(raftctl(leader, "log", "--from", "1", "-n", "5")).as("%s", err).isZero();
    assertThat(out.toString()).contains("INDEX", "configuration", "command", "applied");
    assertThat(out.toString())
        .contains("log of " + leader + ": entries 1 to", "payloads are hidden");
    assertThat(out.toString().lines()).hasSize(1 + 5 + 1);

    assertThat(raftctl(leader, "log", "--from", "1", "-n", "500", "--json")).isZero();
    JsonObject log = new JsonObject(out.toString());
    assertThat(log.getJsonArray("entries")).hasSize(log.getInteger("lastIndex"));
    assertThat(raftctl(leader, "log", "--from", "0")).isEqualTo(ExitCodes.USAGE);
    assertThat(err.toString()).contains("from");
  }

  @Test
  void a_bundle_can_be_opened(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("bundle.zip");

    assertThat(raftctl("n1", "bundle", file.toString())).as("%s", err).isZero();

    try (ZipFile zip = new ZipFile(file.toFile())) {
      byte[] manifest = zip.getInputStream(zip.getEntry("manifest.json")).readAllBytes();
      assertThat(new JsonObject(Buffer.buffer(manifest)).getString("groupId")).isEqualTo("orders");
    }
  }

  @Test
  void one_of_several_groups_is_found_by_its_name() {
    awaitOutput("Healthy", "all", "status", "--group", "orders");
    awaitOutput("healthy", "all", "groups");
    awaitOutput("Healthy", "n1", "status");
    assertThat(raftctl("all", "groups")).as("%s%s", out, err).isZero();
    assertThat(out.toString()).contains("orders");
    assertThat(raftctl("all", "status", "--group", "orders")).as("%s%s", out, err).isZero();
    assertThat(raftctl("all", "status")).isEqualTo(ExitCodes.USAGE);
    assertThat(err.toString()).contains("choose one with --group");
    assertThat(raftctl("all", "status", "--group", "nope")).isEqualTo(ExitCodes.USAGE);
    assertThat(err.toString()).contains("no group 'nope'");
    assertThat(raftctl("n1", "status", "--group", "orders")).as("%s%s", out, err).isZero();
  }

  @Test
  void another_route_of_the_server_is_not_taken_for_a_console() {
    assertThat(raftctl("nothing", "status")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err.toString()).contains("there is no Raft console");
  }
}
