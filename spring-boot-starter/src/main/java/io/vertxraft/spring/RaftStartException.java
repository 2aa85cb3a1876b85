package io.vertxraft.spring;

import static io.vertxraft.impl.text.Text.format;

import java.util.Objects;
import java.util.concurrent.Callable;

/** A failed start, which {@link RaftFailureAnalyzer} presents without a stack trace. */
final class RaftStartException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final String OPTIONS_ACTION =
      "Correct the properties under 'raft', or the RAFT_ environment variables.";

  final String action;

  RaftStartException(String description, String action, Throwable cause) {
    super(description, cause);
    this.action = action;
  }

  /** Runs a step of the start. The library's messages name their own remedy. */
  static <T> T during(String step, Callable<T> work) {
    try {
      return work.call();
    } catch (Exception e) {
      throw new RaftStartException(
          format("%s failed: %s", step, Objects.requireNonNullElse(e.getMessage(), e.toString())),
          e instanceof IllegalArgumentException
              ? OPTIONS_ACTION
              : "Follow the advice above, and check that the member's directory and ports are its own. Start with --debug for the stack trace.",
          e);
    }
  }
}
