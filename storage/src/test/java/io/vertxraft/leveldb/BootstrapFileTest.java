package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With default options, only the file {@code bootstrap} creates a group or a cluster. */
@Tag("integration")
class BootstrapFileTest {
  private static final Buffer COMMAND = Buffer.buffer("x");
  private static final List<Member> MEMBERS =
      Stream.of(1, 2, 3).map(i -> new Member("n" + i, "local", i)).toList();

  @TempDir private Path directory;

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final LocalNetwork network = new LocalNetwork();
  private final Map<String, Supplier<Future<Void>>> running = new TreeMap<>();

  @AfterEach
  void closeAll() {
    List.copyOf(running.keySet()).forEach(this::stop);
    vertx.close().await();
  }

  private static RaftOptions timing() {
    return new RaftOptions()
        .setElectionTimeoutMs(200)
        .setHeartbeatIntervalMs(20)
        .setStorageStallMs(60_000);
  }

  private LevelDbStorage storage(String data) {
    return LevelDbStorage.create(TestLog.options(directory.resolve(data)).setFreeSpaceBytesMin(0));
  }

  private RaftNode start(String id, String data, List<Member> members) {
    LevelDbStorage storage = storage(data);
    RaftOptions options = timing().setNodeId(id).setMembers(members);
    RaftNode node =
        RaftNode.create(
            vertx, options, StateMachine.of(Command::payload), storage, network.transport());
    running.put(id, () -> node.close().compose(closed -> storage.close()));
    node.start().await();
    return node;
  }

  private RaftHost startHost(String id) {
    return startHost(id, MEMBERS);
  }

  private RaftHost startHost(String id, List<Member> nodes) {
    LevelDbStorage storage = storage(id);
    RaftHostOptions options =
        new RaftHostOptions().setNodeId(id).setNodes(nodes).setGroupDefaults(timing());
    RaftHost host =
        RaftHost.create(
            vertx, options, storage, network.transport(), g -> StateMachine.of(Command::payload));
    running.put(id, () -> host.close().compose(closed -> storage.close()));
    host.start().await();
    return host;
  }

  private void stop(String id) {
    running.remove(id).get().await();
  }

  private Path request(String data) throws IOException {
    return Files.createFile(Files.createDirectories(directory.resolve(data)).resolve("bootstrap"));
  }

  private static String alarms(RaftHost host) {
    return host.status().await().alarms().toString();
  }

  private static String alarms(RaftNode node) {
    return node.status().await().getAlarms().stream().map(RaftAlarm::getText).toList().toString();
  }

  @Test
  void aWaitingNodeNamesItsDirectoryAndNoticesTheFileWithoutARestart() throws IOException {
    RaftNode n1 = start("n1", "n1", MEMBERS);
    start("n2", "n2", MEMBERS);
    String advice =
        format(
            "no group has been created: n1 has found no data for it in '%s'. If n1 belongs to an existing group",
            directory.resolve("n1"));
    String command = format("touch '%s'", directory.resolve("n1").resolve("bootstrap"));

    assertThatThrownBy(() -> n1.apply(COMMAND).await()).hasMessageContainingAll(advice, command);
    assertThatThrownBy(() -> n1.read(Consistency.LOCAL, COMMAND).await())
        .hasMessageContainingAll(advice, command);
    Await.until("the alarm", () -> alarms(n1).contains(command));

    Path file = request("n1");
    Await.until("the request", () -> alarms(n1).contains("no answer from n3"));
    assertThat(n1.status().await().getLastIndex()).isZero();

    start("n3", "n3", MEMBERS);
    n1.whenReady().await();
    Await.until("the deletion of the file", () -> Files.notExists(file));
  }

  @Test
  void aSoleMemberLeadsOnceStartedAndNeedsNoRequestAgain() throws IOException {
    List<Member> alone = MEMBERS.subList(0, 1);
    Path file = request("n1");

    assertThat(start("n1", "n1", alone).apply(COMMAND).await()).isEqualTo(COMMAND);
    assertThat(file).doesNotExist();

    stop("n1");
    start("n1", "n1", alone).whenReady().await();
  }

  @Test
  void aRequestBesideDataOrAnExistingGroupIsOnlyDeleted() throws IOException {
    request("n1");
    RaftNode n1 = start("n1", "n1", MEMBERS);
    start("n2", "n2", MEMBERS);
    start("n3", "n3", MEMBERS).whenReady().await();
    n1.whenReady().await();
    String identity = n1.status().await().getGroupIdentity();
    stop("n2");
    stop("n3");

    List<Path> files = List.of(request("n2"), request("new disk"));
    start("n2", "n2", MEMBERS);
    RaftNode emptied = start("n3", "new disk", MEMBERS);

    emptied.whenReady().await();
    assertThat(emptied.status().await().getGroupIdentity()).isEqualTo(identity);
    Await.until("the deletion of the files", () -> files.stream().allMatch(Files::notExists));
  }

  @Test
  void aDirectoryOfThatNameIsNoRequest() throws IOException {
    Files.createDirectories(directory.resolve("n1").resolve("bootstrap"));

    RaftNode node = start("n1", "n1", MEMBERS.subList(0, 1));

    Await.until("the alarm", () -> alarms(node).contains("has found no data"));
  }

  @Test
  void oneFileServesTheGroupsOfAStorageThatAreOpen() throws IOException {
    LevelDbStorage storage = storage("n1");
    running.put("storage", storage::close);
    List<RaftNode> open = List.of(startAlone("a", storage), startAlone("b", storage));

    Path file = request("n1");
    for (RaftNode node : open) {
      Await.until("a leader", () -> node.status().await().isLeaderReady());
    }
    Await.until("the deletion of the file", () -> Files.notExists(file));
    RaftNode mistyped = startAlone("later", storage);

    assertThatThrownBy(() -> mistyped.apply(COMMAND).await())
        .hasMessageContaining("has found no data");
  }

  private RaftNode startAlone(String groupId, LevelDbStorage storage) {
    RaftOptions options = timing().setGroupId(groupId).setNodeId("n1").addMember(MEMBERS.get(0));
    RaftNode node =
        RaftNode.create(
            vertx, options, StateMachine.of(Command::payload), storage, network.transport());
    running.put(groupId, node::close);
    node.start().await();
    return node;
  }

  @Test
  void membersThatCannotLeadAreRefusedAtOnce() throws IOException {
    request("n1");

    RaftNode node = start("n1", "n1", List.of(MEMBERS.get(0).withPriority(0)));

    assertThatThrownBy(() -> node.apply(COMMAND).await()).hasMessageContaining("priority 0");
  }

  @Test
  void theDeletionOfTheFileWithdrawsTheRequestOfAHost() throws IOException {
    Path file = request("n1");
    RaftHost n1 = startHost("n1");
    Await.until("the request", () -> alarms(n1).contains("has a request"));

    Files.delete(file);
    Await.until("its withdrawal", () -> alarms(n1).contains("has found no data"));
    startHost("n2");
    RaftHost n3 = startHost("n3");

    Await.until("the others wait", () -> alarms(n3).contains("has found no data"));
    assertThat(n1.bootstrap().await()).as("it is created only now").isTrue();
  }

  @Test
  void aSoleHostReportsFromItsStartThatItWaits() {
    RaftHost host = startHost("n1", List.of(MEMBERS.get(0)));
    assertThat(host.status().await().attributes()).containsKey(OwnAttributes.AWAITS_BOOTSTRAP);

    host.bootstrap().await();

    assertThat(host.status().await().attributes())
        .doesNotContainKey(OwnAttributes.AWAITS_BOOTSTRAP);
  }

  @Test
  void theFileCreatesAClusterOfHosts() throws IOException {
    RaftHost n1 = startHost("n1");
    startHost("n2");
    startHost("n3");
    Future<Void> creation = n1.createGroup("g", new GroupOptions());
    String command = format("touch '%s'", directory.resolve("n1").resolve("bootstrap"));
    Await.until("the alarm", () -> alarms(n1).contains(command));
    assertThat(creation.isComplete()).isFalse();
    assertThat(n1.status().await().attributes().get(OwnAttributes.AWAITS_BOOTSTRAP))
        .contains(command);

    Path file = request("n2");

    creation.await();
    Await.until("the deletion of the file", () -> Files.notExists(file));
    assertThat(n1.status().await().attributes()).doesNotContainKey(OwnAttributes.AWAITS_BOOTSTRAP);
  }
}
