package io.vertxraft.spring;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.member.AppMember;
import org.springframework.aot.generate.AccessControl;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.ConfigurableEnvironment;

/** Runs a {@link RaftModel} bean as a {@link RaftApp} bean. */
@AutoConfiguration
@Conditional(RaftAutoConfiguration.InUse.class)
@Import(VertxConfiguration.class)
public final class RaftAutoConfiguration {
  private static final String PRODUCTION = "(?i)(.*[-_.])?(prd|prod|production)([-_.].*)?";

  RaftAutoConfiguration() {}

  /** An application that deploys its own {@link RaftApp} beans gets everything else. */
  static final class InUse extends AnyNestedCondition {
    InUse() {
      super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnBean(RaftModel.class)
    interface Model {}

    @ConditionalOnBean(RaftApp.class)
    interface App {}
  }

  /** There is no such bean for a temporary member. */
  @Bean
  @ConditionalOnMissingBean
  RaftAppOptions raftAppOptions(ConfigurableEnvironment environment) {
    return RaftProperties.isTemporary(environment)
        ? null
        : RaftStartException.during(
            "Reading the Raft options", () -> RaftProperties.app(environment));
  }

  /**
   * Gives the member's bean the state type of the model's. Spring cannot infer it from {@link
   * #raftApp}, so {@code @MockitoBean} would add a bean instead of replacing the member.
   */
  @Bean
  static BeanDefinitionRegistryPostProcessor raftAppType() {
    return registry -> {
      ConfigurableListableBeanFactory beans = (ConfigurableListableBeanFactory) registry;
      String[] models = beans.getBeanNamesForType(RaftModel.class, true, false);
      if (models.length == 1
          && beans.containsBeanDefinition(models[0])
          && beans.containsBeanDefinition("raftApp")
          && beans.getBeanDefinition("raftApp") instanceof RootBeanDefinition app
          && RaftAutoConfiguration.class.getName().equals(app.getFactoryBeanName())) {
        ResolvableType state =
            beans.getMergedBeanDefinition(models[0]).getResolvableType().getGeneric();
        // The code that AOT processing generates in this package can name only public types.
        if (state.resolve() != null
            && (!Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)
                || AccessControl.forResolvableType(state).isPublic())) {
          app.setTargetType(ResolvableType.forClassWithGenerics(RaftApp.class, state));
          beans.clearMetadataCache();
        }
      }
    };
  }

  /** Takes the lifecycle, so that it exists if the start fails. */
  @Bean(destroyMethod = "")
  @Lazy(false)
  @ConditionalOnMissingBean
  <S> RaftApp<S> raftApp(
      RaftModel<S> model,
      ObjectProvider<RaftAppOptions> configured,
      Vertx vertx,
      RaftLifecycle lifecycle,
      ConfigurableEnvironment environment) {
    VertxConfiguration.requireNetty();
    boolean isTemporary = RaftProperties.isTemporary(environment);
    RaftAppOptions options = isTemporary ? null : configured.getIfAvailable();
    DeploymentOptions deployment = new DeploymentOptions();
    if (isTemporary) {
      deployment.setConfig(JsonObject.of(AppMember.TEMPORARY, RaftProperties.TEMPORARY));
    } else if (options == null) {
      requireNoProduction(environment);
    }
    return RaftStartException.during(
        "Starting the Raft member",
        () -> {
          RaftApp<S> app = options == null ? new RaftApp<>(model) : new RaftApp<>(model, options);
          vertx.deployVerticle(app, deployment).await();
          return app;
        });
  }

  private static void requireNoProduction(ConfigurableEnvironment environment) {
    String[] active = environment.getActiveProfiles();
    // Boot forgets the default profiles when it converts the environment to another web type.
    String[] defaults =
        environment.getProperty(
            "spring.profiles.default", String[].class, environment.getDefaultProfiles());
    for (String profile : active.length > 0 ? active : defaults) {
      if (profile.matches(PRODUCTION)) {
        throw new RaftStartException(
            format(
                "The profile '%s' is active, but no Raft option is set, so the data would be deleted at every stop.",
                profile),
            "Set raft.node-id, raft.members and raft.data, or raft.temporary=true for a test or a training run.",
            null);
      }
    }
  }
}
