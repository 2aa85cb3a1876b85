package io.vertxraft.coordination.impl.host;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.coordination.console.CoordinationConsole;
import io.vertxraft.impl.options.OptionSchema;
import io.vertxraft.server.impl.config.OptionKeys;
import io.vertxraft.server.impl.config.PortOptions;
import io.vertxraft.server.impl.http.EmbeddedPort;
import io.vertxraft.server.impl.http.MemberBackend;
import io.vertxraft.server.impl.member.MemberAssembly;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Gives a voter its operations port, which needs optional dependencies. */
public final class VoterConsole {
  private static final String ABSENT =
      "console is set, but its classes are missing: add the dependency io.vertxraft:vertx-raft, or"
          + " remove the option";

  /** Whether a class of each dependency is there; {@code vertx-raft} brings them all. */
  private static final boolean IS_PRESENT =
      Stream.of(
              "io/vertxraft/console/RaftConsole.class",
              "io/vertxraft/metrics/RaftMetrics.class",
              "io/micrometer/prometheusmetrics/PrometheusMeterRegistry.class")
          .allMatch(name -> VoterConsole.class.getClassLoader().getResource(name) != null);

  private VoterConsole() {}

  /** Adds the options below {@code console}. */
  public static OptionSchema addTo(OptionSchema schema) {
    return IS_PRESENT
        ? schema
            .include(PortOptions.class, "console")
            .shorthand("console", OptionKeys::expandConsole)
        : schema.unavailable("console", ABSENT);
  }

  /** Throws an {@link IllegalArgumentException} if the port cannot start with these options. */
  public static void validate(JsonObject console) {
    if (!IS_PRESENT) {
      throw new IllegalArgumentException(ABSENT);
    }
    PortOptions options = PortOptions.read(console);
    options.validate();
    if (options.showPayloads()) {
      throw new IllegalArgumentException(
          "console.showPayloads is set, but a voter shows no payloads: remove it");
    } else if (options.rows()) {
      throw new IllegalArgumentException("console.rows is set, but a voter has no rows: remove it");
    }
  }

  static Future<Void> serve(
      Context context, MemberAssembly member, JsonObject console, Supplier<Future<Void>> start) {
    PortOptions options = PortOptions.read(console);
    return new EmbeddedPort(member, options, CoordinationConsole::addTo)
        .serve(context, start, () -> new MemberBackend(member.node()))
        .mapEmpty();
  }
}
