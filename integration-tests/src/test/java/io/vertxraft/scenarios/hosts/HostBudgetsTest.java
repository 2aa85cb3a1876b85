package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.OperatedHosts.assertRejected;
import static io.vertxraft.scenarios.hosts.OperatedHosts.createGroups;
import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static io.vertxraft.scenarios.hosts.OperatedHosts.leadAll;
import static io.vertxraft.scenarios.hosts.OperatedHosts.started;
import static io.vertxraft.scenarios.hosts.OperatedHosts.status;
import static io.vertxraft.scenarios.hosts.OperatedHosts.unbalanced;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandStream;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.HostStatus;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotResult;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.consensus.LogView;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The groups of a host share its memory and its snapshot slots. */
class HostBudgetsTest {
  private static final int KIB = 1024;
  private static final int MEMORY = 1024 * KIB;

  private final RaftHostOptions options = unbalanced().setMemoryBytesMax(MEMORY);
  private final List<Promise<Void>> held = new ArrayList<>();
  private SimHosts hosts;
  private boolean holdsSaves;
  private boolean holdsLoads;

  private void start(int groups) {
    options
        .getGroupDefaults()
        .getSnapshots()
        .setSaveTimeoutMs(5_000)
        .setLoadTimeoutMs(5_000)
        .setReceiveTimeoutMs(5_000)
        .setRetainEntries(0)
        .setRetainBytes(0)
        .setRetainForFollowersBytesMax(0);
    hosts = new SimHosts(1, 3, options).withoutOracles();
    hosts.stateMachines(
        (node, group) ->
            new DelegatingStateMachine(new Tally(() -> 1)) {
              @Override
              public Future<Void> saveSnapshot(SnapshotWriter writer) {
                return super.saveSnapshot(writer).compose(done -> hold(holdsSaves));
              }

              @Override
              public Future<Void> loadSnapshot(SnapshotReader reader) {
                return super.loadSnapshot(reader).compose(done -> hold(holdsLoads));
              }
            });
    createGroups(started(hosts), groups, "n1", "n2", "n3");
    leadAll(hosts, "n1");
  }

  private Future<Void> hold(boolean holds) {
    Promise<Void> promise = Promise.promise();
    if (holds) {
      held.add(promise);
    }
    return holds ? promise.future() : Future.succeededFuture();
  }

  private void releaseHeld() {
    List<Promise<Void>> all = List.copyOf(held);
    held.clear();
    all.forEach(Promise::complete);
  }

  private HostStatus.Budget budget(String nodeId) {
    return status(hosts, nodeId).budget();
  }

  private Future<Buffer> apply(int group, int bytes) {
    return hosts.api("n1").replica(id(group)).apply(Buffer.buffer(new byte[bytes]));
  }

  private long cached(String nodeId) {
    return hosts.host(nodeId).replicas().stream()
        .mapToLong(replica -> replica.core().log().cachedBytes())
        .sum();
  }

  @Test
  void theCachesOfQuiescentGroupsShrinkWithoutWakingThem() {
    start(3);
    for (int i = 0; i < 80; i++) {
      hosts.await(apply(0, 8 * KIB));
    }
    hosts.require(() -> hosts.isQuiescent(id(0)), 10_000, "the group is quiescent");
    assertThat(cached("n2")).isGreaterThan(640 * KIB);
    long messages = hosts.traffic().groupMessages(id(0));

    for (int i = 0; i < 400; i++) {
      hosts.await(apply(1 + i % 2, 8 * KIB));
    }
    hosts.run(200);

    for (String node : List.of("n1", "n2")) {
      assertThat(cached(node)).isBetween(MEMORY / 8L, (long) MEMORY);
      assertThat(hosts.host(node).replica(id(0)).core().log().cachedBytes()).isLessThan(160 * KIB);
    }
    assertThat(hosts.traffic().groupMessages(id(0))).isEqualTo(messages);
    assertThat(budget("n1").overloads()).isZero();
  }

  @Test
  void appliedEntriesOfAllGroupsShareOneBudgetThatFollowsTheLoad() {
    options.setMemoryBytesMax(256L * MEMORY);
    start(4);
    for (int i = 0; i < 200; i++) {
      hosts.await(apply(i % 4, 64 * KIB));
    }
    hosts.run(200);
    assertThat(List.of(cached("n1"), cached("n2")))
        .allSatisfy(bytes -> assertThat(bytes).isBetween((long) MEMORY, LogView.SPENT_BYTES_MAX));

    for (int i = 0; i < 200; i++) {
      hosts.await(apply(0, 64 * KIB));
    }
    hosts.run(200);
    assertThat(hosts.host("n1").replica(id(0)).core().log().cachedBytes()).isGreaterThan(MEMORY);
    assertThat(hosts.host("n1").replica(id(1)).core().log().cachedBytes()).isLessThan(256 * KIB);
  }

  @Test
  void theLargestConsumerIsOverloadedWhileASmallOneContinues() {
    start(2);
    List<Future<Buffer>> flood = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      flood.add(apply(0, 8 * KIB));
    }
    Future<Buffer> small = apply(1, 8 * KIB);

    hosts.await(small);
    assertRejected(
        hosts.failureOf(Future.join(flood)),
        Rejected.Reason.OVERLOADED,
        "memoryBytesMax = 1048576, and group 'g0000' holds");
    assertThat(flood.stream().filter(Future::succeeded).count()).isBetween(90L, 128L);
    assertThat(budget("n1").overloads()).isEqualTo(flood.stream().filter(Future::failed).count());
    assertThat(budget("n1").proposalBytes()).isZero();
    hosts.await(apply(0, 512 * KIB));
  }

  @Test
  void aStreamResumesWhenAnotherGroupFreesTheMemory() {
    start(2);
    List<Buffer> replies = new ArrayList<>();
    CommandStream stream = hosts.api("n1").replica(id(1)).commandStream().handler(replies::add);
    hosts.host("n2").stallDisk(300);
    hosts.host("n3").stallDisk(300);
    Future<Buffer> large = apply(0, 900 * KIB);

    stream.write(Buffer.buffer(new byte[300 * KIB]));

    hosts.require(() -> replies.size() == 1, 5_000, "the stream's command is applied");
    assertThat(large.succeeded()).isTrue();
    assertThat(budget("n1").overloads()).isPositive();
  }

  @Test
  void twoSavesRunAndTheTimeoutsOfTheOthersStartWhenTheyDo() {
    start(7);
    holdsSaves = true;
    List<Future<SnapshotResult>> saves = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      hosts.await(apply(i, 1));
    }
    for (int i = 0; i < 7; i++) {
      saves.add(hosts.api("n1").replica(id(i)).snapshot());
      hosts.run(10);
    }
    assertThat(
            List.of(held.size(), budget("n1").snapshotSaves(), budget("n1").snapshotSavesQueued()))
        .containsExactly(2, 2, 5);

    // One running and one queued replica stop, and the other running save times out.
    hosts.await(hosts.api("n1").stopReplica(id(6)));
    hosts.await(hosts.api("n1").stopReplica(id(0)));
    held.remove(0);
    held.remove(0);
    for (int round = 0; round < 4; round++) {
      hosts.run(4_000);
      releaseHeld();
    }
    hosts.failureOf(Future.join(saves));

    assertThat(saves)
        .extracting(Future::succeeded)
        .containsExactly(false, false, true, true, true, true, false);
    assertThat(saves.get(1).cause()).hasMessageContaining("saveTimeoutMs");
    assertThat(budget("n1").snapshotSaves() + budget("n1").snapshotSavesQueued()).isZero();
  }

  /** Lets a node's replicas of some groups fall behind the log of the others. */
  private void leaveBehind(String nodeId, int from, int to) {
    for (int i = from; i < to; i++) {
      hosts.await(hosts.api(nodeId).stopReplica(id(i)));
      String group = id(i);
      hosts.require(() -> hosts.hasConverged(group), 10_000, "a leader remains");
      for (int round = 0; round < 2; round++) {
        hosts.write("n3", group);
        hosts.require(() -> hosts.hasConverged(group), 10_000, "the command is applied");
        hosts
            .replicas(group)
            .forEach(replica -> hosts.await(replica.host().node(group).snapshot()));
      }
    }
    hosts.run(10_000);
  }

  @Test
  void hostsThatInstallFromEachOtherRunTwoInstallsEachAndFinish() {
    options.getGroupDefaults().getSnapshots().setFromFollowers(true);
    start(12);
    leaveBehind("n1", 0, 6);
    leaveBehind("n2", 6, 12);
    holdsLoads = true;
    for (int i = 0; i < 12; i++) {
      hosts.api(i < 6 ? "n1" : "n2").startReplica(id(i));
    }

    for (int queued = 4; queued >= 0; queued -= 2) {
      hosts.run(4_000);
      for (String node : List.of("n1", "n2")) {
        assertThat(List.of(budget(node).snapshotInstalls(), budget(node).snapshotInstallsQueued()))
            .containsExactly(2, queued);
      }
      releaseHeld();
    }

    for (int i = 0; i < 12; i++) {
      String group = id(i);
      hosts.require(
          () -> hosts.replicas(group).size() == 3 && hosts.hasConverged(group),
          10_000,
          group + " converges");
    }
    assertThat(budget("n1").snapshotInstalls() + budget("n2").snapshotInstalls()).isZero();
  }
}
