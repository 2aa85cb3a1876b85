package io.vertxraft.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.healthchecks.CheckResult;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A member as users have it: on a Vertx with metrics, found by the name of its registry. */
class RealMemberTest {
  @Test
  void a_verticle_that_fails_to_start_unbinds_its_metrics_so_that_a_retry_can_bind_them()
      throws Exception {
    MeterRegistry registry = new SimpleMeterRegistry();
    Vertx vertx = Vertx.vertx();
    RaftVerticle member =
        new RaftVerticle(
            new RaftOptions()
                .setBootstrap(Bootstrap.AUTO)
                .setNodeId("n1")
                .addMember(new Member("n1", "127.0.0.1", 1)),
            StateMachine.of(command -> command.payload()),
            new MemoryStorage(),
            new LocalNetwork().transport());
    Supplier<Future<RaftMetrics>> bind =
        () -> RaftMetrics.bind(vertx, member.node(), registry, new RaftMetricsOptions());
    try {
      vertx.deployVerticle(member).await();
      Future<String> failed =
          vertx.deployVerticle(context -> bind.get().compose(bound -> Future.failedFuture("late")));
      assertThat(failed.otherwise(Throwable::getMessage).await()).isEqualTo("late");
      assertThat(registry.getMeters()).isEmpty();

      vertx.deployVerticle(context -> bind.get()).await();

      assertThat(registry.getMeters()).isNotEmpty();
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void a_member_is_measured_from_its_first_command_until_the_metrics_are_closed() throws Exception {
    String name = "test-" + UUID.randomUUID();
    MeterRegistry registry = new SimpleMeterRegistry();
    Vertx vertx =
        Vertx.builder()
            .with(
                new VertxOptions()
                    .setMetricsOptions(
                        new MicrometerMetricsOptions().setEnabled(true).setRegistryName(name)))
            .withMetrics(new MicrometerMetricsFactory(registry))
            .build();
    RaftVerticle verticle =
        new RaftVerticle(
            new RaftOptions()
                .setBootstrap(Bootstrap.AUTO)
                .setNodeId("n1")
                .addMember(new Member("n1", "127.0.0.1", 1)),
            StateMachine.of(command -> command.payload()),
            new MemoryStorage(),
            new LocalNetwork().transport());
    try {
      vertx.deployVerticle(verticle).await();
      Await.until("a leader", () -> verticle.node().status().await().isLeaderReady());
      for (int i = 0; i < 5; i++) {
        verticle.node().apply(Buffer.buffer("x")).await();
      }
      RaftMetrics metrics =
          RaftMetrics.bind(vertx, verticle.node(), new RaftMetricsOptions().setRegistryName(name))
              .await();
      HealthChecks ready =
          HealthChecks.create(vertx)
              .register("raft", 20_000, RaftHealth.readiness(verticle.node()));

      assertThat(registry.get("raft.commands.applied").functionCounter().count()).isEqualTo(5);
      assertThat(registry.get("raft.leader.ready").tag("node", "n1").gauge().value()).isEqualTo(1);
      CheckResult health = ready.checkStatus().await();
      assertThat(health.getUp()).isTrue();
      assertThat(health.toJson().encode()).contains("n1 is ready: leader in term");

      verticle.node().apply(Buffer.buffer("x")).await();
      metrics.refresh().await();
      assertThat(registry.get("raft.commands.applied").functionCounter().count()).isEqualTo(6);

      metrics.close();
      assertThat(registry.getMeters()).noneMatch(m -> m.getId().getName().startsWith("raft."));
    } finally {
      vertx.close().await();
    }
  }
}
