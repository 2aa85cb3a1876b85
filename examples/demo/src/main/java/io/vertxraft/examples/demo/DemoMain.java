package io.vertxraft.examples.demo;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertxraft.tools.harness.WorkDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.LogManager;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Starts the demo from the command line. */
public final class DemoMain {
  private static final int EXIT_FAILED = 1;
  private static final long SIGNAL_TIMEOUT_MS = 15_000;

  private final PrintStream out;
  private final PrintStream err;
  private final CountDownLatch finished = new CountDownLatch(1);
  private volatile int exitCode = EXIT_FAILED;
  private volatile Playable running;

  private DemoMain(PrintStream out, PrintStream err) {
    this.out = out;
    this.err = err;
  }

  /** Runs until the demo ends, then exits with its code. */
  public static void main(String[] args) {
    System.exit(run(args, System.out, System.err));
  }

  /** Runs until the demo ends, and returns the exit code. */
  static int run(String[] args, PrintStream out, PrintStream err) {
    return new DemoMain(out, err).run(args);
  }

  private int run(String[] args) {
    DemoOptions options;
    try {
      options = DemoOptions.parse(args);
    } catch (ParameterException e) {
      err.println(e.getMessage());
      err.println("Try --help.");
      return CommandLine.ExitCode.USAGE;
    }
    if (options.isHelp()) {
      options.printHelp(out);
      return CommandLine.ExitCode.OK;
    }
    Runtime.getRuntime().addShutdownHook(new Thread(this::signalled, "demo-shutdown"));
    try {
      exitCode = run(options);
    } catch (IOException e) {
      err.println(
          "the demo cannot use its files: "
              + (e instanceof FileSystemException ? e : e.getMessage()));
      exitCode = EXIT_FAILED;
    } finally {
      finished.countDown();
    }
    return exitCode;
  }

  private int run(DemoOptions options) throws IOException {
    configureLogging();
    try (WorkDirectory work = options.data() == null ? WorkDirectory.create() : null;
        Terminal terminal = Terminal.open()) {
      Path data = work != null ? work.path() : options.data();
      if (terminal.needsEnter()) {
        out.println("press Enter after each key");
      }
      boolean colors = !options.noColor() && System.getenv("NO_COLOR") == null;
      return run(
          options,
          terminal.hasErrors(),
          new Demo.Environment(
              data.toAbsolutePath(),
              DemoCluster.addresses(ids(options)),
              out,
              terminal.isOutput(),
              terminal.hasKeys(),
              colors,
              terminal.columns(),
              options.data() != null && WorkDirectory.holdsData(data),
              startedMs()));
    }
  }

  private static long startedMs() {
    return ModuleLayer.boot().findModule("java.management").isPresent()
        ? ManagementFactory.getRuntimeMXBean().getStartTime()
        : System.currentTimeMillis();
  }

  /** Returns the ids found in existing data, or else the requested number of ids. */
  private static List<String> ids(DemoOptions options) throws IOException {
    List<String> all = DemoCluster.ids();
    List<String> earlier =
        options.data() == null
            ? List.of()
            : Stream.concat(all.stream(), Stream.of(DemoCluster.WITNESS))
                .filter(id -> Files.isDirectory(options.data().resolve(id)))
                .toList();
    List<String> requested = new ArrayList<>(all.subList(0, options.members()));
    if (options.hasWitness()) {
      requested.set(requested.size() - 1, DemoCluster.WITNESS);
    }
    return earlier.isEmpty() ? requested : earlier;
  }

  private int run(DemoOptions options, boolean logsToScreen, Demo.Environment environment) {
    // Class path resolving needs a writable temporary directory, and nothing here uses it.
    FileSystemOptions files = new FileSystemOptions().setClassPathResolvingEnabled(false);
    Vertx vertx = Vertx.vertx(new VertxOptions().setFileSystemOptions(files));
    Playable demo =
        options.groups() == 0
            ? new Demo(options, environment)
            : new GroupsDemo(options, environment);
    running = demo;
    TerminalLog log = logsToScreen ? TerminalLog.install(demo::print) : null;
    try {
      vertx.deployVerticle(demo).toCompletionStage().toCompletableFuture().join();
      if (environment.keys()) {
        KeyReader.start(System.in, demo::keyPressed);
      }
      return demo.ended().toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      err.println("the demo cannot start: " + e.getCause().getMessage());
      return EXIT_FAILED;
    } finally {
      if (log != null) {
        log.close();
      }
      vertx.close().toCompletionStage().toCompletableFuture().join();
    }
  }

  /**
   * The shutdown hook. A graceful stop after a signal counts as success; without the halt, the JVM
   * would report the signal in its exit code.
   */
  private void signalled() {
    if (finished.getCount() == 0) {
      return;
    }
    Playable demo = running;
    if (demo != null) {
      demo.interrupt();
    }
    try {
      if (finished.await(SIGNAL_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        Runtime.getRuntime().halt(exitCode);
      }
      err.println(
          String.format(Locale.ROOT, "the demo did not stop within %d ms", SIGNAL_TIMEOUT_MS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Limits library logging, on standard error, so that the status line stays readable. */
  private static void configureLogging() throws IOException {
    try (InputStream settings = DemoMain.class.getResourceAsStream("logging.properties")) {
      LogManager.getLogManager().readConfiguration(settings);
    }
  }
}
