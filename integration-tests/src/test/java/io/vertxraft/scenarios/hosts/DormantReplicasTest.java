package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.NodeState;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.runtime.host.HostBackups;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A restarted host whose 100 replicas would take 45 seconds to open in the order of their ids. */
class DormantReplicasTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final List<String> GROUPS =
      IntStream.range(100, 200).mapToObj(i -> "g" + i).toList();
  private static final String TIMED = "g198";
  private static final String LAST = "g199";

  private final List<String> wakeUps = new ArrayList<>();
  private SimHosts hosts;
  private long openMs;

  private final class Slow implements StateMachine {
    private final String groupId;
    private long wakeAtMs = Long.MAX_VALUE;

    Slow(String groupId) {
      this.groupId = groupId;
    }

    @Override
    public Future<Long> durableAppliedIndex() {
      Promise<Long> opened = Promise.promise();
      hosts.loop().after(TimeUnit.MILLISECONDS.toNanos(openMs), () -> opened.complete(0L));
      return opened.future();
    }

    @Override
    public long wakeAtMs() {
      return wakeAtMs;
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      for (Command command : batch) {
        if (command.isWakeUp()) {
          wakeUps.add(groupId);
          wakeAtMs = Long.MAX_VALUE;
        } else if (groupId.equals(TIMED)) {
          wakeAtMs = command.timeMs() + 5_000;
        }
      }
      return Future.succeededFuture(batch.stream().map(command -> Buffer.buffer("ok")).toList());
    }
  }

  private void create(boolean opensInBackground) {
    RaftHostOptions options =
        new RaftHostOptions().setBalanceLeaders(false).setOpenInBackground(opensInBackground);
    hosts =
        new SimHosts(1, 4, options)
            .withoutOracles()
            .stateMachines((node, id) -> new Slow(id))
            .startAll();
    GROUPS.forEach(group -> hosts.create(group, "n1", "n2", "n3"));
    hosts.run(5_000);
    openMs = 900;
  }

  private Future<?> restart(List<String> nodes) {
    nodes.forEach(id -> hosts.host(id).crash());
    hosts.run(100);
    return Future.all(nodes.stream().map(id -> hosts.host(id).start()).toList());
  }

  private void write(String nodeId, String groupId) {
    hosts.await(hosts.api(nodeId).group(groupId).apply(hosts.nextCommand()));
  }

  @Test
  void aGroupThatIsCalledOpensAheadOfTheOthers() {
    create(true);
    write("n4", "g197");
    long startedAt = hosts.nowMs();
    hosts.await(restart(NODES));

    write("n1", LAST);
    write("n4", "g197");

    assertThat(hosts.nowMs() - startedAt).isLessThan(12_000);
    assertThat(hosts.api("n1").replica("g190")).isNull();
  }

  @Test
  void theCheckForGapsWaitsForOpeningHostsButNotUntilAllIsOpen() {
    create(true);
    hosts.await(restart(List.of("n1", "n2", "n3", "n4")));
    List<String> listed = new ArrayList<>();
    hosts.traffic().drop(sent -> sent.mentions("\"kind\":\"replicas\"") && !listed.add(sent.to()));
    hosts.require(() -> hosts.leader(Roster.REGISTRY) != null, 20_000, "an election");

    hosts.run(4_000);
    assertThat(listed).isEmpty();

    hosts.require(() -> !listed.isEmpty(), 3_000, "the check begins");
    assertThat(hosts.api("n1").replica(LAST)).isNull();

    hosts.run(500);
    listed.clear();
    hosts.require(() -> !listed.isEmpty(), 5_000, "the next check, at the usual interval");
  }

  @Test
  void theStartWaitsForAllReplicasByDefaultWhileCallsAreServed() {
    create(false);
    Future<?> started = restart(NODES);

    write("n1", LAST);

    assertThat(started.isComplete()).isFalse();
    hosts.require(started::succeeded, 60_000, "the start completes");
    assertThat(GROUPS).allMatch(group -> hosts.api("n2").replica(group) != null);
  }

  @Test
  void theBackgroundYieldsToACalledGroupWithoutALeaderButNotForEver() {
    create(false);
    List.of("n2", "n3").forEach(id -> hosts.host(id).crash());
    openMs = 150;
    Future<?> started = restart(List.of("n1"));
    hosts.run(50);

    Future<?> unused = hosts.api("n1").group(LAST).apply(hosts.nextCommand());
    hosts.run(3_000);

    assertThat(started.isComplete()).isFalse();
    hosts.require(started::succeeded, 30_000, "the start completes");
  }

  @Test
  void aReplicaOpensEarlyIfItsLeaderNeedsItForAQuorum() {
    create(true);
    String leader = hosts.leader(LAST).nodeId();
    List<String> followers = NODES.stream().filter(id -> !id.equals(leader)).toList();
    hosts.await(restart(followers));

    hosts.require(
        () -> {
          Future<?> write = hosts.api(leader).replica(LAST).apply(hosts.nextCommand());
          return hosts.runUntil(write::isComplete, 1_000) && write.succeeded();
        },
        20_000,
        "the group accepts a write");
  }

  @Test
  void aTimerFiresWithoutACallLongBeforeAllReplicasAreOpen() {
    create(true);
    hosts.await(
        hosts.api("n1").client(new SessionOptions()).group(TIMED).apply(hosts.nextCommand()));
    hosts.run(2_500);
    assertThat(wakeUps).isEmpty();
    hosts.await(restart(NODES));

    hosts.require(() -> wakeUps.contains(TIMED), 15_000, "the timer fires");

    assertThat(hosts.api("n1").replica("g190")).isNull();
  }

  @Test
  void aDormantReplicaIsNotHealthyAndWatchingDoesNotOpenIt() {
    create(true);
    hosts.await(restart(List.of("n3")));
    hosts.run(5_000);

    String dormant =
        GROUPS.stream()
            .filter(id -> hosts.api("n3").replica(id) == null)
            .reduce((first, last) -> last)
            .orElseThrow();
    GroupInfo group =
        hosts
            .await(hosts.api("n4").listGroups(new GroupFilter().setGroupId(dormant)))
            .groups()
            .get(0);

    assertThat(hosts.api("n3").replica(dormant)).isNull();
    assertThat(group.state()).isEqualTo(GroupState.DEGRADED);
    assertThat(group.inSync()).doesNotContain("n3");
    assertThat(hosts.await(hosts.api("n3").status()).state()).isEqualTo(NodeState.STARTING);
    assertThat(hosts.failureOf(hosts.api("n4").finalizeUpgrade()))
        .hasMessageContaining("n3 is still opening");
    hosts.run(60_000);
    assertThat(hosts.await(hosts.api("n3").status()).state()).isEqualTo(NodeState.RUNNING);
    assertThat(hosts.await(hosts.api("n4").listGroups(new GroupFilter())).counts())
        .containsEntry(GroupState.QUIESCENT, GROUPS.size());
  }

  @Test
  void aGroupThatWasDestroyedByForceMeanwhileIsDeletedWhileItIsDormant() {
    create(true);
    hosts.create("z", "n3");
    hosts.host("n3").crash();
    hosts.run(10_000);
    hosts.await(hosts.api("n1").forceDestroyGroup("z"));

    hosts.await(hosts.host("n3").start());

    hosts.require(() -> !hosts.host("n3").stores("z"), 10_000, "the replica is deleted");
  }

  @Test
  void aTombstoneOfAnAbandonedHistoryDeletesNoDormantReplica() {
    create(true);
    hosts.create("z", "n3", "n4");
    hosts.run(5_000);
    List<SimDisk> disks = hosts.hosts().stream().map(host -> host.machine().disk()).toList();
    List<SimDisk.Copy> monday = disks.stream().map(SimDisk::copy).toList();
    hosts.await(hosts.api("n1").destroyGroup("z"));
    SimDisk.Copy tuesday = disks.get(3).copy();
    hosts.hosts().forEach(SimHost::kill);
    IntStream.range(0, disks.size()).forEach(i -> disks.get(i).restore(monday.get(i)));
    hosts.startAll();
    write("n3", "z");
    hosts.run(5_000);
    hosts.host("n3").kill();
    hosts.host("n4").kill();
    disks.get(3).restore(tuesday);
    hosts.startAll().run(300);

    HostParts n3 = hosts.host("n3").api().parts();
    assertThat(n3.replicas().get("z").isDormant()).isTrue();
    n3.scheduler().execute(() -> n3.calls().tell("n3", HostProtocol.AUDIT, GroupRef.any("z")));
    hosts.run(5_000);

    assertThat(hosts.host("n3").stores("z")).isTrue();
  }

  @Test
  void aBackupOpensItsReplicaEarly() {
    create(true);
    hosts.await(restart(List.of("n3")));
    HostBackups backups = new HostBackups(hosts.api("n3"));

    assertThat(hosts.api("n3").replica(LAST)).isNull();
    hosts.failureOf(backups.open(LAST, true, Runnable::run));
    hosts.run(2_000);

    assertThat(hosts.api("n3").replica(LAST)).isNotNull();
  }

  @Test
  void aDormantGroupCanBeDestroyedAndAHostClosedBeforeItsReplicasOpen() {
    create(true);
    hosts.await(restart(NODES));

    hosts.await(hosts.api("n4").destroyGroup(LAST));
    hosts.await(hosts.api("n1").close());

    assertThat(NODES).noneMatch(id -> hosts.host(id).stores(LAST));
  }
}
