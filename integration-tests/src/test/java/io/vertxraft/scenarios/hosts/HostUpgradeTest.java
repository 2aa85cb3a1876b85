package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.GroupFilter;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHost;
import io.vertxraft.StateMachine;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The calls that switch all groups, on hosts whose new release supports a format version. No group
 * has a replica on n4.
 */
class HostUpgradeTest {
  /** More than one batch. */
  /** More groups than an operation handles at a time. */
  private static final int MANY = 70;

  private final List<String> groups = new ArrayList<>();

  private final Set<String> upgraded = new HashSet<>();
  private final SimHosts hosts =
      new SimHosts(1, 4, OperatedHosts.unbalanced()).withoutOracles().stateMachines(this::release);

  private StateMachine release(String nodeId, String groupId) {
    int formatVersion = upgraded.contains(nodeId) ? 1 : 0;
    return new DelegatingStateMachine(new Tally(() -> 1)) {
      @Override
      public int formatVersion() {
        return formatVersion;
      }
    };
  }

  @BeforeEach
  void createGroups() {
    hosts.startAll();
    hosts.run(2_000);
    createUpTo(12);
  }

  private void createUpTo(int count) {
    while (groups.size() < count) {
      String group = "g" + groups.size();
      groups.add(group);
      hosts.create(group, "n1", "n2", "n3");
      hosts.write("n1", group);
    }
  }

  private void upgrade(String... nodes) {
    for (String node : nodes) {
      upgraded.add(node);
      hosts.host(node).kill();
      hosts.startAll();
      hosts.run(5_000);
    }
    hosts.require(() -> groups.stream().allMatch(hosts::isQuiescent), 60_000, "groups quiesce");
  }

  private int pending() {
    hosts.run(1_000);
    return hosts.hosts().stream()
        .mapToInt(host -> hosts.await(host.api().status()).finalizationsPending())
        .sum();
  }

  private int formatOf(String group) {
    return hosts.await(hosts.api("n2").replica(group).status()).getEffectiveFormatVersion();
  }

  @Test
  void anyHostFinalizesAllIdleGroups() {
    createUpTo(MANY);
    upgrade("n1", "n2", "n3", "n4");
    hosts.create("new", "n1", "n2", "n3");
    hosts.write("n1", "new");
    assertThat(pending()).isEqualTo(groups.size());
    assertThat(formatOf("new")).isOne();

    hosts.await(hosts.api("n4").finalizeUpgrade());

    assertThat(pending()).isZero();
    assertThat(groups).allMatch(group -> formatOf(group) == 1);
  }

  @Test
  void anyHostSwitchesAllIdleGroupsToReadOnlyModeAndBack() {
    createUpTo(MANY);
    upgrade();
    RaftHost outsider = hosts.api("n4");
    GroupFilter readOnly = new GroupFilter().setReadOnly(true);

    hosts.await(outsider.setReadOnly(true));

    upgrade("n1", "n2", "n3");
    assertThat(hosts.await(outsider.listGroups(readOnly)).groups()).hasSize(groups.size());
    assertRejected(hosts, outsider.group("g69").apply(hosts.nextCommand()), Reason.READ_ONLY, "");

    hosts.await(outsider.setReadOnly(false));

    groups.forEach(group -> hosts.write("n4", group));
    assertThat(hosts.await(outsider.listGroups(readOnly)).groups()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 5})
  void readOnlyModeBeginsWhileLeadershipMoves(int delayMs) {
    upgrade();
    for (String group : groups.subList(0, 10)) {
      String leader = hosts.leader(group).nodeId();
      Future<?> unused =
          hosts.api(leader).replica(group).transferLeadership(leader.equals("n1") ? "n2" : "n1");
    }
    hosts.run(delayMs);

    hosts.await(hosts.api("n4").setReadOnly(true));

    assertThat(hosts.await(hosts.api("n4").listGroups(new GroupFilter().setReadOnly(true))).total())
        .isEqualTo(groups.size());
  }

  @Test
  void readOnlyModeEndsAlsoBeforeRestartedGroupsHaveReplayedTheirLogs() {
    hosts.await(hosts.api("n4").setReadOnly(true));
    List.of("n1", "n2", "n3").forEach(id -> hosts.host(id).kill());
    hosts.run(5_000);
    hosts.startAll();

    hosts.require(
        () -> hosts.await(hosts.api("n1").setReadOnly(false).map(true).otherwise(false)),
        60_000,
        "the switch succeeds");

    groups.forEach(group -> hosts.write("n4", group));
  }

  @Test
  void readOnlyModeReportsAStoppedGroup() {
    List.of("n1", "n2", "n3").forEach(id -> hosts.await(hosts.api(id).stopReplica("g7")));

    assertThat(hosts.failureOf(hosts.api("n1").setReadOnly(true)))
        .hasMessageContaining("group 'g7' has no leader");
  }

  @Test
  void readOnlyModeReportsANodeWhoseGroupsAreUnknown() {
    hosts.host("n3").kill();
    hosts.require(
        () -> groups.stream().allMatch(hosts::hasConverged), 10_000, "all groups have leaders");

    assertThat(hosts.failureOf(hosts.api("n1").setReadOnly(true)))
        .isInstanceOf(RaftException.Unknown.class)
        .hasMessageContaining("n3");
  }

  @Test
  void aFailureNamesTheNodeThatIsNotReady() {
    upgrade("n1", "n2");
    assertThat(hosts.failureOf(hosts.api("n1").finalizeUpgrade()))
        .hasMessageContainingAll("group 'g", "n3 supports only version 0");

    upgrade("n3");
    hosts.host("n3").kill();
    hosts.require(
        () -> groups.stream().allMatch(hosts::hasConverged), 10_000, "all groups have leaders");
    assertThat(hosts.failureOf(hosts.api("n1").finalizeUpgrade())).hasMessageContaining("n3");

    assertThat(groups).allMatch(group -> formatOf(group) == 0);
  }
}
