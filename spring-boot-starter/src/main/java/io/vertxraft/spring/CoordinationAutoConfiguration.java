package io.vertxraft.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationMode;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.monitoring.CoordinationMonitoring;
import io.vertxraft.metrics.RaftHealth;
import java.util.List;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Provides a {@link Coordination} bean with the properties under {@code raft.coordination}, or else
 * with the options that {@link CoordinationOptions#load()} finds. With {@code raft.temporary}, it
 * runs in development mode instead.
 */
@AutoConfiguration(after = RaftAutoConfiguration.class)
@ConditionalOnClass(Coordination.class)
public final class CoordinationAutoConfiguration {
  private static final String READING = "Reading the options under 'raft.coordination'";

  CoordinationAutoConfiguration() {}

  static final class Configured implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return isConfigured((ConfigurableEnvironment) context.getEnvironment());
    }
  }

  /** Invalid options count too, so that the creation of the bean can report them. */
  private static boolean isConfigured(ConfigurableEnvironment environment) {
    try {
      return RaftProperties.hasCoordination(environment) || CoordinationOptions.load().isPresent();
    } catch (IllegalArgumentException invalid) {
      return true;
    }
  }

  private static CoordinationOptions options(ConfigurableEnvironment environment) {
    if (TemporaryMode.isOn(environment)) {
      requireNoOtherVoters(TemporaryMode.ALL, environment);
      return new CoordinationOptions().setMode(CoordinationMode.DEVELOPMENT);
    }
    JsonObject json =
        RaftStartException.during(READING, () -> RaftProperties.coordination(environment));
    CoordinationOptions options = RaftStartException.during(READING, () -> read(json));
    if (!json.isEmpty() && options.getMode() == CoordinationMode.DEVELOPMENT) {
      TemporaryMode.COORDINATION.requireNoOverride(environment);
      requireNoOtherVoters(TemporaryMode.COORDINATION, environment);
      options.setMembers(List.of()).setVoterId(null).setDirectory(null);
    }
    return options;
  }

  private static void requireNoOtherVoters(
      TemporaryMode mode, ConfigurableEnvironment environment) {
    mode.requireNoOverride(
        environment,
        () ->
            RaftStartException.during(READING, CoordinationOptions::load)
                .filter(found -> !found.getMembers().isEmpty())
                .isPresent(),
        "a file or variable of coordination");
  }

  private static CoordinationOptions read(JsonObject json) {
    return json.isEmpty()
        ? CoordinationOptions.load()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "none is set, but the application was built with one: set members"))
        : new CoordinationOptions(json);
  }

  /** AOT processing evaluates the conditions of beans only once, during the build. */
  @Bean
  @Lazy(false)
  SmartInitializingSingleton raftCoordinationCheck(
      ListableBeanFactory beans, ConfigurableEnvironment environment) {
    return () -> {
      if (AotDetector.useGeneratedArtifacts()
          && beans.getBeanNamesForType(Coordination.class).length == 0
          && isConfigured(environment)) {
        throw new RaftStartException(
            "Coordination is configured, but was not during AOT processing, so it has no bean.",
            "Build again with a property under 'raft.coordination', or remove its options.",
            null);
      }
    };
  }

  @Configuration(proxyBeanMethods = false)
  @Conditional(Configured.class)
  @Import(VertxConfiguration.class)
  static class Node {
    /** Takes the lifecycle, so that it exists if the start fails. */
    @Bean(destroyMethod = "")
    @Lazy(false)
    @ConditionalOnMissingBean
    Coordination coordination(
        Vertx vertx, RaftLifecycle lifecycle, ConfigurableEnvironment environment) {
      VertxConfiguration.requireNetty();
      CoordinationOptions options = options(environment);
      return RaftStartException.during(
          "Starting coordination", () -> Coordination.create(vertx, options));
    }

    @Bean
    HealthCheck coordinationReadiness(Coordination node) {
      return new HealthCheck("coordination", CoordinationMonitoring.readiness(node));
    }

    /** A node is alive while its voter starts, and if it has none. */
    @Bean
    HealthCheck.Liveness coordinationLiveness(Coordination node) {
      Future<RaftNode> voter = node.voter();
      return new HealthCheck.Liveness(
          new HealthCheck(
              "coordination",
              result -> {
                if (voter.result() == null) {
                  result.complete(Status.OK(new JsonObject()));
                } else {
                  RaftHealth.liveness(voter.result()).handle(result);
                }
              }));
    }

    @Bean
    @ConditionalOnMissingBean(name = "coordinationMetrics")
    MeterBinder coordinationMetrics(Coordination node) {
      return registry -> CoordinationMonitoring.bind(node, registry);
    }
  }
}
