package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.tools.harness.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code storage force-members} on the directory of a host, and the steps that follow it. */
@Tag("long")
class HostRecoveryTest {
  private static final Member N1 = new Member("n1", "127.0.0.1", 7_001);
  private static final Member N2 = new Member("n2", "127.0.0.1", 7_002);

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final LocalNetwork network = new LocalNetwork();
  private final List<Running> running = new ArrayList<>();

  @TempDir Path home;

  private record Running(RaftHost host, LevelDbStorage storage) {}

  @AfterEach
  void close() {
    stopAll();
    vertx.close().await();
  }

  private void stopAll() {
    running.forEach(each -> each.host().close().eventually(each.storage()::close).await());
    running.clear();
  }

  /** Starts a host whose groups reply with the number of commands that they have applied. */
  private RaftHost start(String nodeId) {
    RaftHostOptions options =
        new RaftHostOptions()
            .setGroupDefaults(new RaftOptions().setBootstrap(Bootstrap.AUTO))
            .setNodeId(nodeId)
            .addNode(N1)
            .addNode(N2);
    options.getGroupDefaults().setApplyTimeoutMs(60_000).setStorageStallMs(60_000);
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(home.resolve(nodeId).toString()));
    RaftHost host =
        RaftHost.create(
            vertx,
            options,
            storage,
            network.transport(),
            groupId -> {
              AtomicInteger count = new AtomicInteger();
              return StateMachine.of(command -> Buffer.buffer().appendInt(count.incrementAndGet()));
            });
    running.add(new Running(host, storage));
    host.start().await();
    return host;
  }

  private static boolean succeeds(Future<?> call) {
    return call.map(true).otherwise(false).await();
  }

  private static String raftctl(String... arguments) {
    StringWriter out = new StringWriter();
    CommandLine commandLine = RaftCtl.commandLine(new ScriptedStreams());
    commandLine.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(out, true));
    assertThat(commandLine.execute(arguments)).as("%s", out).isEqualTo(ExitCodes.OK);
    return out.toString();
  }

  private void force(String groupId) {
    String directory = home.resolve("n1").toString();
    String asked = raftctl("storage", "force-members", directory, "--group", groupId, "--json");
    String sentence = new JsonObject(asked).getString("sentence");
    raftctl("storage", "force-members", directory, "--group", groupId, "--confirm", sentence);
  }

  @Test
  void oneRecoveredGroupIsDestroyedAndAnotherRegainsItsMember() {
    RaftHost first = start("n1");
    start("n2");
    for (String groupId : List.of("doomed", "kept")) {
      Await.until(
          () -> succeeds(first.createGroup(groupId, new GroupOptions().setReplicas("n1", "n2"))));
    }
    int written = write(first);
    stopAll();

    force("doomed");
    force("kept");
    RaftHost n1 = start("n1");
    n1.destroyGroup("doomed").await();
    assertThat(n1.listGroups(new GroupFilter().setLocal(true)).await().groups())
        .map(GroupInfo::groupId)
        .containsExactly("kept");
    assertThat(write(n1)).isGreaterThan(written);

    RaftHost n2 = start("n2");
    n2.stopReplica("kept").await();
    n1.replica("kept").changeMembership(new MembershipChange().add(N2)).await();
    assertThat(write(n2)).isGreaterThan(written + 1);
  }

  /** Repeats a command until it succeeds, because a busy machine can cause elections. */
  private int write(RaftHost host) {
    AtomicInteger count = new AtomicInteger();
    Await.until(
        () ->
            succeeds(
                host.group("kept")
                    .apply(Buffer.buffer("+"))
                    .map(reply -> count.addAndGet(reply.getInt(0)))));
    return count.get();
  }
}
