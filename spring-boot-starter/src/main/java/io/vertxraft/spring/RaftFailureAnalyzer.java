package io.vertxraft.spring;

import static io.vertxraft.impl.text.Text.format;

import java.util.Objects;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;

/** Explains why a member has not started, or why Vert.x cannot run on the application's Netty. */
final class RaftFailureAnalyzer implements FailureAnalyzer {
  /** The version that Vert.x is built with. */
  static final String NETTY_VERSION = "4.2.20.Final";

  @Override
  public FailureAnalysis analyze(Throwable failure) {
    FailureAnalysis found = null;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof LinkageError && isOfNetty(cause)) {
        return new FailureAnalysis(
            "Vert.x needs a newer Netty than Spring Boot has selected: " + cause,
            format(
                "Use Netty %s or later. If Boot is the pom's parent, set <netty.version> in its properties. If the pom imports spring-boot-dependencies, import io.netty:netty-bom before it. With Gradle, set extra[\"netty.version\"].",
                NETTY_VERSION),
            cause);
      }
      if (cause instanceof RaftStartException start) {
        found = new FailureAnalysis(start.getMessage(), start.action, start);
      }
    }
    return found;
  }

  /** Before JDK 21, the error for a missing field does not name its class. */
  private static boolean isOfNetty(Throwable error) {
    StackTraceElement[] stack = error.getStackTrace();
    return Objects.toString(error.getMessage()).matches("(?s).*io[./]netty[./].*")
        || (error instanceof NoSuchFieldError
            && stack.length > 0
            && stack[0].getClassName().startsWith("io.vertx.core.http."));
  }
}
