package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireGone;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static io.vertxraft.scenarios.hosts.OperatedHosts.unbalanced;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Consistency;
import io.vertxraft.DrainOptions;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Space can be freed while disks are low, and commands do not use up the reserve. */
class DiskReserveTest {
  private static final String[] THREE = {"n1", "n2", "n3"};

  private static SimHosts withGroup(long seed, RaftHostOptions options) {
    SimHosts hosts = start(new SimHosts(seed, 4, options));
    hosts.create("g", THREE);
    OperatedHosts.leadAll(hosts, "n1");
    hosts.write("n1", "g");
    return hosts;
  }

  private static void leaveFree(SimHosts hosts, long bytes, String... nodeIds) {
    Stream.of(nodeIds).forEach(id -> hosts.host(id).machine().disk().freeBytes(bytes));
    hosts.run(1_000);
  }

  private static void runLow(SimHosts hosts, String... nodeIds) {
    leaveFree(hosts, 600_000, nodeIds);
  }

  private static long lastIndex(SimHosts hosts, String nodeId) {
    return hosts.host(nodeId).replica("g").core().log().lastIndex();
  }

  @Test
  void aGroupIsReadAndDestroyedAfterARestartWithAllDisksLow() {
    SimHosts hosts = withGroup(1, unbalanced());
    runLow(hosts, "n1", "n2", "n3", "n4");
    hosts.hosts().forEach(SimHost::crash);
    hosts.startAll().run(10_000);

    hosts.read("n4", "g", Consistency.LINEARIZABLE);
    hosts.await(hosts.api("n4").destroyGroup("g"));

    requireGone(hosts, "g");
    hosts.finish();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void aNodeIsDecommissionedWhileAllVotersAreLow(String leaving) {
    SimHosts hosts = withGroup(2, unbalanced());
    runLow(hosts, THREE);

    hosts.await(hosts.api("n3").decommission(new DrainOptions().setNodeId(leaving)));

    requireOn(hosts, "g", leaving.equals("n1") ? "n2" : "n1", "n3", "n4");
    hosts.finish();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
  void commandsBeyondTheWindowWaitUntilAMoveOrADestructionNeedsThem(int seed) {
    RaftHostOptions options = unbalanced();
    options.getGroupDefaults().setAppendEntriesMax(2).setReplicationMessagesInFlightMax(2);
    SimHosts hosts = withGroup(seed, options);
    runLow(hosts, "n2", "n3");
    long held = lastIndex(hosts, "n2");
    for (int i = 0; i < 100; i++) {
      hosts.api("n1").group("g").apply(hosts.nextCommand());
    }
    hosts.run(3_000);
    assertThat(lastIndex(hosts, "n1")).isGreaterThanOrEqualTo(held + 100);
    assertThat(lastIndex(hosts, "n2")).isEqualTo(held);
    if (seed >= 4) {
      runLow(hosts, "n1");
    }

    if (seed % 2 == 0) {
      hosts.await(hosts.api("n4").destroyGroup("g"));
      requireGone(hosts, "g");
    } else {
      hosts.await(hosts.api("n4").moveReplica("g", "n2", "n4"));
      assertThat(holders(hosts, "g")).containsExactly("n1", "n3", "n4");
    }
    hosts.finish();
  }

  @Test
  void aLowMinorityNeitherCountsForAChangeNorCatchesUp() {
    SimHosts hosts = withGroup(3, unbalanced());
    runLow(hosts, "n3");
    long held = lastIndex(hosts, "n3");
    hosts.write("n1", "g");

    assertRejected(
        hosts,
        hosts.host("n1").node("g").changeMembership(new MembershipChange().remove("n2")),
        Rejected.Reason.MEMBERSHIP_REFUSED,
        "n3 has a full disk");
    hosts.await(hosts.api("n1").moveReplica("g", "n2", "n4"));

    assertThat(lastIndex(hosts, "n3")).isEqualTo(held);
  }

  @Test
  void withoutAReserveTheErrorsNameTheDisks() {
    SimHosts hosts = withGroup(4, unbalanced());
    leaveFree(hosts, 30_000, THREE);

    assertThat(hosts.failureOf(hosts.api("n4").moveReplica("g", "n1", "n4")))
        .hasMessageContaining("n2 has a full disk, n3 has a full disk");
    assertThat(hosts.failureOf(hosts.api("n4").destroyGroup("g")))
        .hasMessageContaining("the disk is full on n1, n2, n3");
  }

  @Test
  void aDestructionThatCannotCommitNamesTheDisksOfItsGroup() {
    SimHosts hosts = started(5, 5);
    hosts.create("g", THREE);
    leaveFree(hosts, 30_000, "n2", "n3");

    assertThat(hosts.failureOf(hosts.api("n4").destroyGroup("g")))
        .hasMessageContaining("the disk is full on n2, n3")
        .hasMessageNotContaining("force-members");
  }

  static IntStream seeds() {
    return IntStream.range(5, Integer.getInteger("reserve.seeds", 40));
  }

  @Tag("search")
  @ParameterizedTest
  @MethodSource("seeds")
  void disksFillAndNodesCrashWithFurtherSeeds(int seed) {
    disksFillAndNodesCrashDuringAMoveUnderLoad(seed);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void disksFillAndNodesCrashDuringAMoveUnderLoad(int seed) {
    SimHosts hosts = withGroup(seed, new RaftHostOptions());
    SplittableRandom random = new SplittableRandom(seed);
    for (int step = 0; step < 40; step++) {
      SimHost host = hosts.host(THREE[random.nextInt(3)]);
      switch (random.nextInt(10)) {
        case 0 -> {
          host.crash();
          hosts.await(host.start());
        }
        case 1, 2 -> host.machine().disk().freeBytes(600_000);
        default -> host.api().group("g").apply(hosts.nextCommand());
      }
      if (step == 20) {
        hosts.api("n4").moveReplica("g", "n1", "n4");
      }
      hosts.run(random.nextInt(200));
    }
    runLow(hosts, THREE);
    hosts.run(10_000);

    hosts.await(hosts.api("n4").moveReplica("g", "n1", "n4"));
    hosts.await(hosts.api("n4").destroyGroup("g"));

    requireGone(hosts, "g");
    hosts.finish();
  }
}
