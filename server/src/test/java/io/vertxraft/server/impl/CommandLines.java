package io.vertxraft.server.impl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertxraft.server.impl.cli.GivenOptions;
import io.vertxraft.server.impl.cli.Program;
import io.vertxraft.server.impl.config.ServerOptions;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Parses command lines of a program that adds nothing to the shared flags. */
public final class CommandLines implements Program<ServerApplication> {
  /**
   * The outcome of parsing.
   *
   * @param options null if the command line was refused
   */
  public record Result(ServerOptions options, String errors) {}

  /** Parses words that are separated by spaces, replacing a placeholder in each. */
  public static Result parse(String line, String placeholder, String value) {
    AtomicReference<ServerOptions> options = new AtomicReference<>();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    ServerMain.run(
        new CommandLines(),
        Stream.of(line.split(" +")).map(w -> w.replace(placeholder, value)).toArray(String[]::new),
        Map.of(),
        new PrintStream(new ByteArrayOutputStream(), true, UTF_8),
        new PrintStream(errors, true, UTF_8),
        configured -> {
          options.set(configured.options());
          return null;
        });
    return new Result(options.get(), errors.toString(UTF_8));
  }

  @Override
  public String name() {
    return "raft-test";
  }

  @Override
  public String description() {
    return "Is never started.";
  }

  @Override
  public ServerApplication configure(ServerOptions options, GivenOptions given) {
    return () -> null;
  }
}
