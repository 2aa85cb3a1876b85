package io.vertxraft.examples.endurance.group;

import io.vertxraft.examples.harness.Launcher;
import io.vertxraft.examples.harness.ManagedProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A member process with its directory and log file. Not thread-safe. */
public final class MemberProcess {
  private final String id;
  private final int httpPort;
  private final Path home;
  private final Path log;
  private final int heapMegabytes;
  private final Map<String, String> options = new LinkedHashMap<>();
  private final Map<String, String> environment = new LinkedHashMap<>();
  private Path jar;
  private ManagedProcess process;
  private boolean paused;

  /**
   * Creates a member without starting it.
   *
   * @param home the parent of the data directory; may be a mount point
   * @param log the file to which the process output is appended
   */
  MemberProcess(String id, int httpPort, Path home, Path log, int heapMegabytes, Path jar) {
    this.id = id;
    this.httpPort = httpPort;
    this.home = home;
    this.log = log;
    this.heapMegabytes = heapMegabytes;
    this.jar = jar;
  }

  /** Its id. */
  public String id() {
    return id;
  }

  /** Returns the HTTP port. */
  public int httpPort() {
    return httpPort;
  }

  /** Returns the parent of the data directory. */
  public Path home() {
    return home;
  }

  /** Its data directory. */
  public Path data() {
    return home.resolve("data");
  }

  /** Sets an option for its next start. */
  public void set(String option, String value) {
    options.put(option, value);
  }

  /** Disables bootstrap from its next start on, with a variable that earlier releases ignore. */
  void neverBootstrap() {
    environment.put("RAFT_KV_BOOTSTRAP", "never");
  }

  /** Sets the server for its next start. */
  public void run(Path serverJar) {
    jar = serverJar;
  }

  void start() throws IOException {
    List<String> jvmOptions =
        Stream.concat(Stream.of("-Xmx" + heapMegabytes + "m"), Launcher.LIGHT_JVM.stream())
            .toList();
    Launcher server =
        Launcher.jar(jar, jvmOptions)
            .arguments("--id", id, "--data", data().toString())
            .arguments("--http", "127.0.0.1:" + httpPort)
            .environment(environment);
    options.forEach((name, value) -> server.arguments(name, value));
    Files.writeString(
        log,
        "# " + server + System.lineSeparator(),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    process = server.start(log);
    paused = false;
  }

  /** Whether its process runs, paused or not. */
  public boolean isAlive() {
    return process != null && process.isAlive();
  }

  /** Returns whether the process is running and not suspended. */
  public boolean isAwake() {
    return isAlive() && !paused;
  }

  /** Sends SIGTERM. */
  void askToStop() {
    process.terminate();
  }

  /** Waits for a clean exit. */
  void awaitStop(long seconds) throws InterruptedException {
    if (!process.exitsWithin(Duration.ofSeconds(seconds))) {
      throw new Violation(
          String.format(Locale.ROOT, "%s is still running %d s after SIGTERM", id, seconds));
    }
    if (process.exitCode() != 0) {
      throw new Violation(
          String.format(
              Locale.ROOT,
              "%s exited with code %d after SIGTERM: %s",
              id,
              process.exitCode(),
              lastWords()));
    }
  }

  /** Kills the process, if it is running. */
  void kill() {
    if (process != null) {
      process.close();
    }
  }

  void pause() throws IOException, InterruptedException {
    process.signal("STOP");
    paused = true;
  }

  void resume() throws IOException, InterruptedException {
    process.signal("CONT");
    paused = false;
  }

  /** Returns the first line that contains a text in the log of all its starts, or null. */
  String logged(String text) throws IOException {
    if (!Files.exists(log)) {
      return null;
    }
    // This charset also decodes a character that a kill has truncated.
    try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
      return lines.filter(line -> line.contains(text)).findFirst().orElse(null);
    }
  }

  /** Returns the last line of its output. */
  String lastWords() {
    try {
      List<String> lines = Files.readAllLines(log);
      return lines.isEmpty() ? "" : lines.get(lines.size() - 1);
    } catch (IOException unreadable) {
      return "(its log cannot be read: " + unreadable + ")";
    }
  }

  @Override
  public String toString() {
    return id;
  }
}
