package io.vertxraft.spring;

import io.vertx.core.Vertx;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import org.springframework.aot.generate.AccessControl;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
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

  /** There is no such bean for a temporary member, or without any option. */
  @Bean
  @ConditionalOnMissingBean
  RaftAppOptions raftAppOptions(ConfigurableEnvironment environment) {
    return TemporaryMode.isOn(environment)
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

  /** A worker that uses the member could not be a dependency of {@link #raftApp}. */
  @Bean
  @Lazy(false)
  SmartInitializingSingleton raftWorkers(
      ObjectProvider<RaftWorker<?>> workers, ObjectProvider<RaftApp<?>> app) {
    return () -> workers.forEach(worker -> worker.addTo(app.getObject()));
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
    boolean isTemporary = TemporaryMode.isOn(environment);
    if (isTemporary) {
      TemporaryMode.ALL.requireNoOverride(
          environment,
          () -> configured.stream().anyMatch(own -> !own.isTemporary()),
          "a RaftAppOptions bean");
    }
    RaftAppOptions options =
        isTemporary ? new RaftAppOptions().setTemporary(true) : configured.getIfAvailable();
    if (options == null) {
      throw new RaftStartException(
          "No Raft option is set.",
          "Set raft.node-id, raft.members and raft.data. For a test or a training run, whose data is"
              + " deleted at every stop, set raft.temporary=true instead.",
          null);
    }
    return RaftStartException.during(
        "Starting the Raft member",
        () -> {
          RaftApp<S> app = new RaftApp<>(model, options);
          vertx.deployVerticle(app).await();
          return app;
        });
  }
}
