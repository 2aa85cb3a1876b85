package io.vertxraft.spring;

import io.vertx.core.Future;
import org.springframework.core.MethodParameter;
import org.springframework.http.ResponseEntity;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.AsyncHandlerMethodReturnValueHandler;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.mvc.method.annotation.DeferredResultMethodReturnValueHandler;

/**
 * Makes Spring MVC treat a Vert.x future, also as the body of a {@link ResponseEntity}, like a
 * {@code CompletionStage}. Spring asks asynchronous handlers before the one that writes JSON.
 */
final class FutureReturnValueHandler implements AsyncHandlerMethodReturnValueHandler {
  private final DeferredResultMethodReturnValueHandler stages =
      new DeferredResultMethodReturnValueHandler();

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
    Future<?> future =
        value instanceof ResponseEntity<?> entity && entity.getBody() instanceof Future<?> body
            ? body.map(
                result ->
                    ResponseEntity.status(entity.getStatusCode())
                        .headers(entity.getHeaders())
                        .body(result))
            : (Future<?>) value;
    stages.handleReturnValue(
        future == null ? null : future.toCompletionStage(), type, view, request);
  }
}
