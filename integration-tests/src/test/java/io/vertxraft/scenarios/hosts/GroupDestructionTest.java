package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.record;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.replay;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireGone;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.runMessages;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.tools.verification.host.HostTraffic;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupDestructionTest {
  private static final int STRIDE = Integer.getInteger("lifecycle.stride", 5);

  private final List<String> destroyed = new ArrayList<>();
  private final List<Long> applied = new ArrayList<>();
  private Supplier<Future<Void>> destruction = Future::succeededFuture;
  private boolean failsToApply;

  /** Returns hosts whose state machines report to this test. */
  private SimHosts observed(long seed, int size) {
    SimHosts hosts = new SimHosts(seed, size, new RaftHostOptions());
    hosts.stateMachines(
        (nodeId, groupId) ->
            new DelegatingStateMachine(new Tally(() -> 0)) {
              @Override
              public Future<List<Buffer>> apply(List<Command> batch) {
                batch.forEach(command -> applied.add(command.index()));
                return failsToApply ? Future.failedFuture("poison") : super.apply(batch);
              }

              @Override
              public Future<Void> destroy() {
                destroyed.add(nodeId);
                return destruction.get();
              }
            });
    return start(hosts);
  }

  @Test
  void allReplicasAreDeletedWhenTheCallCompletes() {
    SimHosts hosts = observed(1, 4);
    hosts.create("g", "n1", "n2", "n3");
    hosts.require(() -> hosts.isQuiescent("g"), 10_000, "g quiesces");
    RaftNode replica = hosts.api("n2").replica("g");

    hosts.await(hosts.api("n4").destroyGroup("g"));
    assertThat(holders(hosts, "g")).isEmpty();
    assertThat(destroyed).containsExactlyInAnyOrder("n1", "n2", "n3");
    assertRejected(hosts, replica.apply(hosts.nextCommand()), Reason.GROUP_DESTROYED, "'g'");
    assertRejected(hosts, hosts.api("n1").startReplica("g"), Reason.GROUP_DESTROYED, "'g'");
    assertRejected(
        hosts, hosts.api("n4").moveReplica("g", "n1", "n4"), Reason.GROUP_DESTROYED, "g");
    hosts.await(hosts.api("n1").destroyGroup("g"));
    assertRejected(hosts, hosts.api("n1").destroyGroup("other"), Reason.GROUP_NOT_FOUND, "other");
  }

  @Test
  void commandsBehindTheTerminalEntryAreRejectedWithoutEffect() {
    SimHosts hosts = observed(2, 3);
    hosts.create("g", "n1", "n2", "n3");
    NodeRuntime leader = hosts.host(hosts.leader("g").nodeId()).node("g");
    hosts.await(leader.apply(hosts.nextCommand()));
    long last = leader.core().log().lastIndex();
    Future<Void> call = hosts.api("n1").destroyGroup("g");
    hosts.require(() -> leader.core().log().lastIndex() > last, 1_000, "the entry is appended");

    Future<Buffer> after = leader.apply(hosts.nextCommand());
    assertRejected(hosts, after, Reason.GROUP_DESTROYED, "'g'");
    hosts.await(call);
    assertThat(leader.core().log().lastIndex()).isEqualTo(last + 2);
    assertThat(applied).containsOnly(last);
    // A snapshot ends at the applied index, so none can hide the entry from a lagging follower.
    assertThat(leader.core().appliedIndex()).isEqualTo(last);
  }

  @Test
  void aTombstoneAnswersTheMessagesOfAReplicaThatWasOffline() {
    SimHosts hosts = started(3, 3);
    hosts.create("g", "n1", "n2", "n3");
    hosts.host("n3").kill();
    hosts.await(hosts.api("n1").destroyGroup("g"));
    hosts.traffic().drop(sent -> sent.mentions("replica.inventory"));

    hosts.startAll();
    requireGone(hosts, "g");
  }

  @Test
  void aStoppedReplicaDeletesItself() {
    SimHosts hosts = observed(4, 3);
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(hosts.api("n3").stopReplica("g"));
    hosts.network().isolate("n3");
    hosts.await(hosts.api("n1").destroyGroup("g"));
    hosts.network().healAll();

    requireGone(hosts, "g");
    assertThat(destroyed).contains("n3");
  }

  @Test
  void aReusedIdIsNotHarmedByOldReplicasOrRequests() {
    SimHosts hosts = started(5, 4);
    hosts.create("g", "n1", "n2", "n3");
    long old = hosts.write("n1", "g").identity();
    hosts.host("n3").crash();
    List<HostTraffic.Sent> requests = record(hosts, "group.destroy");
    hosts.await(hosts.api("n4").destroyGroup("g"));
    hosts.create("g", "n1", "n2", "n4");

    hosts.startAll();
    replay(hosts, requests);
    requireOn(hosts, "g", "n1", "n2", "n4");
    Tally.Reply reply = hosts.write("n3", "g");
    assertThat(reply.count()).isEqualTo(1);
    assertThat(reply.identity()).isNotEqualTo(old);
  }

  @Test
  void aNewGroupReplacesTheOldReplicaOfAReturningInitialMember() {
    SimHosts hosts = started(6, 3);
    hosts.create("g", "n1", "n2", "n3");
    hosts.write("n1", "g");
    hosts.host("n1").crash();
    hosts.await(hosts.api("n2").destroyGroup("g"));
    hosts.startAll();

    hosts.await(hosts.api("n1").createGroup("g", on()));
    assertThat(hosts.write("n1", "g").count()).isEqualTo(1);
  }

  @Test
  void aDeletionIsResumedAfterACrashAndRetriedAfterAFailure() {
    SimHosts hosts = observed(7, 1);
    hosts.create("g", "n1");
    destruction = () -> Promise.<Void>promise().future();
    hosts.api("n1").destroyGroup("g");
    hosts.require(() -> destroyed.size() == 1, 1_000, "the state machine is destroyed");
    hosts.host("n1").crash();
    destruction = () -> Future.failedFuture("the database is locked");
    hosts.startAll();
    hosts.require(() -> destroyed.size() == 2, 1_000, "the deletion is resumed");
    assertThat(hosts.host("n1").machine().disk().tombstones()).noneMatch(each -> each.deleted());
    assertRejected(hosts, hosts.api("n1").createGroup("g", on()), Reason.MEMBERSHIP_BUSY, "n1");

    destruction = Future::succeededFuture;
    requireGone(hosts, "g");
    hosts.create("g", "n1");
  }

  @Test
  void aGroupWhoseStateMachinesHaveFailedCanBeDestroyed() {
    SimHosts hosts = observed(8, 3).tolerate(cause -> true);
    hosts.create("g", "n1", "n2", "n3");
    failsToApply = true;
    hosts.failureOf(hosts.api("n1").replica("g").apply(hosts.nextCommand()));
    hosts.run(3_000);

    hosts.await(hosts.api("n2").destroyGroup("g"));
    requireGone(hosts, "g");
  }

  @Test
  void aGroupWithoutAQuorumKeepsItsData() {
    SimHosts hosts = started(9, 5);
    hosts.create("g", "n1", "n2", "n3");
    hosts.host("n2").kill();
    hosts.host("n3").kill();
    hosts.run(5_000);

    assertRejected(hosts, hosts.api("n1").destroyGroup("g"), Reason.NOT_LEADER, "quorum");
    hosts.startAll();
    requireOn(hosts, "g", "n1", "n2", "n3");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void afterACrashAtAnyStepTheGroupIsWholeOrGone(boolean hitsAll) {
    for (int step = 1; ; step += STRIDE) {
      SimHosts hosts = started(step, 4);
      hosts.create("g", "n1", "n2", "n3");
      SimHost leader = hosts.host(hosts.leader("g").nodeId());
      if (!runMessages(hosts, step, hosts.api("n4").destroyGroup("g"))) {
        return;
      }
      (hitsAll ? hosts.hosts() : List.of(leader, hosts.host("n4"))).forEach(SimHost::crash);
      hosts.startAll().run(8_000);

      assertThat(holders(hosts, "g").size()).as("step %d", step).isIn(0, 3);
      hosts.await(hosts.api("n4").destroyGroup("g"));
      requireGone(hosts, "g");
    }
  }
}
