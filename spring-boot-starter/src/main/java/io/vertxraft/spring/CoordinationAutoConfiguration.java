package io.vertxraft.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.monitoring.CoordinationMonitoring;
import java.util.Optional;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Provides a {@link Coordination} bean with the properties under {@code raft.coordination}, or else
 * with the options that {@link CoordinationOptions#load()} finds.
 */
@AutoConfiguration(after = RaftAutoConfiguration.class)
@ConditionalOnClass(Coordination.class)
@Conditional(CoordinationAutoConfiguration.Configured.class)
@Import(VertxConfiguration.class)
public final class CoordinationAutoConfiguration {
  CoordinationAutoConfiguration() {}

  static final class Configured implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return options((ConfigurableEnvironment) context.getEnvironment()).isPresent();
    }
  }

  private static Optional<CoordinationOptions> options(ConfigurableEnvironment environment) {
    return RaftStartException.during(
        "Reading the options under 'raft.coordination'",
        () -> {
          JsonObject json = RaftProperties.coordination(environment);
          return json.isEmpty()
              ? CoordinationOptions.load()
              : Optional.of(new CoordinationOptions(json));
        });
  }

  /** Takes the lifecycle, so that it exists if the start fails. */
  @Bean(destroyMethod = "")
  @Lazy(false)
  @ConditionalOnMissingBean
  Coordination coordination(
      Vertx vertx, RaftLifecycle lifecycle, ConfigurableEnvironment environment) {
    VertxConfiguration.requireNetty();
    CoordinationOptions options = options(environment).orElseThrow();
    return RaftStartException.during(
        "Starting coordination", () -> Coordination.create(vertx, options));
  }

  @Bean
  HealthCheck coordinationReadiness(Coordination node) {
    return new HealthCheck("coordination", CoordinationMonitoring.readiness(node));
  }

  @Bean
  @ConditionalOnMissingBean(name = "coordinationMetrics")
  MeterBinder coordinationMetrics(Coordination node) {
    return registry -> CoordinationMonitoring.bind(node, registry);
  }
}
