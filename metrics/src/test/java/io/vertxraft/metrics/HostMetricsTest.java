package io.vertxraft.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.status.OwnAttributes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The metrics and health checks of a host. */
@Tag("integration")
class HostMetricsTest {
  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final MeterRegistry registry = new SimpleMeterRegistry();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private RaftHostMetrics bind(ScriptedHost host, MeterRegistry into, String... groups) {
    RaftMetricsOptions options =
        new RaftMetricsOptions().setSampleIntervalMs(0).setGroups(List.of(groups));
    return RaftMetrics.bind(vertx, host.host(), into, new RaftMetricsOptions(options.toJson()))
        .await();
  }

  private double value(String name, String... tags) {
    return registry.get(name).tags(tags).meter().measure().iterator().next().getValue();
  }

  @Test
  void the_number_of_series_is_the_same_for_10_and_10000_groups() {
    MeterRegistry few = new SimpleMeterRegistry();
    bind(new ScriptedHost(10), few);
    bind(new ScriptedHost(10_000), registry);

    assertThat(registry.getMeters().size()).isEqualTo(few.getMeters().size()).isBetween(20, 60);
    assertThat(registry.getMeters()).allMatch(meter -> meter.getId().getTag("group") == null);
  }

  @Test
  void the_meters_follow_the_status_until_the_host_is_closed() {
    ScriptedHost host = new ScriptedHost(10);
    RaftHostMetrics metrics = bind(host, registry);

    assertThat(value("raft.host.replicas", "state", "QUIESCENT", "cluster", "shop", "node", "n1"))
        .isEqualTo(10);
    assertThat(value("raft.host.leaders")).isEqualTo(4);
    assertThat(value("raft.host.wakeups", "cause", "COMMAND")).isEqualTo(9);
    assertThat(value("raft.host.memory.cache.bytes")).isEqualTo(200);
    assertThat(value("raft.host.nodes.up")).isEqualTo(2);
    assertThat(value("raft.host.peer.up", "peer", "n3")).isZero();
    assertThat(value("raft.host.storage.shortage")).isZero();
    assertThatThrownBy(() -> bind(host, registry))
        .hasMessageContaining("already has metrics of this host");

    host.nodes = List.of(ScriptedHost.node("n1", true), ScriptedHost.node("n4", true));
    metrics.refresh().await();
    assertThat(registry.get("raft.host.peer.up").gauges())
        .map(gauge -> gauge.getId().getTag("peer"))
        .containsExactly("n4");
    host.state = NodeState.STOPPED;
    metrics.refresh().await();
    assertThat(registry.getMeters()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "UP,     UP,       false, 1",
    "UP,     UP,       true,  1",
    "DOWN,   UP,       false, 0",
    "UP,     STOPPING, false, 0",
    "BEHIND, DOWN,     false, -1"
  })
  void the_worst_group_decides_the_fault_tolerance(
      String n2, String n3, boolean readOnly, int tolerance) {
    ScriptedHost host = new ScriptedHost(10);
    List<String> voters = ScriptedHost.VOTERS;
    Map<String, String> conditions = Map.of("n1", "UP", "n2", n2, "n3", n3);
    host.quorums.put(
        "g7",
        new GroupInfo.Quorum(
            List.of(voters), voters, conditions, false, true, readOnly, List.of(), List.of()));

    bind(host, registry);

    assertThat(value("raft.host.fault.tolerance")).isEqualTo(tolerance);
    assertThat(value("raft.host.read.only")).isEqualTo(readOnly ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 2"})
  void the_first_node_that_is_up_counts_groups_without_replicas(boolean isOtherUp, int missing) {
    ScriptedHost host = new ScriptedHost(1);
    host.nodes = List.of(ScriptedHost.node("n1", true), ScriptedHost.node("n0", isOtherUp));
    host.lost = new GroupOverview.Lost(List.of("a", "b"), 2, Set.of());

    bind(host, registry);

    assertThat(value("raft.host.groups.missing")).isEqualTo(missing);
  }

  @Test
  void a_full_disk_is_reported_without_a_running_replica() {
    ScriptedHost host = new ScriptedHost(0);
    host.alarms = List.of(new RaftAlarm().setCode(RaftAlarm.DISK_FULL).setText("1 MiB is free"));

    bind(host, registry);

    assertThat(value("raft.host.storage.shortage")).isOne();
  }

  @Test
  void an_advertised_warning_is_a_metric() {
    ScriptedHost host = new ScriptedHost(1);
    RaftHostMetrics metrics = bind(host, registry);
    assertThat(value("raft.host.warning")).isZero();

    host.attributes.put(RaftStatus.WARNING, "no TLS");
    metrics.refresh().await();

    assertThat(value("raft.host.warning")).isOne();
  }

  @Test
  void a_listed_group_has_its_own_metrics_while_a_replica_runs() {
    ScriptedHost host = new ScriptedHost(10);
    RaftHostMetrics metrics = bind(host, registry, "g3", "later");
    assertThat(registry.get("raft.term").gauges())
        .map(gauge -> gauge.getId().getTag("group"))
        .containsExactly("g3");

    host.start("g3", 8);
    host.start("later", 1);
    metrics.refresh().await();
    assertThat(value("raft.term", "group", "g3")).isEqualTo(8);
    host.replicas.remove("g3");
    metrics.refresh().await();
    assertThat(registry.get("raft.term").gauges())
        .map(gauge -> gauge.getId().getTag("group"))
        .containsExactly("later");
    metrics.close();
    assertThat(registry.getMeters()).isEmpty();
    assertThatThrownBy(() -> bind(host, registry, "g*"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("g*");
  }

  @ParameterizedTest
  @CsvSource({
    "RUNNING, 0, 0, 0, true, true, n1 is ready",
    "RUNNING, 9, 1, 0, true, true, n1 is ready",
    "RUNNING, 0, 1, 0, true, true, n1 is ready",
    "RUNNING, 0, 0, 1, true, true, n1 is ready",
    "RUNNING, 5, 0, 5, true, true, n1 is ready",
    "RUNNING, 4, 3, 5, true, false, 5 of its 9 running replicas have no leader",
    "RUNNING, 5, 5, 0, true, true, n1 is ready",
    "RUNNING, 0, 1, 1, true, true, n1 is ready",
    "RUNNING, 0, 6, 0, true, false, 6 of its 6 replicas have failed",
    "RUNNING, 0, 2, 1, true, false, 2 of its 3 replicas have failed",
    "STARTING, 0, 0, 0, true, false, n1 is starting",
    "FAILED, 9, 0, 0, false, false, n1 has failed: the disk is gone",
    "STOPPED, 0, 0, 0, false, false, n1 was closed"
  })
  void one_group_decides_neither_liveness_nor_readiness(
      NodeState state,
      int quiescent,
      int failed,
      int leaderless,
      boolean lives,
      boolean ready,
      String explanation) {
    ScriptedHost host = new ScriptedHost(quiescent);
    host.state = state;
    host.states.putAll(Map.of(GroupState.FAILED, failed, GroupState.NO_LEADER, leaderless));

    Status readiness = Future.future(RaftHealth.readiness(host.host())).await();
    assertThat(Future.future(RaftHealth.liveness(host.host())).await().isOk()).isEqualTo(lives);
    assertThat(readiness.isOk()).isEqualTo(ready);
    assertThat(readiness.getData().getString("explanation")).contains(explanation);
  }

  @ParameterizedTest
  @CsvSource({
    "4, 0, 4, 0, false, 4 of its 4 running replicas have not replayed",
    "4, 0, 1, 0, true, 1 of its 4 running replicas have not replayed",
    "1, 0, 1, 0, false, 1 of its 1 running replicas have not replayed",
    "1, 2, 0, 2, true, 2 of its 3 replicas have failed",
    "0, 3, 0, 0, false, 3 of its 3 replicas have failed",
    "1, 2, 0, 0, true, n1 is ready",
    "0, 0, 0, 0, true, n1 is ready"
  })
  void a_recovery_stops_a_rollout_but_hides_no_healthy_group(
      int quiescent,
      int failed,
      String recovering,
      String unrecovered,
      boolean serves,
      String explanation) {
    ScriptedHost host = new ScriptedHost(quiescent);
    host.states.put(GroupState.FAILED, failed);
    host.attributes.put(OwnAttributes.RECOVERING, recovering);
    host.attributes.put(OwnAttributes.UNRECOVERED, unrecovered);

    Status readiness = Future.future(RaftHealth.readiness(host.host())).await();

    assertThat(readiness.getData().getString("explanation")).contains(explanation);
    assertThat(Future.future(RaftHealth.serving(host.host())).await().isOk()).isEqualTo(serves);
  }

  @ParameterizedTest
  @ValueSource(strings = {OwnAttributes.STOPPING, OwnAttributes.REFILLING})
  void a_host_that_stops_or_lacks_its_data_does_not_serve(String attribute) {
    ScriptedHost host = new ScriptedHost(3);
    host.attributes.put(attribute, "true");

    assertThat(Future.future(RaftHealth.serving(host.host())).await().isOk()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {OwnAttributes.AWAITS_BOOTSTRAP, OwnAttributes.REFILLING})
  void a_host_that_waits_for_its_data_is_alive_but_not_ready(String attribute) {
    ScriptedHost host = new ScriptedHost(0);
    host.attributes.put(attribute, "it has started empty");

    Status readiness = Future.future(RaftHealth.readiness(host.host())).await();
    assertThat(Future.future(RaftHealth.liveness(host.host())).await().isOk()).isTrue();
    assertThat(readiness.isOk()).isFalse();
    assertThat(readiness.getData().getString("explanation"))
        .isEqualTo("n1 is not ready: it has started empty");
  }
}
