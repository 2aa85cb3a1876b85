package io.vertxraft.spring;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.app.impl.member.HttpOutcome;
import io.vertxraft.app.impl.model.UnencodableCall;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.async.AsyncRequestTimeoutException;

/** Turns the failures of calls into problem details. */
@RestControllerAdvice
final class RaftProblems {
  @ExceptionHandler(RaftException.class)
  ProblemDetail failed(Exception thrown, RaftException failure) throws Exception {
    return of(thrown, failure);
  }

  @ExceptionHandler(CommandRefusedException.class)
  ProblemDetail refused(Exception thrown, CommandRefusedException refusal) throws Exception {
    return of(thrown, refusal);
  }

  @ExceptionHandler(UnencodableCall.class)
  ProblemDetail unencodable(Exception thrown, UnencodableCall failure) throws Exception {
    return of(thrown, failure);
  }

  @ExceptionHandler(UnknownOutcome.class)
  ProblemDetail timedOut(UnknownOutcome timeout) {
    return timeout.getBody();
  }

  /** A handler also matches a cause, which the application may have wrapped to choose a status. */
  private static ProblemDetail of(Exception thrown, Throwable failure) throws Exception {
    if (thrown instanceof ErrorResponse
        || AnnotatedElementUtils.hasAnnotation(thrown.getClass(), ResponseStatus.class)) {
      throw thrown;
    }
    HttpOutcome outcome = HttpOutcome.of(failure);
    return problem(outcome.status(), outcome.code(), failure.getMessage());
  }

  private static ProblemDetail problem(int status, String code, String message) {
    ProblemDetail problem =
        ProblemDetail.forStatusAndDetail(HttpStatusCode.valueOf(status), message);
    problem.setProperty("error", code);
    return problem;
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
}
