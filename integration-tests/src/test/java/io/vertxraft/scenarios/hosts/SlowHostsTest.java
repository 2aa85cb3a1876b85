package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Hosts whose disks are all slower than the stall limit keep their groups. */
class SlowHostsTest {
  private static final long FSYNC_MS = 4_000;

  private final List<String> groups = IntStream.range(0, 6).mapToObj(i -> "g" + i).toList();
  private final SimHosts hosts = new SimHosts(1, 3, OperatedHosts.unbalanced());

  @BeforeEach
  void start() {
    hosts.hosts().forEach(host -> host.options().getGroupDefaults().setApplyTimeoutMs(60_000));
    hosts.startAll();
    groups.forEach(group -> hosts.create(group, "n1", "n2", "n3"));
    hosts.require(() -> groups.stream().allMatch(hosts::isQuiescent), 10_000, "all groups quiesce");
  }

  private static void slowDown(SimHost host) {
    host.machine().disk().latency(FSYNC_MS * 1_000_000, FSYNC_MS * 100_000);
  }

  private List<Long> terms() {
    return groups.stream().map(group -> hosts.leader(group).core().term()).toList();
  }

  private Future<?> write(String group) {
    return hosts.leader(group).host().node(group).apply(hosts.nextCommand());
  }

  private void requireLeadersOtherThan(SimHost host, long withinMs) {
    hosts.require(
        () ->
            groups.stream()
                .map(hosts::leader)
                .allMatch(led -> led != null && led.host() != host && led.core().isReady()),
        withinMs,
        "the other nodes lead");
  }

  @Test
  void writesToOneGroupCostNoGroupItsLeader() {
    List<Long> terms = terms();
    hosts.hosts().forEach(SlowHostsTest::slowDown);
    for (int i = 0; i < 10; i++) {
      hosts.require(write("g0")::succeeded, 3 * FSYNC_MS, "a write succeeds");
    }
    assertThat(terms()).isEqualTo(terms);
  }

  @Test
  void theGroupsOfACrashedHostElectLeaders() {
    SimHost leader = hosts.leader("g0").host();
    hosts.hosts().forEach(SlowHostsTest::slowDown);
    leader.crash();
    requireLeadersOtherThan(leader, 15 * FSYNC_MS);
    hosts.require(write("g0")::succeeded, 3 * FSYNC_MS, "a write succeeds");
  }

  @Test
  void aHostWhoseDiskAloneIsSlowLosesItsIdleGroups() {
    OperatedHosts.leadAll(hosts, "n1");
    slowDown(hosts.host("n1"));
    write("g0");
    requireLeadersOtherThan(hosts.host("n1"), 4_000);
  }

  @Test
  void stuckHostsAreNotTakenForSlowForEver() {
    hosts.hosts().forEach(host -> host.stallDisk(600_000));
    write("g0");
    hosts.require(() -> !isUp("n1"), 70_000, "n1 counts as down");
  }

  private boolean isUp(String nodeId) {
    return hosts.host("n3").api().parts().liveness().isUp(nodeId);
  }

  @Test
  void oneSlowPeerDoesNotKeepAStuckHostUp() {
    OperatedHosts.leadAll(hosts, "n3");
    hosts.host("n1").stallDisk(600_000);
    hosts.host("n2").machine().disk().latency(800_000_000, 0);
    for (int i = 0; i < 5; i++) {
      hosts.await(write("g0"));
    }
    assertThat(isUp("n1")).isFalse();
  }

  @Test
  void aStuckHostStaysDownWhenItsPeersBecomeSlow() {
    OperatedHosts.leadAll(hosts, "n3");
    hosts.host("n1").stallDisk(40_000);
    write("g0");
    hosts.require(() -> !isUp("n1"), 5_000, "n1 counts as down");

    Stream.of("n2", "n3").forEach(id -> hosts.host(id).machine().disk().latency(800_000_000, 0));
    for (int i = 0; i < 5; i++) {
      write("g0");
      assertThat(hosts.runUntil(() -> isUp("n1"), 1_000)).isFalse();
    }
    hosts.require(() -> isUp("n1"), 40_000, "n1 returns with its disk");
  }
}
