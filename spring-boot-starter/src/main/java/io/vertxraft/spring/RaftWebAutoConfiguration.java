package io.vertxraft.spring;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.impl.member.HttpOutcome;
import jakarta.servlet.ServletResponse;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.async.AsyncRequestTimeoutException;
import org.springframework.web.context.request.async.CallableProcessingInterceptor;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.DeferredResultProcessingInterceptor;
import org.springframework.web.servlet.config.annotation.AsyncSupportConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Answers the failures of calls with the statuses of {@link io.vertxraft.app.HttpFailures}, as
 * problem details whose property {@code error} has the code. The application's own exception
 * handlers take precedence.
 */
@AutoConfiguration(after = RaftAutoConfiguration.class)
@ConditionalOnWebApplication
@ConditionalOnClass(ProblemDetail.class)
@ConditionalOnBean(RaftApp.class)
public final class RaftWebAutoConfiguration {
  RaftWebAutoConfiguration() {}

  private static ProblemDetail problem(int status, String code, String message) {
    ProblemDetail problem =
        ProblemDetail.forStatusAndDetail(HttpStatusCode.valueOf(status), message);
    problem.setProperty("error", code);
    return problem;
  }

  @Bean
  @ConditionalOnMissingBean(name = "raftProblems")
  Problems raftProblems() {
    return new Problems();
  }

  @RestControllerAdvice
  static final class Problems {
    @ExceptionHandler(RaftException.class)
    ProblemDetail failed(Exception thrown, RaftException failure) throws Exception {
      return of(thrown, failure);
    }

    @ExceptionHandler(CommandRefusedException.class)
    ProblemDetail refused(Exception thrown, CommandRefusedException refusal) throws Exception {
      return of(thrown, refusal);
    }

    @ExceptionHandler(UnknownOutcome.class)
    ProblemDetail timedOut(UnknownOutcome timeout) {
      return timeout.getBody();
    }

    /**
     * A handler also matches a cause, which the application may have wrapped to choose a status.
     */
    private static ProblemDetail of(Exception thrown, Throwable failure) throws Exception {
      if (thrown instanceof ErrorResponse
          || AnnotatedElementUtils.hasAnnotation(thrown.getClass(), ResponseStatus.class)) {
        throw thrown;
      }
      HttpOutcome outcome = HttpOutcome.of(failure);
      return problem(outcome.status(), outcome.code(), failure.getMessage());
    }
  }

  /**
   * Spring answers its own timeout with 503, which invites a retry of a write that may be applied.
   */
  static final class UnknownOutcome extends AsyncRequestTimeoutException {
    private static final long serialVersionUID = 1L;

    @Override
    public HttpStatusCode getStatusCode() {
      return HttpStatus.INTERNAL_SERVER_ERROR;
    }

    @Override
    public ProblemDetail getBody() {
      return problem(
          getStatusCode().value(),
          "DEADLINE",
          "the request has timed out, and may still take effect");
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(WebMvcConfigurer.class)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  static class Timeouts implements WebMvcConfigurer {
    @Override
    public void configureAsyncSupport(AsyncSupportConfigurer async) {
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
