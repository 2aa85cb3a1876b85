package io.vertxraft.spring;

import io.vertx.core.Future;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.AsyncHandlerMethodReturnValueHandler;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.method.support.HandlerMethodReturnValueHandlerComposite;
import org.springframework.web.method.support.ModelAndViewContainer;

/**
 * Makes Spring MVC wait for a Vert.x future, also as the body of a {@link ResponseEntity}, on the
 * request's thread. Spring Security would authorize an asynchronous dispatch again, without the
 * filter that has read the token, and answer an applied write with 403.
 *
 * <p>It counts as asynchronous only because Spring asks such handlers before the one that writes
 * JSON.
 */
final class FutureReturnValueHandler implements AsyncHandlerMethodReturnValueHandler {
  private final Supplier<List<HandlerMethodReturnValueHandler>> handlers;
  private final Duration timeout;
  private final Supplier<RuntimeException> timedOut;

  /**
   * Creates a handler.
   *
   * @param handlers supplies all handlers, one of which takes the result
   * @param timeout zero or negative for none
   */
  FutureReturnValueHandler(
      Supplier<List<HandlerMethodReturnValueHandler>> handlers,
      Duration timeout,
      Supplier<RuntimeException> timedOut) {
    this.handlers = handlers;
    this.timeout = timeout;
    this.timedOut = timedOut;
  }

  @Override
  public boolean supportsReturnType(MethodParameter type) {
    return Future.class.isAssignableFrom(type.getParameterType())
        || ResponseEntity.class.isAssignableFrom(type.getParameterType());
  }

  @Override
  public boolean isAsyncReturnValue(Object value, MethodParameter type) {
    return (value instanceof ResponseEntity<?> entity ? entity.getBody() : value)
        instanceof Future<?>;
  }

  @Override
  public void handleReturnValue(
      Object value, MethodParameter type, ModelAndViewContainer view, NativeWebRequest request)
      throws Exception {
    if (value == null) {
      view.setRequestHandled(true);
      return;
    }
    ResolvableType declared = ResolvableType.forMethodParameter(type);
    Object result;
    ResolvableType resultType;
    if (value instanceof ResponseEntity<?> entity) {
      result =
          ResponseEntity.status(entity.getStatusCode())
              .headers(entity.getHeaders())
              .body(await((Future<?>) entity.getBody()));
      resultType =
          ResolvableType.forClassWithGenerics(
              ResponseEntity.class, resultOf(declared.as(ResponseEntity.class).getGeneric()));
    } else {
      result = await((Future<?>) value);
      resultType = resultOf(declared);
    }
    new HandlerMethodReturnValueHandlerComposite()
        .addHandlers(handlers.get())
        .handleReturnValue(result, new ResultType(type, result, resultType), view, request);
  }

  private static ResolvableType resultOf(ResolvableType future) {
    ResolvableType result = future.as(Future.class).getGeneric();
    return result.resolve() == null ? ResolvableType.forClass(Object.class) : result;
  }

  private Object await(Future<?> future) throws Exception {
    CompletableFuture<?> result = future.toCompletionStage().toCompletableFuture();
    try {
      return timeout.toMillis() > 0
          ? result.get(timeout.toMillis(), TimeUnit.MILLISECONDS)
          : result.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    } catch (TimeoutException e) {
      throw timedOut.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw timedOut.get();
    }
  }

  /** Describes the controller's method as if it had returned the result itself. */
  private static final class ResultType extends MethodParameter {
    private final MethodParameter declared;
    private final Object result;
    private final ResolvableType type;

    ResultType(MethodParameter declared, Object result, ResolvableType type) {
      super(declared);
      this.declared = declared;
      this.result = result;
      this.type = type;
    }

    @Override
    public Class<?> getParameterType() {
      return result == null ? type.toClass() : result.getClass();
    }

    @Override
    public Type getGenericParameterType() {
      return type.getType();
    }

    @Override
    public Class<?> getContainingClass() {
      return declared.getContainingClass();
    }

    @Override
    public <A extends Annotation> A getMethodAnnotation(Class<A> annotation) {
      return declared.getMethodAnnotation(annotation);
    }

    @Override
    public <A extends Annotation> boolean hasMethodAnnotation(Class<A> annotation) {
      return declared.hasMethodAnnotation(annotation);
    }

    @Override
    public ResultType clone() {
      return new ResultType(declared, result, type);
    }
  }
}
