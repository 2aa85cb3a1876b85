package io.vertxraft.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.metrics.RaftMetrics;
import io.vertxraft.metrics.RaftMetricsOptions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Adds the meters, and the health indicators {@code raft} and {@code raftLiveness}. They join the
 * readiness and the liveness group, unless the application defines that group's members.
 */
@AutoConfiguration(after = CoordinationAutoConfiguration.class)
@ConditionalOnBean(RaftLifecycle.class)
public final class RaftActuatorAutoConfiguration {
  private static final String INDICATOR = "raftHealthIndicator";
  private static final String LIVENESS_INDICATOR = "raftLivenessHealthIndicator";
  private static final String GROUPS = "management.endpoint.health.group.";

  RaftActuatorAutoConfiguration() {}

  /** Turns Actuator's probes on by default, which Boot 3 does only in Kubernetes. */
  static final class Probes
      implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    @Override
    public void initialize(ConfigurableApplicationContext context) {
      addDefault(context.getEnvironment(), "management.endpoint.health.probes.enabled", "true");
    }
  }

  /** Boot's {@code ConditionalOnEnabledHealthIndicator}, whose package differs in Boot 3 and 4. */
  static final class Enabled implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      Environment environment = context.getEnvironment();
      return environment.getProperty(
          "management.health.raft.enabled",
          Boolean.class,
          environment.getProperty("management.health.defaults.enabled", Boolean.class, true));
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
        addDefault(environment, GROUPS + "readiness.include", "readinessState,raft");
      }
      if (beans.containsBean(LIVENESS_INDICATOR)
          && beans.containsBean("livenessStateHealthIndicator")) {
        addDefault(environment, GROUPS + "liveness.include", "livenessState,raftLiveness");
      }
    };
  }

  /**
   * A member has registered its meters already if Vert.x uses the same registry. A mock, or an
   * application that is not deployed, has none.
   */
  @Bean
  @ConditionalOnMissingBean(name = "raftMetrics")
  MeterBinder raftMetrics(
      Vertx vertx, ObjectProvider<RaftApp<?>> apps, ObjectProvider<RaftAppOptions> options) {
    RaftMetricsOptions metrics = options.getIfUnique(RaftAppOptions::new).getMetrics();
    return registry ->
        apps.forEach(
            app ->
                Future.succeededFuture(app)
                    .compose(any -> RaftMetrics.bind(vertx, app.node(), registry, metrics))
                    .otherwiseEmpty()
                    .await());
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
  @Conditional(Enabled.class)
  static class Boot3 {
    @Bean
    @ConditionalOnMissingBean(name = INDICATOR)
    org.springframework.boot.actuate.health.HealthIndicator raftHealthIndicator(
        ApplicationContext context) {
      return indicator(details -> HealthCheck.isReady(context, details));
    }

    @Bean
    @ConditionalOnMissingBean(name = LIVENESS_INDICATOR)
    org.springframework.boot.actuate.health.HealthIndicator raftLivenessHealthIndicator(
        ApplicationContext context) {
      return indicator(details -> HealthCheck.isAlive(context, details));
    }

    private static org.springframework.boot.actuate.health.HealthIndicator indicator(
        Predicate<Map<String, Object>> isUp) {
      return () -> {
        Map<String, Object> details = new LinkedHashMap<>();
        String status = isUp.test(details) ? "UP" : "DOWN";
        return org.springframework.boot.actuate.health.Health.status(status)
            .withDetails(details)
            .build();
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  @Conditional(Enabled.class)
  static class Boot4 {
    @Bean
    @ConditionalOnMissingBean(name = INDICATOR)
    org.springframework.boot.health.contributor.HealthIndicator raftHealthIndicator(
        ApplicationContext context) {
      return indicator(details -> HealthCheck.isReady(context, details));
    }

    @Bean
    @ConditionalOnMissingBean(name = LIVENESS_INDICATOR)
    org.springframework.boot.health.contributor.HealthIndicator raftLivenessHealthIndicator(
        ApplicationContext context) {
      return indicator(details -> HealthCheck.isAlive(context, details));
    }

    private static org.springframework.boot.health.contributor.HealthIndicator indicator(
        Predicate<Map<String, Object>> isUp) {
      return () -> {
        Map<String, Object> details = new LinkedHashMap<>();
        String status = isUp.test(details) ? "UP" : "DOWN";
        return org.springframework.boot.health.contributor.Health.status(status)
            .withDetails(details)
            .build();
      };
    }
  }
}
