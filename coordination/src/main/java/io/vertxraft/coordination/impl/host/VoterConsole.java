package io.vertxraft.coordination.impl.host;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.impl.member.AppConsole;
import io.vertxraft.coordination.console.CoordinationConsole;
import io.vertxraft.options.OptionSchema;
import io.vertxraft.server.impl.config.MemberKind;
import io.vertxraft.server.impl.config.OptionKeys;
import io.vertxraft.server.impl.http.MemberBackend;
import io.vertxraft.server.impl.member.MemberAssembly;
import java.util.function.Supplier;

/** Gives a voter the operations port of a {@code RaftApp}, which is an optional dependency. */
public final class VoterConsole {
  private static final String ABSENT =
      "console is set, but its classes are missing: add the dependency io.vertxraft:vertx-raft, or"
          + " remove the option";

  private VoterConsole() {}

  /** Adds the options below {@code console}. */
  public static OptionSchema addTo(OptionSchema schema) {
    try {
      return schema
          .include(AppConsoleOptions.class, "console")
          .shorthand("console", OptionKeys::expandConsole);
    } catch (NoClassDefFoundError e) {
      return schema.unavailable("console", ABSENT);
    }
  }

  /** Throws an {@link IllegalArgumentException} if the port cannot start with these options. */
  public static void validate(JsonObject console) {
    try {
      if (new AppConsoleOptions(console).validate().isShowPayloads()) {
        throw new IllegalArgumentException(
            "console.showPayloads is set, but a voter shows no payloads: remove it");
      }
    } catch (NoClassDefFoundError e) {
      throw new IllegalArgumentException(ABSENT, e);
    }
  }

  static Future<Void> serve(
      Context context, MemberAssembly member, JsonObject console, Supplier<Future<Void>> start) {
    AppConsoleOptions options = new AppConsoleOptions(console);
    return new AppConsole(member, options, MemberKind.VOTER, CoordinationConsole::addTo)
        .serve(context, start, () -> new MemberBackend(member.node()))
        .mapEmpty();
  }
}
