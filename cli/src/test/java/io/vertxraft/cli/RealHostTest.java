package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The command line against the consoles of four real hosts. */
@Tag("long")
class RealHostTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3", "n4");
  private static final long SILENT_AFTER_MS = 1_000;

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Map<String, RaftHost> hosts = new LinkedHashMap<>();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final ScriptedStreams streams = new ScriptedStreams();
  private final CommandLine commandLine = RaftCtl.commandLine(streams);
  private String root;

  @BeforeEach
  void startHosts() {
    LocalNetwork network = new LocalNetwork();
    Router router = Router.router(vertx);
    root =
        "http://127.0.0.1:"
            + vertx
                .createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort()
            + "/";
    List<Member> nodes =
        IDS.stream().map(id -> new Member(id, "127.0.0.1", 7_000 + IDS.indexOf(id))).toList();
    for (String id : IDS) {
      RaftHostOptions options =
          new RaftHostOptions()
              .setGroupDefaults(new RaftOptions().setBootstrap(Bootstrap.AUTO))
              .setNodeId(id)
              .setNodes(nodes)
              .setQuiesceAfterMs(200)
              .setBalanceLeaders(false);
      RaftHost host =
          RaftHost.create(
              vertx,
              options,
              new MemoryStorage(),
              network.transport(),
              groupId -> StateMachine.of(command -> command.payload()));
      host.advertise(RaftStatus.CONSOLE_URL, root + id + "/");
      RaftConsole console =
          RaftConsole.builder(vertx, host)
              .options(
                  new RaftConsoleOptions()
                      .setSilentAfterMs(SILENT_AFTER_MS)
                      .setSampleIntervalMs(100))
              .enableActions((request, action) -> Future.succeededFuture("ana"))
              .build();
      router.route("/" + id + "/*").subRouter(console.router());
      hosts.put(id, host);
    }
    Future.all(hosts.values().stream().map(RaftHost::start).toList()).await();
    until(
        () ->
            hosts.values().stream()
                .allMatch(host -> host.status().await().nodes().stream().allMatch(NodeInfo::up)));
  }

  @AfterEach
  void stop() {
    Future.join(hosts.values().stream().map(RaftHost::close).toList()).await();
    vertx.close().await();
  }

  /** Runs a command line against the consoles of the given nodes. */
  private int raftctl(String via, String line) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    String urls = root + via.replace(",", "," + root);
    String[] arguments = (line + " --url " + urls).split(" ", -1);
    commandLine.setOut(new PrintWriter(out, true));
    commandLine.setErr(new PrintWriter(err, true));
    return commandLine.execute(arguments);
  }

  private void until(BooleanSupplier condition) {
    Await.untilAsserted(
        "a condition", () -> assertThat(condition.getAsBoolean()).as("%s%s", out, err).isTrue());
  }

  /** Repeats a command until it has this result, because the console samples the hosts. */
  private void eventually(String via, String line, int exitCode, String pattern) {
    until(
        () ->
            raftctl(via, line) == exitCode
                && Pattern.compile(pattern).matcher(out + "" + err).find());
  }

  private void succeeds(String via, String line, String pattern) {
    eventually(via, line, ExitCodes.OK, pattern);
  }

  private Map<String, Integer> replicas() {
    Map<String, Integer> counts = new TreeMap<>();
    hosts.forEach((id, host) -> counts.put(id, host.status().await().replicaCount()));
    return counts;
  }

  private void switchReadOnlyMode() {
    succeeds("n1", "read-only on --group c", "");
    succeeds("n4", "groups --read-only", "HEADLINE\\Rc .*; read-only\\R$");
    succeeds("n4", "status", "1 of 3 groups can be read, but not written");
    succeeds("n4", "read-only on", "");
    succeeds("n4", "status", "3 of 3 groups can be read, but not written");
    succeeds("n4", "read-only off", "");
    succeeds("n4", "status", "Every group can be read and written");
  }

  @Test
  void an_operator_manages_groups_and_nodes() {
    succeeds(
        "n4",
        "groups create a --replicas n1,n2,n3 --dry-run",
        "would: group a is created on n1, n2 and n3");
    assertThat(replicas().values()).containsOnly(0);
    for (String id : List.of("a", "b", "c")) {
      succeeds(
          "n4", "groups create " + id + " --replicas n1,n2,n3", "group " + id + " was created");
    }
    succeeds("n4", "groups --sort name --limit 2", "(?s)a +\\w+ +n\\d +n1,n2,n3.*3 groups match");
    String after = out.toString().substring(out.toString().indexOf("--after")).strip();
    succeeds("n4", "groups --sort name " + after, "HEADLINE\\Rc ");
    eventually("n4", "status --group a", ExitCodes.UNREACHABLE, "use the console of n1 \\(" + root);
    succeeds("n4,n2", "status --group a", "group a of cluster \\S+, seen from n2");
    eventually("n1", "log", ExitCodes.USAGE, "choose one with --group");
    succeeds("n1", "status", "Healthy: 3 groups on 4 nodes");
    succeeds("n1", "watch --count 1", "Healthy: 3 groups on 4 nodes");
    switchReadOnlyMode();

    succeeds("n1,n3", "groups stop b --node n3", "the replica of b on n3 was stopped");
    assertThat(raftctl("n1", "groups stop b --node n1"))
        .as("%s%s", out, err)
        .isEqualTo(ExitCodes.REFUSED);
    eventually("n4", "groups --state degraded --on-node n3", ExitCodes.UNHEALTHY, "b +degraded");
    eventually("n4", "safe-to-stop n1", ExitCodes.NO_LEADER, "1 of 3 groups. Group b: n3 is down");
    succeeds("n4", "safe-to-stop n3", "Safe: stopping n3 affects 3 groups");
    succeeds("n3", "groups start b --node n3", "is running");

    eventually("n4", "groups destroy c", ExitCodes.USAGE, "add --confirm c");
    eventually(
        "n4",
        "groups --limit 5 destroy c --confirm c",
        ExitCodes.USAGE,
        "--limit must follow 'destroy'");
    streams.terminal = true;
    streams.input = "y\n".getBytes(StandardCharsets.UTF_8);
    eventually("n4", "groups destroy c", ExitCodes.REFUSED, "nothing was changed");
    streams.input = "c\n".getBytes(StandardCharsets.UTF_8);
    until(
        () ->
            raftctl("n4", "groups destroy c") == ExitCodes.OK
                || hosts.get("n1").replica("c") == null);
    streams.terminal = false;
    until(
        () ->
            raftctl("n2", "groups move a --from n1 --to n4") == ExitCodes.OK
                || hosts.get("n1").replica("a") == null);
    until(() -> replicas().equals(Map.of("n1", 1, "n2", 2, "n3", 2, "n4", 1)));

    succeeds("n1", "groups create d --replicas n2", "was created");
    assertThat(raftctl("n1", "groups destroy d --confirm d --force --node n2"))
        .isNotEqualTo(ExitCodes.OK);
    succeeds("n1", "groups destroy d --confirm d --force", "was destroyed");
    assertThat(hosts.get("n2").replica("d")).isNull();
    succeeds("n1", "bootstrap", "the cluster exists already");
    succeeds("n1", "nodes rebuild-registry", "the registry is available");
    assertThat(raftctl("n1", "nodes rebuild-registry --lost n2,n3")).isNotEqualTo(ExitCodes.OK);

    succeeds("n1", "nodes drain n2", "the drain of n2 has finished");
    succeeds("n1", "nodes", "n2 +up,drained +127.0.0.1:7001 +2 +0 ");
    succeeds("n1", "nodes undrain n2", "n2 was undrained");
    succeeds("n1", "nodes decommission n3 --dry-run", "(?s)needs 2 replica moves.*a +n3 +n1");
    succeeds("n1", "nodes decommission n3", "the decommission of n3 has finished");
    until(() -> replicas().get("n3") == 0);
    succeeds("n1", "nodes undrain n3", "n3 was undrained");
    until(() -> raftctl("n1", "nodes rebalance") == ExitCodes.OK && replicas().get("n3") == 1);
  }

  @Test
  void a_drain_is_incomplete_while_the_node_leads_a_group() {
    succeeds("n1", "groups create solo --replicas n2", "was created");
    succeeds("n1", "nodes drain n2 --dry-run", "n2 still leads 1 group .*\\(solo\\). Not safe");

    eventually("n1", "nodes drain n2", ExitCodes.UNHEALTHY, "(?s)n2 is incomplete.*Not safe.*solo");
    succeeds("n1", "status", "(?s)n2 is draining, and still leads 1 group.*n2: incomplete");
    assertThat(out.toString()).doesNotContain("drained");

    succeeds("n1", "groups destroy solo --confirm solo", "was destroyed");
    succeeds("n1", "nodes drain n2", "^the drain of n2 has finished\\R$");
    succeeds("n1", "status", "n2 is drained");
  }

  @Test
  void a_drain_warns_if_stopping_the_node_would_cost_a_quorum() {
    succeeds("n1", "groups create a --replicas n1,n2,n3", "was created");
    hosts.get("n3").close().await();

    succeeds("n1", "nodes drain n2", "has finished. Not safe: .* Group a: n3 is down");
  }

  @Test
  void a_node_that_is_down_is_decommissioned_once_its_only_copies_are_destroyed() {
    succeeds("n1", "groups create solo --replicas n3", "was created");
    hosts.get("n3").close().await();

    succeeds("n1", "nodes decommission n3 --dry-run", "solo .*only copy");
    assertThat(raftctl("n1", "nodes decommission n3")).isNotEqualTo(ExitCodes.OK);
    assertThat(out + "" + err).contains("n3 cannot be decommissioned", "[solo]");

    succeeds("n1", "groups destroy solo --confirm solo --force", "was destroyed");
    succeeds("n1", "nodes decommission n3", "the decommission of n3 has finished");
  }

  @Test
  void a_node_is_moved_once_it_is_down() {
    succeeds("n1", "groups create a --replicas n1,n2,n3", "was created");
    String move = "nodes move n2 127.0.0.1:7";
    until(() -> raftctl("n1", move + " --dry-run") == ExitCodes.REFUSED);

    hosts.get("n2").close().await();

    until(() -> raftctl("n1", move) == ExitCodes.OK);
    assertThat(hosts.get("n3").status().await().nodes().get(1).address()).isEqualTo("127.0.0.1:7");
  }

  @Test
  void a_quiescent_group_is_healthy_and_looking_does_not_wake_it() {
    succeeds("n1", "groups create a --replicas n1,n2,n3", "was created");
    long[] since = {System.nanoTime()};
    // Any wake-up restarts the observation, so this never ends if looking causes one.
    until(
        () -> {
          long before = wakeUps();
          boolean isWell = isQuiescent() && looksHealthy() && isQuiescent() && wakeUps() == before;
          since[0] = isWell ? since[0] : System.nanoTime();
          return System.nanoTime() - since[0]
              > TimeUnit.MILLISECONDS.toNanos(SILENT_AFTER_MS * 3 / 2);
        });

    hosts.remove("n3").close().await();
    assertThat(raftctl("n1", "safe-to-stop n2")).as("%s%s", out, err).isNotEqualTo(ExitCodes.OK);
    eventually("n1", "safe-to-stop n2", ExitCodes.NO_LEADER, "Group a: n3 is down");
    eventually("n1", "nodes", ExitCodes.UNHEALTHY, "n3 is down; 1 group is degraded");
    eventually("n1", "status", ExitCodes.UNHEALTHY, "(?s)n3 +down +\\S+ +\\d +- .*\\Ra +degraded");
    eventually("n1", "outages", ExitCodes.NO_LEADER, "n3 has been down for");
    eventually("n1", "why", ExitCodes.NO_LEADER, ": n3 has been down for");
  }

  private boolean isQuiescent() {
    return Stream.of("n1", "n2", "n3")
        .allMatch(id -> hosts.get(id).replica("a").status().await().isQuiescent());
  }

  private long wakeUps() {
    return hosts.values().stream()
        .flatMap(host -> host.status().await().wakeUps().values().stream())
        .mapToLong(Long::longValue)
        .sum();
  }

  private boolean looksHealthy() {
    return Stream.of(
                "groups",
                "nodes",
                "status",
                "watch --count 1",
                "members list --group a",
                "log --group a",
                "settings --group a",
                "safe-to-stop n1",
                "safe-to-stop n1 --group a",
                "explain --group a")
            .allMatch(line -> raftctl("n1", line) == ExitCodes.OK)
        && out.toString().contains("quiescent");
  }
}
