package io.vertxraft.examples.kv;

import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/** The packaged server in a child process, with its HTTP client. */
final class ChildProcess {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final long POLL_MS = 100;
  private static final List<String> SMALL_JVM =
      List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

  private final ManagedProcess process;
  private final Http http;

  private ChildProcess(ManagedProcess process, Http http) {
    this.process = process;
    this.http = http;
  }

  /**
   * Starts a process.
   *
   * @param directory takes the output
   * @param httpPort where the process is going to serve, if it is
   */
  static ChildProcess start(Path directory, int httpPort, String... arguments) throws IOException {
    return start(directory, httpPort, Map.of(), arguments);
  }

  /** The same with more variables in its environment. */
  static ChildProcess start(
      Path directory, int httpPort, Map<String, String> environment, String... arguments)
      throws IOException {
    return start(directory, httpPort, SMALL_JVM, environment, arguments);
  }

  /** The same with other options for the JVM. */
  static ChildProcess start(
      Path directory, int httpPort, List<String> jvmOptions, String... arguments)
      throws IOException {
    return start(directory, httpPort, jvmOptions, Map.of(), arguments);
  }

  private static ChildProcess start(
      Path directory,
      int httpPort,
      List<String> jvmOptions,
      Map<String, String> environment,
      String... arguments)
      throws IOException {
    String jar = System.getProperty("kv.jar");
    return start(jar, directory, httpPort, jvmOptions, environment, arguments);
  }

  /** The server of another release. */
  static ChildProcess ofRelease(String jar, Path directory, int httpPort, String... arguments)
      throws IOException {
    return start(jar, directory, httpPort, SMALL_JVM, Map.of(), arguments);
  }

  private static ChildProcess start(
      String jar,
      Path directory,
      int httpPort,
      List<String> jvmOptions,
      Map<String, String> environment,
      String... arguments)
      throws IOException {
    Launcher server =
        Launcher.jar(Path.of(jar), jvmOptions).arguments(arguments).environment(environment);
    Path log = Files.createTempFile(directory, "output", ".txt");
    return new ChildProcess(server.start(log), new Http(httpPort));
  }

  Http http() {
    return http;
  }

  long pid() {
    return process.handle().pid();
  }

  /** All that the process has printed. */
  String output() throws IOException {
    return process.output();
  }

  /** Waits until the process serves and knows a leader. */
  void awaitHealthy() throws IOException {
    await("a healthy state", () -> http.get("/health").status() == 200);
  }

  /** Waits until the process has printed a text. */
  void awaitOutput(String text) throws IOException {
    await("the output '" + text + "'", () -> output().contains(text));
  }

  /** Waits until a condition holds. */
  void await(String goal, ManagedProcess.Condition condition) throws IOException {
    try {
      process.await(goal, TIMEOUT, condition);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException(interrupted);
    }
  }

  /** Waits for the process to exit and returns its exit code. */
  int awaitExit() throws IOException, InterruptedException {
    return process.awaitExit(TIMEOUT);
  }

  /** Sends SIGTERM and returns the exit code. */
  int terminate() throws IOException, InterruptedException {
    Assumptions.assumeFalse(OS.WINDOWS.isCurrentOs(), "needs SIGTERM");
    process.terminate();
    return awaitExit();
  }

  /** Sends SIGKILL, without waiting. */
  void kill() {
    process.kill();
  }

  /** Sends a signal by its name, such as STOP and CONT. */
  void signal(String name) throws IOException, InterruptedException {
    Assumptions.assumeFalse(OS.WINDOWS.isCurrentOs(), "needs POSIX signals");
    process.signal(name);
  }

  /** Lets other processes have their turn. */
  static void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
  }
}
