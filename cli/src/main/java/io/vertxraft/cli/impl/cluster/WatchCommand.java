package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.http.EventStream;
import io.vertxraft.cli.impl.output.JsonView;
import io.vertxraft.cli.impl.output.LinesView;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.ScreenView;
import io.vertxraft.cli.impl.output.StatusReport;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Terminal;
import io.vertxraft.cli.impl.output.WatchView;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows a group, or a host's cluster, as it changes. */
@Command(
    name = "watch",
    description = {
      "Follows the status of a running group until Ctrl-C.",
      "On a host's console it follows the cluster, unless --group names one group.",
      "Redraws a terminal in place. Otherwise prints one line, or JSON object, per update."
    },
    mixinStandardHelpOptions = true)
public final class WatchCommand extends ConsoleCommand {
  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Exit after N updates, with the exit code of the last one's health.")
  private Long count;

  @Option(names = "--plain", description = "Print lines even on a terminal.")
  private boolean plain;

  @Option(
      names = "--reconnect-ms",
      hidden = true,
      defaultValue = "1000",
      description = "Delay before reconnecting.")
  private long reconnectMs;

  @Option(
      names = "--silence-ms",
      hidden = true,
      defaultValue = "6000",
      description = "Reconnect if the stream is silent for this long and for four samples.")
  private long silenceMs;

  @Option(
      names = "--poll-ms",
      hidden = true,
      defaultValue = "1000",
      description = "Delay between two requests for the status of a cluster.")
  private long pollMs;

  /** The silence after which the stream is closed; unlimited until its first update. */
  private volatile long silentAfterMs;

  private boolean isCluster;
  private boolean connected;
  private String newestId;
  private long shown;
  private String health;

  WatchCommand() {}

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    if (count != null && count < 1) {
      throw usageError(format("--count is %d: use at least 1", count));
    }
    ScheduledExecutorService watchdog =
        Executors.newSingleThreadScheduledExecutor(
            task -> {
              Thread thread = new Thread(task, "raftctl-watchdog");
              thread.setDaemon(true);
              return thread;
            });
    WatchView view = view(console, out);
    Thread onExit = new Thread(view::close, "raftctl-exit");
    Runtime.getRuntime().addShutdownHook(onExit);
    try (view) {
      follow(console, view, watchdog);
    } finally {
      watchdog.shutdownNow();
      withdraw(onExit);
    }
    return ExitCodes.ofHealth(health);
  }

  private WatchView view(ConsoleClient console, PrintWriter out) {
    if (json()) {
      return new JsonView(out, err());
    }
    Terminal terminal = new Terminal();
    return plain || !terminal.isOutput()
        ? new LinesView(out)
        : new ScreenView(
            out, terminal::size, System.getenv("NO_COLOR") == null, console.address().toString());
  }

  /** Shows updates until {@code --count} is reached. Only the first connection must succeed. */
  private void follow(ConsoleClient console, WatchView view, ScheduledExecutorService watchdog) {
    while (!isEnough()) {
      String trouble;
      try {
        if (isCluster) {
          poll(console, view);
          return;
        }
        trouble = stream(console, view, watchdog);
        connected = true;
      } catch (ConsoleException e) {
        if (e.isGroupRouteOfHost() && !connected && !isCluster) {
          isCluster = true;
          continue;
        }
        if (!connected || e.exitCode() != ExitCodes.UNREACHABLE) {
          throw e;
        }
        trouble = e.getMessage();
      }
      if (!isEnough()) {
        view.note(format("%s: reconnecting", trouble));
        ConsoleClient.pause(reconnectMs);
        console.reselect(null);
      }
    }
  }

  /** Shows a group's updates until its stream ends, and returns why it has ended. */
  private String stream(ConsoleClient console, WatchView view, ScheduledExecutorService watchdog) {
    try (InputStream bytes = console.open("stream", resume())) {
      read(bytes, view, watchdog, console);
      return "the console closed the stream";
    } catch (IOException e) {
      return format("connection lost (%s)", PlainText.text(e.getMessage()));
    }
  }

  /** Shows a cluster, which has no stream, until {@code --count} is reached or a request fails. */
  private void poll(ConsoleClient console, WatchView view) {
    while (true) {
      update(view, ClusterStatus.read(console, view instanceof ScreenView));
      connected = true;
      if (isEnough()) {
        return;
      }
      ConsoleClient.pause(pollMs);
    }
  }

  private void update(WatchView view, StatusReport status) {
    health = status.health();
    view.show(status);
    shown++;
  }

  private Map<String, String> resume() {
    return newestId == null ? Map.of() : Map.of("Last-Event-ID", newestId);
  }

  private boolean isEnough() {
    return count != null && shown >= count;
  }

  private void read(
      InputStream bytes, WatchView view, ScheduledExecutorService watchdog, ConsoleClient console)
      throws IOException {
    EventStream stream = new EventStream(bytes);
    AtomicBoolean isLate = new AtomicBoolean();
    silentAfterMs = Long.MAX_VALUE;
    // The timeout applies only to the first update.
    var limit =
        watchdog.schedule(
            () -> {
              isLate.set(true);
              close(bytes);
            },
            console.timeoutSeconds(),
            TimeUnit.SECONDS);
    var check =
        watchdog.scheduleWithFixedDelay(
            () -> closeIfSilent(stream, bytes),
            silenceMs / 4,
            Math.max(1, silenceMs / 4),
            TimeUnit.MILLISECONDS);
    try {
      for (var event = stream.next(); event != null; event = stream.next()) {
        if (event.id() != null) {
          newestId = event.id();
        }
        if (event.type().equals("snapshot") || event.type().equals("frame")) {
          limit.cancel(false);
          JsonObject frame = parse(event.data());
          silentAfterMs = Math.max(silenceMs, 4 * frame.getLong("sampleIntervalMs", 0L));
          update(view, new StatusText(frame));
        }
        if (isEnough()) {
          return;
        }
      }
    } catch (IOException e) {
      if (isLate.get()) {
        throw console.late(e);
      }
      throw e;
    } finally {
      limit.cancel(false);
      check.cancel(false);
    }
  }

  private static JsonObject parse(String data) throws IOException {
    try {
      return new JsonObject(data);
    } catch (DecodeException e) {
      throw new IOException("an event is not valid JSON", e);
    }
  }

  /**
   * Detects a paused member or a half-open connection, on which a read would block indefinitely.
   */
  private void closeIfSilent(EventStream stream, InputStream bytes) {
    if (System.nanoTime() - stream.heardNanos() > TimeUnit.MILLISECONDS.toNanos(silentAfterMs)) {
      close(bytes);
    }
  }

  private void close(InputStream bytes) {
    try {
      bytes.close();
    } catch (IOException e) {
      err().println("raftctl: cannot close an idle stream: " + PlainText.text(e.getMessage()));
    }
  }

  private static void withdraw(Thread onExit) {
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException e) {
      onExit.interrupt(); // the JVM is already shutting down and has started the hook
    }
  }
}
