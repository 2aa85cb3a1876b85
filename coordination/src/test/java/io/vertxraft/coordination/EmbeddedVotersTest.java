package io.vertxraft.coordination;

import static io.vertxraft.coordination.Outcomes.failure;
import static io.vertxraft.coordination.Outcomes.result;
import static io.vertxraft.tools.harness.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.Bootstrap;
import io.vertxraft.Codec;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.NodeState;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.monitoring.CoordinationMonitoring;
import io.vertxraft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Voters on disk inside the process, reached over gRPC on loopback. */
@Tag("integration")
class EmbeddedVotersTest {
  private final Vertx vertx = Vertx.vertx();
  @TempDir Path directory;

  @AfterEach
  void close() {
    result(vertx.close());
  }

  private static CoordinationOptions group(int voters) {
    CoordinationOptions options =
        new CoordinationOptions().setSessionTimeoutMs(60_000).setStopTimeoutMs(3_000);
    for (int i = 1; i <= voters; i++) {
      options.addMember(new Member("n" + i, "127.0.0.1", FreePorts.next()));
    }
    options.getStorage().setFreeSpaceBytesMin(0);
    options.getRaft().setBootstrap(Bootstrap.AUTO);
    return options;
  }

  private Coordination voter(CoordinationOptions group, String id) {
    return Coordination.create(
        vertx,
        new CoordinationOptions(group)
            .setVoterId(id)
            .setNodeName(id)
            .setLeaveTimeoutMs(group.getMembers().size() == 1 ? 60_000 : 500)
            .setDirectory(directory.resolve(id).toString()));
  }

  @Test
  void aLockSurvivesTheLeadersExitAndThenPassesToTheWaiter() {
    CoordinationOptions group = group(3);
    List<Coordination> voters = List.of(voter(group, "n1"), voter(group, "n2"), voter(group, "n3"));
    Coordination holder = Coordination.create(vertx, group);
    Coordination waiter = Coordination.create(vertx, group);
    CoordinationLock lock = result(holder.lock("invoice", 60_000));
    Future<CoordinationLock> next = waiter.lock("invoice", 60_000);
    List<String> seen = new CopyOnWriteArrayList<>();
    waiter.map("m", Codec.string(), Codec.string()).watch().handler(item -> seen.add(item.value()));
    assertThat(result(holder.voter())).isNull();

    String leader = result(result(voters.get(0).voter()).status()).getLeaderId();
    result(voters.get(leader == null ? 0 : Integer.parseInt(leader.substring(1)) - 1).close());
    result(holder.map("m", Codec.string(), Codec.string()).put("k", "after"));

    until(() -> seen.contains("after"));
    assertThat(lock.isValid()).isTrue();
    assertThat(next.isComplete()).isFalse();
    result(holder.close());
    assertThat(lock.isValid()).isFalse();
    assertThat(result(next).fencingToken()).isGreaterThan(lock.fencingToken());
    result(waiter.close());
  }

  @Test
  @Tag("long")
  void aProcessWhoseVoterWasRemovedContinuesAsAClient() {
    CoordinationOptions group = group(3);
    Coordination first = voter(group, "n1");
    Coordination second = voter(group, "n2");
    Coordination removed = voter(group, "n3");
    CoordinationLock lock = result(removed.lock("l", 60_000));
    result(second.whenReady());

    result(result(first.voter()).changeMembership(new MembershipChange().remove("n3")));

    assertThat(result(removed.counter("c").incrementAndGet())).isEqualTo(1);
    assertThat(lock.isValid()).isTrue();
    until(() -> result(result(removed.voter()).status()).getState() == NodeState.REMOVED);
    assertThat(readiness(removed).isOk()).isTrue();
    result(removed.close());
    assertThat(result(voter(group, "n3").counter("c").incrementAndGet())).isEqualTo(2);
  }

  @Test
  void aCopiedVoterThatNamesTheOriginalGroupOpensNoSession() {
    CoordinationOptions group = group(3);
    Coordination first = voter(group, "n1");
    Coordination second = voter(group, "n2");
    Coordination third = voter(group, "n3");
    until(() -> readiness(third).isOk());
    result(third.close());
    vertx.fileSystem().copyRecursiveBlocking(directory + "/n3", directory + "/copy", true);
    Coordination original = voter(group, "n3");
    until(() -> Stream.of(first, second, original).allMatch(EmbeddedVotersTest::isConnectedToAll));

    CoordinationOptions copied = new CoordinationOptions(group).setJoinTimeoutMs(8_000);
    copied.getRaft().setAddress("127.0.0.1:" + FreePorts.next());
    Coordination copy =
        Coordination.create(
            vertx, copied.setVoterId("n3").setDirectory(directory.resolve("copy").toString()));
    copy.counter("c").incrementAndGet();

    assertThat(failure(copy.whenReady()))
        .hasMessageContaining("raftctl members move n3 127.0.0.1:");
    assertThat(result(original.counter("c").get())).isZero();
  }

  /** Returns the options of a stopped group that has the voter n1 and the learner n2. */
  private CoordinationOptions voterAndLearner() {
    CoordinationOptions group = group(1);
    group.getTransport().setConnectTimeoutMs(500);
    Coordination first = voter(group, "n1");
    result(first.whenReady());
    Member learner = new Member("n2", "127.0.0.1", FreePorts.next());
    CoordinationOptions joining = new CoordinationOptions(group).addMember(learner);
    joining.getRaft().setBootstrap(Bootstrap.NEVER);
    Coordination second = voter(joining, "n2");
    result(second.voter());
    result(result(first.voter()).changeMembership(new MembershipChange().addLearner(learner)));
    result(second.close());
    result(first.close());
    return group;
  }

  @Test
  void theOnlyVoterJoinsWithoutItsLearnerButItsCopyDoesNot() {
    CoordinationOptions group = voterAndLearner();
    vertx.fileSystem().copyRecursiveBlocking(directory + "/n1", directory + "/copy", true);

    Coordination original = voter(group.setJoinTimeoutMs(10_000), "n1");
    result(original.whenReady());

    CoordinationOptions copied = new CoordinationOptions(group).setJoinTimeoutMs(2_000);
    copied.getRaft().setAddress("127.0.0.1:" + FreePorts.next());
    Coordination copy =
        Coordination.create(
            vertx, copied.setVoterId("n1").setDirectory(directory.resolve("copy").toString()));
    assertThatThrownBy(() -> result(copy.whenReady())).hasStackTraceContaining("may be a copy");
  }

  private static boolean isConnectedToAll(Coordination node) {
    return result(result(node.voter()).status()).getContacts().stream()
        .allMatch(peer -> peer.getTrouble() == null);
  }

  private static Status readiness(Coordination node) {
    return result(Future.future(CoordinationMonitoring.readiness(node)));
  }

  @Test
  void aConnectedNodeIsNotReadyUntilItsVoterCounts() {
    CoordinationOptions group = group(1);
    Coordination first = voter(group, "n1");
    CoordinationOptions joining = new CoordinationOptions(group);
    int port = FreePorts.next();
    joining.getRaft().setAddress("127.0.0.1:" + port).setBootstrap(Bootstrap.NEVER);
    Coordination second = voter(joining, "n2");
    result(second.whenReady());

    assertThat(readiness(second).isOk()).isFalse();
    assertThat(readiness(second).getData().encode()).contains("CONNECTED", "not a member");

    MembershipChange add = new MembershipChange().add(new Member("n2", "127.0.0.1", port));
    result(result(first.voter()).changeMembership(add));
    until(() -> readiness(second).isOk());
    result(result(first.voter()).changeMembership(new MembershipChange().remove("n2")));
    result(second.close());
  }

  @Test
  void dataAndTokensSurviveARestartFromASnapshot() {
    CoordinationOptions group = group(1);
    Coordination first = voter(group, "n1");
    CoordinationMap<String, String> map = first.map("m", Codec.string(), Codec.string());
    result(map.put("large", "x".repeat(Protocol.VALUE_BYTES_MAX)));
    result(first.counter("c").addAndGet(7));
    long token = result(first.lock("l", 60_000)).fencingToken();
    result(result(first.voter()).snapshot());
    result(map.put("late", "y"));
    result(first.close());

    Coordination second = voter(group, "n1");

    assertThat(result(second.map("m", Codec.string(), Codec.string()).entries()))
        .containsOnlyKeys("large", "late");
    assertThat(result(second.counter("c").get())).isEqualTo(7);
    assertThat(result(second.lock("l", 60_000)).fencingToken()).isGreaterThan(token);
  }

  @Test
  void aVoterThatCannotStartFailsEveryCall() throws IOException {
    Files.writeString(directory.resolve("n1"), "a file, not a directory");

    Coordination coordination = voter(group(1), "n1");

    assertThat(failure(coordination.whenReady(), Reason.CLOSED))
        .startsWith("voter 'n1' cannot start: ");
    assertThat(failure(coordination.counter("c").get(), Reason.CLOSED)).contains("cannot start");
  }

  @Test
  void unreachableVotersAreNamedAndPendingCallsAreLimited() {
    CoordinationOptions group = group(2).setJoinTimeoutMs(2_000).setCallTimeoutMs(600_000);
    Coordination client = Coordination.create(vertx, group);

    until(() -> failure(client.whenReady(), Reason.UNAVAILABLE).contains("refused"));
    CoordinationCounter counter = client.counter("c");
    Future<Long> first = counter.incrementAndGet();
    for (int i = 1; i < 100_000; i++) {
      counter.incrementAndGet();
    }

    assertThat(failure(counter.get(), Reason.OVERLOADED))
        .isEqualTo("100000 calls wait for the group; try again later");
    result(client.close());
    failure(first, Reason.CLOSED);
    failure(counter.get(), Reason.CLOSED);
  }

  @Test
  void instancesShareTheirVoterUntilTheLastOneCloses() {
    CoordinationOptions group = group(1);
    Coordination first = voter(group, "n1");
    Coordination second = voter(group.setClusterName("other"), "n1");
    RaftNode shared = result(first.voter());
    assertThat(result(second.voter())).isSameAs(shared);

    result(first.close());
    assertThat(result(second.counter("c").incrementAndGet())).isEqualTo(1);
    result(second.close());

    assertThat(result(voter(group, "n1").voter())).isNotSameAs(shared);
  }

  @Test
  void aWatchWithoutAnExceptionHandlerLogsItsFailure() {
    Coordination node = voter(group(1), "n1");
    result(node.map("prices", Codec.string(), Codec.string()).put("tea", "2.50"));
    Codec<Long> cents =
        Codec.of(value -> Buffer.buffer("" + value), bytes -> Long.valueOf(bytes.toString()));
    List<String> logged = new CopyOnWriteArrayList<>();
    Logger logger = Logger.getLogger(MapWatch.class.getName());
    logger.setFilter(entry -> !logged.add(entry.getMessage()));
    try {
      node.map("prices", Codec.string(), cents).watch().handler(entry -> {});
      until(() -> !logged.isEmpty());
    } finally {
      logger.setFilter(null);
    }

    assertThat(logged).singleElement().asString().contains("watch of map 'prices' has ended");
  }

  @Test
  @Tag("long")
  void anUndeploymentDoesNotWaitForAQuorum() {
    CoordinationOptions group = group(2);
    Coordination other = voter(group, "n2");
    CoordinationOptions own =
        new CoordinationOptions(group)
            .setVoterId("n1")
            .setLeaveTimeoutMs(600_000)
            .setDirectory(directory.resolve("n1").toString());
    List<Coordination> owned = new CopyOnWriteArrayList<>();
    String id =
        result(
            vertx.deployVerticle(
                context -> {
                  owned.add(Coordination.create(vertx, own));
                  return owned.get(0).whenReady();
                }));
    result(other.close());

    result(vertx.undeploy(id));

    Future<Void> closed = owned.get(0).close();
    assertThat(closed.isComplete()).isFalse();
    voter(group, "n2");
    result(closed);
  }
}
