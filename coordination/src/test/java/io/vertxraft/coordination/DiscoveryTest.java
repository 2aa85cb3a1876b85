package io.vertxraft.coordination;

import static io.vertxraft.coordination.Outcomes.failure;
import static io.vertxraft.coordination.Outcomes.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertxraft.Codec;
import io.vertxraft.GracefulStop;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.api.CoordinationImpl;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.coordination.monitoring.CoordinationMonitoring;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The calls whose result follows a session or a grant. */
class DiscoveryTest {
  private final Vertx vertx = Vertx.vertx();
  private final String cluster = UUID.randomUUID().toString();
  private final Coordination a = node("a");
  private final Coordination b = node("b");
  private final List<Object> seen = new CopyOnWriteArrayList<>();

  private Coordination node(String name) {
    Coordination node =
        CoordinationImpl.owning(
            vertx,
            CoordinationHost.development(
                new CoordinationOptions()
                    .setClusterName(cluster)
                    .setNodeName(name)
                    .setStopTimeoutMs(500)
                    .setSessionTimeoutMs(600_000),
                false));
    result(node.whenReady());
    return node;
  }

  private static CoordinationMap<String, String> map(Coordination node) {
    return node.map("services", Codec.string(), Codec.string());
  }

  private void sees(Object... expected) {
    Await.until("the changes", () -> seen.size() >= expected.length);
    assertThat(seen).containsExactly(expected);
  }

  @AfterEach
  void close() {
    result(vertx.close());
  }

  @Test
  void aWatcherSeesAnEphemeralEntryEnd() {
    result(map(a).put("a", "host:1", new PutOptions().setEphemeral(true)));
    result(map(a).put("b", "kept"));
    map(b).watch("a").handler(entry -> seen.add(entry.value()));
    sees("host:1");
    result(a.close());
    sees("host:1", null);
    assertThat(result(map(b).keys())).containsExactly("b");
  }

  @Test
  void theWithdrawalEndsReadinessAndTheEntryThatItsHookRemovesButNothingElse() {
    HealthChecks checks =
        HealthChecks.create(vertx).register("node", 60_000, CoordinationMonitoring.readiness(a));
    result(map(a).put("a", "host:1", new PutOptions().setEphemeral(true)));
    map(a).watch().handler(entry -> seen.add(entry.value()));
    sees("host:1");
    CoordinationMap<String, String> workers = a.map("workers", Codec.string(), Codec.string());
    result(workers.put("a", "working", new PutOptions().setEphemeral(true)));

    result(GracefulStop.of(vertx).setDelayMs(0).onWithdraw(() -> map(a).remove("a")).withdraw());

    assertThat(result(workers.keys())).containsExactly("a");
    assertThat(result(checks.checkStatus()).getUp()).isFalse();
    sees("host:1", null);
    result(a.withLock("l", 60_000, lock -> map(a).put("b", "host:2")));
    sees("host:1", null, "host:2");
  }

  @Test
  void aWatcherFollowsTheLeadersOfOneElection() {
    result(a.election("e").campaign());
    b.election("e").watch().handler(leader -> seen.add(leader.value()));
    sees("a");
    result(a.election("e2").campaign());
    Election second = b.election("e");
    result(second.campaign());
    result(map(b).clear());
    result(a.close());
    sees("a", "b");
    result(second.resign());
    sees("a", "b", null);
  }

  @Test
  void noWriteOfAViewOutlastsItsLock() {
    CoordinationLock lock = result(a.lock("l", 60_000));
    CoordinationMap<String, String> guarded = map(a).whileHeld(lock);
    result(guarded.put("k", "first"));
    result(lock.release());
    result(a.lock("l", 60_000));
    for (Future<?> late : List.of(guarded.put("k", "late"), guarded.remove("k"), guarded.clear())) {
      failure(late, Reason.LOCK_LOST);
    }
    assertThat(result(guarded.get("k"))).isEqualTo("first");
  }

  @Test
  void noWriteOfAViewOutlastsItsTerm() {
    Promise<LeaderTerm> elected = Promise.promise();
    Promise<LeaderTerm> deployed = Promise.promise();
    Election election = a.election("same").onElected(elected::complete);
    result(election.campaign());
    Singleton singleton =
        result(
            a.singleton(
                "same",
                () ->
                    context ->
                        Future.succeededFuture(deployed.tryComplete(LeaderTerm.of(context)))));
    CoordinationMap<String, String> ofLeader = map(a).whileHeld(result(elected.future()));
    CoordinationMap<String, String> ofSingleton = map(a).whileHeld(result(deployed.future()));
    result(ofLeader.put("k", "leader"));

    result(election.resign());
    failure(ofLeader.put("k", "late"), Reason.LOCK_LOST);
    result(ofSingleton.put("k", "singleton"));
    result(singleton.close());
    failure(ofSingleton.put("k", "late"), Reason.LOCK_LOST);

    assertThat(result(map(b).get("k"))).isEqualTo("singleton");
  }

  @Test
  void noWriteOfAViewOutlastsItsRun() {
    Promise<JobRun> started = Promise.promise();
    Promise<Void> done = Promise.promise();
    ScheduledJob job = a.job("j").cron("0 0 29 2 *", "UTC");
    result(
        job.run(
            run -> {
              started.complete(run);
              return done.future();
            }));
    result(job.runNow());
    JobRun run = result(started.future());
    CoordinationMap<String, String> guarded = map(a).whileHeld(run);
    result(guarded.put("k", "first"));

    done.complete();
    result(run.lost());

    failure(guarded.put("k", "late"), Reason.LOCK_LOST);
    assertThat(result(guarded.get("k"))).isEqualTo("first");
    assertThatThrownBy(() -> map(b).whileHeld(run)).hasMessageContaining("another node");
  }

  @Test
  void theListenerTheHealthCheckAndTheMetricsAgree() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    CoordinationMonitoring.bind(a, registry);
    HealthChecks checks =
        HealthChecks.create(vertx)
            .register("coordination", 60_000, CoordinationMonitoring.readiness(a));
    a.addStateListener(seen::add);
    sees(ConnectionState.CONNECTED);
    assertThat(result(checks.checkStatus()).getUp()).isTrue();
    assertThat(registry.get("raft.coordination.connected").gauge().value()).isOne();

    result(a.close());

    sees(ConnectionState.CONNECTED, ConnectionState.LOST);
    assertThat(result(checks.checkStatus()).getUp()).isFalse();
    assertThat(registry.get("raft.coordination.connected").gauge().value()).isZero();
    assertThat(registry.get("raft.coordination.sessions.lost").counter().count()).isOne();
    assertThat(a.isDevelopment()).isTrue();
  }

  private String deployMetrics(Coordination node, SimpleMeterRegistry registry, int instances) {
    return result(
        vertx.deployVerticle(
            () ->
                context -> {
                  CoordinationMonitoring.bind(node, registry);
                  node.addStateListener(seen::add);
                  return Future.succeededFuture();
                },
            new DeploymentOptions().setInstances(instances)));
  }

  @Test
  void severalVerticlesCountEachEventOfANodeOnce() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    deployMetrics(a, registry, 3);
    Await.until("the first states", () -> seen.size() == 3);

    result(a.close());

    Await.until("the losses", () -> seen.size() == 6);
    assertThat(registry.get("raft.coordination.sessions.lost").counter().count()).isOne();
  }

  @Test
  void theMetersStayUntilTheirLastVerticleIsUndeployed() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    String first = deployMetrics(a, registry, 1);
    String second = deployMetrics(b, registry, 1);

    result(vertx.undeploy(first));
    result(a.close());

    assertThat(registry.get("raft.coordination.connected").gauge().value()).isOne();
    result(b.close());
    assertThat(registry.get("raft.coordination.connected").gauge().value()).isZero();
    result(vertx.undeploy(second));
    assertThat(registry.getMeters()).isEmpty();
  }
}
