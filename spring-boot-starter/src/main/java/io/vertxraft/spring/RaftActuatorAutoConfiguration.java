package io.vertxraft.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.vertx.core.Vertx;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.metrics.RaftHealth;
import io.vertxraft.metrics.RaftMetrics;
import io.vertxraft.metrics.RaftMetricsOptions;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Adds the meters, and the health indicator {@code raft}. The indicator joins the readiness group,
 * unless the application defines that group's members.
 */
@AutoConfiguration(after = CoordinationAutoConfiguration.class)
@ConditionalOnBean(RaftLifecycle.class)
public final class RaftActuatorAutoConfiguration {
  private static final String ENABLED = "management.health.raft.enabled";
  private static final String INDICATOR = "raftHealthIndicator";
  private static final String READINESS = "management.endpoint.health.group.readiness.include";

  RaftActuatorAutoConfiguration() {}

  /** Turns Actuator's probes on by default, which Boot 3 does only in Kubernetes. */
  static final class Probes
      implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    @Override
    public void initialize(ConfigurableApplicationContext context) {
      addDefault(context.getEnvironment(), "management.endpoint.health.probes.enabled", "true");
    }
  }

  private static void addDefault(ConfigurableEnvironment environment, String name, String value) {
    environment
        .getPropertySources()
        .addLast(new MapPropertySource("vertx-raft " + name, Map.of(name, value)));
  }

  /** A group must not name a missing indicator. */
  @Bean
  static BeanFactoryPostProcessor raftReadinessGroup(ConfigurableEnvironment environment) {
    return beans -> {
      if (beans.containsBean(INDICATOR) && beans.containsBean("readinessStateHealthIndicator")) {
        addDefault(environment, READINESS, "readinessState,raft");
      }
    };
  }

  @Bean
  @ConditionalOnSingleCandidate(RaftApp.class)
  ReadinessCheck raftReadiness(RaftApp<?> app) {
    return new ReadinessCheck("member", result -> RaftHealth.readiness(app.node()).handle(result));
  }

  /** The member has registered its meters already if Vert.x uses the same registry. */
  @Bean
  @ConditionalOnSingleCandidate(RaftApp.class)
  @ConditionalOnMissingBean(name = "raftMetrics")
  MeterBinder raftMetrics(Vertx vertx, RaftApp<?> app, ObjectProvider<RaftAppOptions> options) {
    RaftMetricsOptions metrics = options.getIfAvailable(RaftAppOptions::new).getMetrics();
    return registry ->
        RaftMetrics.bind(vertx, app.node(), registry, metrics).otherwiseEmpty().await();
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
  @ConditionalOnProperty(name = ENABLED, matchIfMissing = true)
  static class Boot3 {
    @Bean
    @ConditionalOnMissingBean(name = INDICATOR)
    org.springframework.boot.actuate.health.HealthIndicator raftHealthIndicator(
        ObjectProvider<ReadinessCheck> checks) {
      return () -> {
        Map<String, Object> details = new LinkedHashMap<>();
        String status = ReadinessCheck.run(checks, details) ? "UP" : "DOWN";
        return org.springframework.boot.actuate.health.Health.status(status)
            .withDetails(details)
            .build();
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  @ConditionalOnProperty(name = ENABLED, matchIfMissing = true)
  static class Boot4 {
    @Bean
    @ConditionalOnMissingBean(name = INDICATOR)
    org.springframework.boot.health.contributor.HealthIndicator raftHealthIndicator(
        ObjectProvider<ReadinessCheck> checks) {
      return () -> {
        Map<String, Object> details = new LinkedHashMap<>();
        String status = ReadinessCheck.run(checks, details) ? "UP" : "DOWN";
        return org.springframework.boot.health.contributor.Health.status(status)
            .withDetails(details)
            .build();
      };
    }
  }
}
