package io.vertxraft.spring;

import io.vertx.core.Future;
import io.vertxraft.app.RaftApp;
import io.vertxraft.spring.RaftProblems.UnknownOutcome;
import jakarta.servlet.ServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ReactiveTypeDescriptor;
import org.springframework.core.env.Environment;
import org.springframework.http.ProblemDetail;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.async.AsyncRequestTimeoutException;
import org.springframework.web.context.request.async.CallableProcessingInterceptor;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.DeferredResultProcessingInterceptor;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.servlet.config.annotation.AsyncSupportConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/**
 * Lets controllers return a Vert.x {@link Future}, and answers the failures of calls with the
 * statuses of {@link io.vertxraft.app.HttpFailures}, as problem details whose property {@code
 * error} has the code. The application's own exception handlers take precedence. Neither needs a
 * member, which {@code @WebMvcTest} and {@code @WebFluxTest} do not have.
 */
@AutoConfiguration(after = RaftAutoConfiguration.class)
@ConditionalOnWebApplication
@ConditionalOnClass(ProblemDetail.class)
public final class RaftWebAutoConfiguration {
  RaftWebAutoConfiguration() {}

  @Bean
  @ConditionalOnMissingBean(name = "raftProblems")
  RaftProblems raftProblems() {
    return new RaftProblems();
  }

  /**
   * Spring MVC would find an adapter only in the shared {@link ReactiveAdapterRegistry}, which
   * would also change how {@code @Scheduled} and {@code @Cacheable} treat a future.
   */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(WebMvcConfigurer.class)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  static class MvcFutures implements WebMvcConfigurer {
    private final BeanFactory beans;
    private final Environment environment;

    MvcFutures(BeanFactory beans, Environment environment) {
      this.beans = beans;
      this.environment = environment;
    }

    @Override
    public void addReturnValueHandlers(List<HandlerMethodReturnValueHandler> handlers) {
      handlers.add(
          new FutureReturnValueHandler(
              () ->
                  beans
                      .getBean("requestMappingHandlerAdapter", RequestMappingHandlerAdapter.class)
                      .getReturnValueHandlers(),
              RaftProperties.requestTimeout(environment),
              RaftProperties.mapsTimeouts(environment)
                  ? UnknownOutcome::new
                  : AsyncRequestTimeoutException::new));
    }
  }

  /** WebFlux has a registry of its own. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  static class WebFluxFutures {
    @Bean
    static BeanPostProcessor raftFutureAdapter() {
      return new BeanPostProcessor() {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
          if (bean instanceof ReactiveAdapterRegistry registry) {
            register(registry);
          }
          return bean;
        }
      };
    }

    private static void register(ReactiveAdapterRegistry registry) {
      ReactiveAdapter stage = Objects.requireNonNull(registry.getAdapter(CompletionStage.class));
      registry.registerReactiveType(
          ReactiveTypeDescriptor.nonDeferredAsyncValue(Future.class, Future::succeededFuture),
          future -> stage.toPublisher(((Future<?>) future).toCompletionStage()),
          publisher ->
              Future.fromCompletionStage((CompletionStage<?>) stage.fromPublisher(publisher)));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(WebMvcConfigurer.class)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @ConditionalOnBean(RaftApp.class)
  static class Timeouts implements WebMvcConfigurer {
    private final boolean isOn;

    Timeouts(Environment environment) {
      isOn = RaftProperties.mapsTimeouts(environment);
    }

    @Override
    public void configureAsyncSupport(AsyncSupportConfigurer async) {
      if (!isOn) {
        return;
      }
      async.registerDeferredResultInterceptors(
          new DeferredResultProcessingInterceptor() {
            @Override
            public <T> boolean handleTimeout(NativeWebRequest request, DeferredResult<T> result) {
              return isStreaming(request) || !result.setErrorResult(new UnknownOutcome());
            }
          });
      async.registerCallableInterceptors(
          new CallableProcessingInterceptor() {
            @Override
            public <T> Object handleTimeout(NativeWebRequest request, Callable<T> task) {
              return isStreaming(request) ? RESULT_NONE : new UnknownOutcome();
            }
          });
    }

    private static boolean isStreaming(NativeWebRequest request) {
      return Objects.requireNonNull(request.getNativeResponse(ServletResponse.class)).isCommitted();
    }
  }
}
