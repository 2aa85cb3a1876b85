package io.vertxraft.server.impl;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.options.OutsideOptions;
import io.vertxraft.server.impl.cli.ArgumentFiles;
import io.vertxraft.server.impl.cli.GivenOptions;
import io.vertxraft.server.impl.cli.Program;
import io.vertxraft.server.impl.cli.ServerArguments;
import io.vertxraft.server.impl.cli.ServerArguments.Configured;
import io.vertxraft.server.impl.cli.ServerHelp;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.ServerOptions;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs one member as a process: command line, signals and exit codes. */
public final class ServerMain {
  /** Exit code after SIGTERM or SIGINT, and after {@code --help}. */
  public static final int STOPPED = 0;

  /** Exit code if the member cannot start, or cannot be closed in time. */
  public static final int FAILED = 1;

  /** Exit code for invalid options. */
  public static final int USAGE = 2;

  /** Exit code if the heap is exhausted, as with {@code -XX:+ExitOnOutOfMemoryError}. */
  public static final int HEAP_EXHAUSTED = 3;

  /** In addition to {@code --stop-delay-ms}. Container platforms kill after 30 s. */
  private static final long STOP_SECONDS_MAX = 20;

  private ServerMain() {}

  /** Starts the member; returns once it serves, and leaves it running. */
  public static void launch(Program<? extends ServerApplication> program, String[] arguments) {
    ServerLogging.quieten();
    HeapWatch.install(program.name(), HEAP_EXHAUSTED);
    int code =
        run(
            program,
            arguments,
            System.getenv(),
            System.out,
            System.err,
            configured -> serve(program.name(), configured.options(), configured.application()));
    if (code != STOPPED) {
      System.exit(code);
    }
  }

  /**
   * Parses the command line and passes the options to {@code server}.
   *
   * @param environment the environment variables
   * @param server starts the server; returns null, or the reason why it cannot
   * @return the exit code
   */
  public static <A extends ServerApplication> int run(
      Program<A> program,
      String[] arguments,
      Map<String, String> environment,
      PrintStream out,
      PrintStream err,
      Function<Configured<A>, String> server) {
    String name = program.name();
    CommandSpec spec = ServerArguments.spec(program);
    Consumer<String> warnings = warning -> err.println(name + ": warning: " + warning);
    OutsideOptions outside = null;
    Configured<A> configured;
    try {
      List<String> words = List.of(ArgumentFiles.expand(arguments, warnings));
      String help = ServerHelp.answer(words, spec);
      if (help != null) {
        out.print(help);
        return STOPPED;
      }
      OutsideOptions beside =
          OutsideOptions.read(
              ServerArguments.prefix(program), environment, words, ServerArguments.flags(spec));
      outside = beside;
      ParseResult line =
          new CommandLine(spec)
              .setExpandAtFiles(false)
              // Lets the environment or the file satisfy picocli's required options.
              .setDefaultValueProvider(
                  argument ->
                      argument instanceof OptionSpec option
                          ? beside.value(option.longestName(), ",")
                          : null)
              .parseArgs(words.toArray(String[]::new));
      if (line.isVersionHelpRequested()) {
        new CommandLine(spec).printVersionHelp(out);
        return STOPPED;
      }
      outside.warnings().forEach(warnings);
      configured = ServerArguments.parse(program, new GivenOptions(line, outside));
      requireGroups(configured.application(), outside);
    } catch (ParameterException | IllegalArgumentException e) {
      String origins = outside == null ? "" : outside.origins(e.getMessage());
      err.println(name + ": " + e.getMessage() + meant(e) + origins);
      err.println(name + ": --help lists all options");
      return USAGE;
    }
    String trouble = server.apply(configured);
    if (trouble != null) {
      err.println(name + ": " + trouble + outside.origins(trouble));
      return FAILED;
    }
    out.println(name + ": " + serving(configured.options(), configured.application()));
    return STOPPED;
  }

  private static void requireGroups(ServerApplication application, OutsideOptions outside) {
    for (String path : List.of("multiRaft", "metrics")) {
      if (application.groups() == null && !outside.included(path).isEmpty()) {
        throw new IllegalArgumentException(
            path + " has options for many groups, but this server runs one: remove them");
      }
    }
  }

  private static String serving(ServerOptions options, ServerApplication application) {
    HttpOptions http = options.http();
    return String.format(
        Locale.ROOT,
        "member %s serves %s%s",
        options.raft().getNodeId(),
        http.url(http.host(), http.port()),
        application.paths().stream().findFirst().orElse("/raft/"));
  }

  /** Suggests a known option for a misspelled one. */
  private static String meant(RuntimeException failure) {
    List<String> meant =
        failure instanceof UnmatchedArgumentException unknown
            ? unknown.getSuggestions()
            : List.of();
    return meant.isEmpty() ? "" : String.format(Locale.ROOT, "; did you mean %s?", meant.get(0));
  }

  /** Starts a server that stops with the process. Returns the reason if it cannot start. */
  private static String serve(String name, ServerOptions options, ServerApplication application) {
    AtomicBoolean signalled = new AtomicBoolean();
    AtomicInteger exitCode = new AtomicInteger(STOPPED);
    String trouble;
    try {
      RaftServer server = RaftServer.create(options, application);
      Runnable stop =
          () -> {
            signalled.set(true);
            stop(name, server, STOP_SECONDS_MAX + options.stopDelayMs() / 1_000, exitCode);
          };
      Runtime.getRuntime().addShutdownHook(new Thread(Logs.keepingConsole(stop), name + "-stop"));
      server
          .start()
          .toCompletionStage()
          .toCompletableFuture()
          .get(options.startTimeoutSeconds(), TimeUnit.SECONDS);
      server.refused().onFailure(reason -> exit(name, reason, exitCode));
      String warning = application.heapWarning(Runtime.getRuntime().maxMemory());
      if (warning != null) {
        System.err.println(name + ": warning: " + warning);
      }
      return null;
    } catch (ExecutionException e) {
      trouble = StartTrouble.describe(e.getCause(), options);
    } catch (TimeoutException e) {
      trouble =
          String.format(
              Locale.ROOT,
              "did not start within %d s; if the data directory is large, raise --start-timeout-s",
              options.startTimeoutSeconds());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      trouble = "was interrupted during startup";
    } catch (RuntimeException e) {
      trouble = StartTrouble.describe(e, options);
    }
    if (signalled.get()) {
      return "was stopped during startup";
    }
    exitCode.set(FAILED);
    return trouble;
  }

  /** Exits on a new thread, because the shutdown hook needs the event loops. */
  private static void exit(String name, Throwable reason, AtomicInteger exitCode) {
    System.err.println(name + ": " + reason.getMessage());
    exitCode.set(FAILED);
    new Thread(() -> System.exit(FAILED), name + "-exit").start();
  }

  /** Stops the server and halts the JVM, the only way to set the exit code after a signal. */
  private static void stop(
      String name, RaftServer server, long secondsMax, AtomicInteger exitCode) {
    try {
      server.stop().toCompletionStage().toCompletableFuture().get(secondsMax, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      System.err.println(name + ": shutdown failed: " + e.getCause());
      exitCode.set(FAILED);
    } catch (TimeoutException e) {
      System.err.println(
          String.format(Locale.ROOT, "%s: shutdown did not finish within %d s", name, secondsMax));
      exitCode.set(FAILED);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().halt(exitCode.get());
  }
}
