package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Backs up hosts through their consoles, and restores them into real directories. */
@Tag("long")
class ClusterBackupTest {
  private static final JsonObject OVERRIDES = JsonObject.of("commandBytesMax", 2_048);
  private static final Map<String, GroupOptions> GROUPS =
      new TreeMap<>(
          Map.of(
              "all", new GroupOptions().setReplicas("n1", "n2", "n3"),
              "lonely", new GroupOptions().setReplicas("n3"),
              "tuned", new GroupOptions().setReplicas("n1", "n2", "n3").setOverrides(OVERRIDES)));

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Router router = Router.router(vertx);
  private final LocalNetwork network = new LocalNetwork();
  private final Map<String, Running> running = new TreeMap<>();
  private volatile Supplier<Future<Void>> beforeDownload = Future::succeededFuture;
  private String root;
  private String output;

  @TempDir Path home;

  private record Running(RaftHost host, LevelDbStorage storage, Route console) {}

  /** Replies with the first command that it has ever applied. */
  private static final class FirstValue implements StateMachine {
    private Buffer value = Buffer.buffer();

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      value = value.length() == 0 ? batch.get(0).payload() : value;
      return Future.succeededFuture(Collections.nCopies(batch.size(), value));
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write(value);
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.load(saved -> value = saved);
    }
  }

  @BeforeEach
  void startOriginal() {
    root =
        "http://127.0.0.1:"
            + vertx
                .createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    List.of("n1", "n2", "n3").forEach(id -> start(id, "n1,n2,n3"));
    GROUPS.forEach(
        (id, options) -> {
          eventually(() -> host("n1").createGroup(id, options));
          eventually(() -> host("n1").group(id).apply(Buffer.buffer("value of " + id)));
        });
  }

  @AfterEach
  void close() {
    List.copyOf(running.keySet()).forEach(this::stop);
    vertx.close().await();
  }

  /** The first letter of a node is its cluster's id. */
  private void start(String id, String nodes) {
    RaftHostOptions options = new RaftHostOptions().setClusterId(id.substring(0, 1)).setNodeId(id);
    for (String node : nodes.split(",", -1)) {
      options.addNode(new Member(node, "127.0.0.1", node.hashCode()));
    }
    options.getGroupDefaults().setStorageStallMs(60_000);
    if (id.startsWith("n")) {
      // A restored cluster needs no bootstrap.
      options.getGroupDefaults().setBootstrap(Bootstrap.AUTO);
    }
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(home.resolve(id).toString()));
    RaftHost host =
        RaftHost.create(vertx, options, storage, network.transport(), group -> new FirstValue());
    RaftConsole console =
        RaftConsole.builder(vertx, host)
            .enableActions((request, action) -> beforeDownload.get().map("ana"))
            .enableBackups()
            .build();
    running.put(
        id, new Running(host, storage, router.route("/" + id + "/*").subRouter(console.router())));
    host.start().await();
  }

  private void stop(String id) {
    Running node = running.remove(id);
    node.console().remove();
    node.host().close().eventually(node.storage()::close).await();
  }

  private void loseDisk(String id, String nodes) throws IOException {
    stop(id);
    Files.move(home.resolve(id), home.resolve(id + ".lost"));
    start(id, nodes);
  }

  private RaftHost host(String id) {
    return running.get(id).host();
  }

  private static void eventually(Supplier<Future<?>> call) {
    Await.untilAsserted(
        "a call",
        () ->
            assertThat(call.get().transform(done -> Future.succeededFuture(done.cause())).await())
                .isNull());
  }

  /** Runs a command line, in which ~ is the test's directory. */
  private int raftctl(String line) {
    StringWriter out = new StringWriter();
    CommandLine commandLine = RaftCtl.commandLine(new ScriptedStreams());
    commandLine.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(out, true));
    int code =
        commandLine.execute(
            Stream.of(line.split(" ", -1))
                .map(word -> word.replace("~", home.toString()))
                .toArray(String[]::new));
    output = out.toString();
    return code;
  }

  @Test
  void a_group_that_has_lost_all_replicas_makes_the_cluster_unhealthy() throws IOException {
    loseDisk("n3", "n1,n2,n3");

    for (String id : running.keySet()) {
      Await.untilAsserted(
          "the loss, seen from " + id,
          () -> {
            assertThat(raftctl("status --url " + root + "/" + id + "/"))
                .as("%s", output)
                .isEqualTo(3);
            assertThat(output)
                .contains(
                    "1 group has no replica left",
                    "1 of 3 groups cannot be read or written",
                    "holds lonely",
                    "raftctl groups destroy lonely --confirm lonely --force");
          });
    }
    eventually(() -> host("n1").forceDestroyGroup("lonely"));
    Await.untilAsserted(
        "a healthy cluster",
        () -> assertThat(raftctl("status --url " + root + "/n1/")).as("%s", output).isZero());
  }

  @Test
  void a_group_whose_only_node_is_down_is_unavailable_but_not_lost() {
    stop("n3");

    Await.untilAsserted(
        "the outage",
        () -> {
          assertThat(raftctl("status --url " + root + "/n1/")).as("%s", output).isEqualTo(3);
          assertThat(output)
              .contains(
                  "1 group has no replica on a node that answers (lonely)",
                  "1 of 3 groups cannot be read or written",
                  "Start n3")
              .containsPattern("lonely +no-leader .*no answer from n3")
              .doesNotContain("destroy");
          assertThat(raftctl("groups --search onel --url " + root + "/n1/")).isEqualTo(3);
          assertThat(output).containsPattern("HEADLINE\\Rlonely +no-leader");
        });
  }

  private void succeeds(String line, String text) {
    assertThat(raftctl(line)).as("%s", output).isZero();
    assertThat(output).contains(text);
  }

  private void fails(String line, String text) {
    assertThat(raftctl(line)).as("%s", output).isNotZero();
    assertThat(output).contains(text);
  }

  private String backup(String nodes) {
    return "backup ~/all.zip --url " + nodes.replaceAll("\\w+", root + "/$0/");
  }

  private void backupFails(String nodes, String options, String text) {
    Await.untilAsserted("a refusal", () -> fails(backup(nodes) + options, text));
    assertThat(home.resolve("all.zip")).doesNotExist();
  }

  private static String restore(String id, String nodes) {
    return "restore ~/all.zip ~/"
        + id
        + " --cluster-id "
        + id.charAt(0)
        + " --node-id "
        + id
        + " --member "
        + nodes;
  }

  private void hasValue(String node, String group) {
    Buffer value =
        Await.value(
            "a reply",
            () -> host(node).group(group).apply(Buffer.buffer("new")).otherwiseEmpty().await());
    assertThat(value).hasToString("value of " + group);
  }

  private GroupInfo info(String node, String group) {
    return host(node).listGroups(new GroupFilter().setGroupId(group)).await().groups().get(0);
  }

  @Test
  void a_larger_cluster_continues_from_the_backup_and_can_be_backed_up_itself() throws IOException {
    succeeds(backup("n1,n2,n3"), "all 3 groups of cluster n (RaftHost)");
    succeeds("backup verify ~/all.zip", "each group is consistent in itself");
    String nodes = "a1,a2,a3,a4";
    for (String id : nodes.split(",", -1)) {
      succeeds(restore(id, nodes), "initialized node " + id);
      succeeds("storage verify ~/" + id, "good");
      start(id, nodes);
    }
    GROUPS.forEach(
        (id, options) -> {
          eventually(() -> host("a4").createGroup(id, options));
          hasValue("a1", id);
          hasValue("n1", id);
          assertThat(info("a1", id).voters()).hasSameSizeAs(options.getReplicas());
        });

    eventually(() -> host("a1").moveReplica("tuned", "a1", "a4"));
    loseDisk("a2", nodes);
    Await.until(() -> host("a2").replica("all") != null);
    Await.value("a refill", () -> info("a1", "all"), group -> group.inSync().size() == 3);
    eventually(() -> host("a1").destroyGroup("lonely"));
    Files.delete(home.resolve("all.zip"));
    succeeds(backup("a4,a3"), "all 2 groups of cluster a");
    succeeds(restore("b1", "b1"), "with 2 replicas");
    start("b1", "b1");

    eventually(() -> host("b1").createGroup("all", new GroupOptions()));
    hasValue("b1", "tuned");
    assertThatThrownBy(
            () -> host("b1").group("tuned").apply(Buffer.buffer(new byte[3_000])).await())
        .hasMessageContaining("commandBytesMax");
  }

  @Test
  void a_cluster_with_an_unrestored_node_does_not_pass_for_the_whole() {
    succeeds(backup("n3"), "all 3 groups");
    String nodes = "a1,a2,a3";
    start("a1", nodes);
    for (String id : List.of("a2", "a3")) {
      succeeds(restore(id, nodes), "initialized");
      start(id, nodes);
    }
    Await.until(() -> host("a1").replica("all") != null);

    Await.untilAsserted(
        "a refusal",
        () ->
            assertThatThrownBy(() -> host("a1").createGroup("lonely", new GroupOptions()).await())
                .hasMessageContainingAll("restore is incomplete", "a1"));

    eventually(() -> host("a2").rebuildRegistry(List.of()));
    eventually(() -> host("a1").createGroup("lonely", new GroupOptions()));
  }

  @Test
  void a_backup_that_may_lack_a_group_fails() throws IOException {
    loseDisk("n3", "n1,n2,n3");
    backupFails("n1,n2,n3", " --timeout 2", "group 'lonely' cannot be read");
    stop("n3");
    backupFails("n1,n2,n3", " --timeout 2", "group 'lonely' cannot be read");
    stop("n2");
    backupFails("n1", " --local", "has no answer from n2, n3");
  }

  @Test
  void one_console_relays_the_groups_that_its_node_lacks() throws IOException {
    Buffer large = Buffer.buffer("0123456789".repeat(90_000));
    eventually(() -> host("n1").createGroup("large", new GroupOptions().setReplicas("n3")));
    eventually(() -> host("n1").group("large").apply(large));

    succeeds(backup("n1"), "all 4 groups");
    succeeds(
        "groups restore copy ~/all.zip --from large --replica-count 3" + url("n2"), "was restored");
    assertThat(
            Await.value(
                "a reply",
                () ->
                    host("n1").group("copy").apply(Buffer.buffer("new")).otherwiseEmpty().await()))
        .isEqualTo(large);

    Files.delete(home.resolve("all.zip"));
    succeeds(backup("n1") + " --group lonely", "group lonely");
    fails("groups restore second ~/all.zip" + url("n1"), "add --from lonely");
    succeeds(
        "groups restore second ~/all.zip --from lonely" + url("n1"), "group second was restored");
    assertThat(info("n1", "second").voters()).hasSize(1);
  }

  @Test
  void a_destroyed_group_is_restored_with_its_overrides() {
    succeeds(backup("n1"), "all 3 groups");
    fails("groups restore tuned ~/all.zip" + url("n1"), "destroy the group first");
    fails("groups restore other ~/all.zip" + url("n1"), "name the source with --from");
    eventually(() -> host("n1").destroyGroup("tuned"));
    fails("groups restore tuned ~/all.zip --replica-count 5" + url("n1"), "there are 3 nodes");
    succeeds("groups restore tuned ~/all.zip --dry-run" + url("n1"), "would: ");

    succeeds("groups restore tuned ~/all.zip" + url("n1"), "group tuned was restored");

    hasValue("n2", "tuned");
    assertThatThrownBy(
            () -> host("n1").group("tuned").apply(Buffer.buffer(new byte[3_000])).await())
        .hasMessageContaining("commandBytesMax");
  }

  @Test
  void a_partial_backup_names_what_it_lacks_and_is_restored_only_on_request() {
    stop("n3");
    Await.until(
        () ->
            host("n1").listGroups(new GroupFilter()).await().groups().stream()
                    .filter(group -> group.leaderId() != null)
                    .count()
                == 2);

    assertThat(raftctl(backup("n1") + " --skip-unavailable --timeout 3")).as("%s", output).isOne();

    assertThat(output).contains("only 2 groups", "PARTIAL, and lacks lonely");
    succeeds("backup verify ~/all.zip", "PARTIAL, and lacks lonely");
    fails("groups restore lonely ~/all.zip" + url("n1"), "is a partial backup without group");
    fails(restore("a1", "a1"), "add --allow-partial");
    succeeds(restore("a1", "a1") + " --allow-partial", "with 2 replicas");
  }

  @Test
  void an_outage_survives_a_restart_and_the_bundle_of_the_cluster_has_it() throws IOException {
    Await.untilAsserted(
        "a healthy cluster",
        () -> succeeds("status" + url("n1"), "registry on n1, n2, n3, led by"));
    stop("n3");
    Await.untilAsserted("the report", () -> fails("outages" + url("n1"), " groups w"));
    start("n3", "n1,n2,n3");
    Await.untilAsserted("its end", () -> succeeds("outages" + url("n1"), "n3 was down"));

    stop("n1");
    start("n1", "n1,n2,n3");

    Await.untilAsserted(
        "the stored report", () -> succeeds("outages" + url("n1"), "of 3 groups w"));
    succeeds("bundle ~/bundle.zip" + url("n1"), "wrote");
    try (ZipFile bundle = new ZipFile(home.resolve("bundle.zip").toFile())) {
      assertThat(bundle.getInputStream(bundle.getEntry("outages.json")))
          .asString(StandardCharsets.UTF_8)
          .contains("n3 was down");
      assertThat(bundle.getInputStream(bundle.getEntry("groups.json")))
          .asString(StandardCharsets.UTF_8)
          .contains("tuned");
    }
  }

  @Test
  void a_node_that_stays_away_after_a_restart_of_all_has_an_outage() {
    List.of("n1", "n2", "n3").forEach(this::stop);
    List.of("n1", "n2").forEach(id -> start(id, "n1,n2,n3"));

    Await.untilAsserted(
        "the report", () -> fails("outages" + url("n1"), "n3 has been down for at least"));
  }

  private String url(String node) {
    return " --url " + root + "/" + node + "/";
  }

  @Test
  void neither_a_stopped_node_nor_a_destruction_prevents_a_whole_backup() {
    stop("n2");
    beforeDownload =
        () ->
            host("n3").replica("lonely") == null
                ? Future.succeededFuture()
                : host("n3").destroyGroup("lonely").otherwiseEmpty();
    Await.untilAsserted("a backup", () -> succeeds(backup("n1,n2,n3"), "all 2 groups"));
  }

  @Test
  void mistakes_in_a_restore_are_refused() {
    succeeds(backup("n3"), "all 3 groups");
    fails(restore("n4", "n4"), "is that of the backup");
    fails(restore("a1", "a2"), "is not one of the members");
    fails(restore("a1", "a1") + " --group-id all", "whose groups keep their ids");
    fails(restore("a1", "a1") + " --replicas 2", "choose 1 to 1");
    fails(restore("a1", "a1").replace("restore ", "snapshot import "), "use 'raftctl restore'");
    assertThat(home.resolve("a1")).doesNotExist();

    succeeds(restore("a1", "a1,a2,a3") + " --replicas 3", "with 3 replicas");
    start("a1", "a1");
    assertThat(info("a1", "all").detail()).contains("restored with the members [a1, a2, a3]");
  }

  @Test
  void one_group_is_marked_as_a_part_and_offline_commands_skip_the_registry() {
    succeeds(backup("n1") + " --group all", "this is only one group");
    succeeds(restore("a1", "a1") + " --json", "\"groupId\" : \"all\"");
    eventually(() -> host("n1").destroyGroup("tuned"));
    Await.until(() -> host("n1").replica("tuned") == null);
    stop("n1");

    succeeds("storage verify ~/n1", Roster.REGISTRY);
    succeeds("storage force-members ~/n1", "--confirm");
    fails("storage force-members ~/n1 --group " + Roster.REGISTRY, "rebuild the registry");
    succeeds("snapshot export ~/n1 ~/one.zip", "group all");
  }
}
