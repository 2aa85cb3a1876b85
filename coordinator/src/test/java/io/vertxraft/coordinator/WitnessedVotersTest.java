package io.vertxraft.coordinator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertxraft.Member;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.cli.InProcessRaftCtl;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.server.impl.RaftServer;
import io.vertxraft.server.impl.ServerApplication;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.cli.Program;
import io.vertxraft.server.impl.witness.WitnessProgram;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The voters a and b and {@code raft-witness}, with disks, sockets and {@code raftctl}. */
@Tag("long")
class WitnessedVotersTest {
  @TempDir private Path directory;
  private final List<Member> members = List.of(member("a"), member("b"), member("w").asWitness());
  private final Map<String, RaftServer> servers = new LinkedHashMap<>();
  private final Vertx vertx = Vertx.vertx();

  private static Member member(String id) {
    return new Member(id, "127.0.0.1", FreePorts.next());
  }

  @BeforeEach
  void startAll() throws Exception {
    start(new WitnessProgram(), "w", members);
    start(new CoordinatorProgram(), "a", members);
    start(new CoordinatorProgram(), "b", members);
    awaitOutput("w", "2 copies of the state", "status");
  }

  @AfterEach
  void stopAll() {
    vertx.close().await();
    servers.values().forEach(server -> server.stop().await());
  }

  private void start(Program<? extends ServerApplication> program, String id, List<Member> listed) {
    String[] flags = {
      "--id=" + id,
      "--bootstrap=auto",
      "--members=" + listed.stream().map(Member::toString).collect(Collectors.joining(",")),
      "--http=127.0.0.1:" + FreePorts.next(),
      "--data=" + directory.resolve(id),
      "--stop-delay-ms=0"
    };
    PrintStream ignored = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    ServerMain.run(
        program,
        flags,
        Map.of(),
        ignored,
        ignored,
        configured -> {
          servers.put(id, RaftServer.create(configured.options(), configured.application()));
          return null;
        });
    servers.get(id).start().await();
  }

  private void stop(String id) {
    servers.remove(id).stop().await();
  }

  private String url(String id) {
    return "http://127.0.0.1:" + servers.get(id).httpPort() + "/raft/";
  }

  private static InProcessRaftCtl raftctl(String urls, String... words) {
    return InProcessRaftCtl.run(Map.of("RAFTCTL_URL", urls), words);
  }

  private void awaitOutput(String id, String pattern, String... words) throws Exception {
    Await.value(
        pattern, () -> raftctl(url(id), words).output(), Pattern.compile(pattern).asPredicate());
  }

  private Coordination connect() {
    return Coordination.create(
        vertx, new CoordinationOptions().setMembers(members).setStopTimeoutMs(500));
  }

  @Test
  void writesThatOnlyTheWitnessStillHasReachTheOtherVoter() throws Exception {
    stop("b");
    awaitOutput("w", "1 copy of the state", "status");
    assertThat(raftctl(url("w"), "safe-to-stop", "a").exitCode()).isEqualTo(3);
    Coordination first = connect();
    first.counter("orders").addAndGet(42).await();
    first.close().await();

    stop("a");
    start(new CoordinatorProgram(), "b", members);
    awaitOutput("w", "b has led .* 1 copy", "status");

    assertThat(connect().counter("orders").get().await()).isEqualTo(42);
  }

  @Test
  void operatorsSeeTheRoleAndTakeBackupsFromADataMember() throws Exception {
    awaitOutput("a", "\\nw +\\S+ +witness", "members", "list");
    awaitOutput("a", "\\nw +witness", "status");
    String backup = directory.resolve("backup.zip").toString();
    assertThat(raftctl(url("w"), "backup", backup).output()).contains("w is a witness");
    assertThat(raftctl(url("w") + "," + url("a"), "backup", backup).output())
        .contains("wrote and verified");
  }

  @Test
  void aWitnessIsReadyButRefersEveryRequestForDataToAnotherMember() throws Exception {
    Await.until(
        "readiness", () -> get("w", "/health") == 200 && get("a", "/health/serving") == 200);
    assertThat(get("w", "/health/serving")).isEqualTo(503);
    assertThat(get("w", "/kv/key")).isEqualTo(503);
    assertThat(get("a", "/kv/key")).isEqualTo(404);
    assertThat(get("w", "/raft/api/v1/tables/holders")).isEqualTo(421);

    assertThat(raftctl(url("w"), "table").output()).contains("w is a witness");
    String both = url("w") + "," + url("a");
    assertThat(raftctl(both, "coordination", "holders").exitCode()).isZero();
    assertThat(raftctl(both, "read-only", "on").exitCode()).isZero();
  }

  private int get(String id, String path) throws Exception {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url(id)).resolve(path).toURL().openConnection();
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }

  @Test
  void theDirectoryOfAWitnessNeverBecomesThatOfADataMember() throws Exception {
    String console = url("w");
    Await.value(
        "a snapshot",
        () -> servers.get("w").node().snapshot().await().getOutcome(),
        SnapshotOutcome.TAKEN::equals);
    stop("w");
    String data = directory.resolve("w").toString();
    assertThat(raftctl(console, "storage", "info", data, "--json").output())
        .containsPattern("formatVersion\" : 9");
    assertThat(raftctl(console, "storage", "force-members", data).output())
        .contains("w is a witness, and has no state");

    assertThat(raftctl(console, "snapshot", "export", data, data + ".zip").output())
        .contains("belongs to a witness");

    Member asData = new Member("w", "127.0.0.1", members.get(2).getPort());
    assertThatThrownBy(
            () ->
                start(
                    new CoordinatorProgram(), "w", List.of(members.get(0), members.get(1), asData)))
        .hasMessageContaining(
            "w is started as a data member, but its directory is that of a witness");
  }
}
