package io.vertxraft.tools.harness;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A child process and its log file. A wait that fails throws an {@link IOException} that quotes the
 * log. The timeouts of the {@code await} methods are {@linkplain Await#scaled scaled}. Thread-safe.
 */
public final class ManagedProcess implements AutoCloseable {
  private final Process process;
  private final Path log;

  /** A state to wait for. An {@link IOException}, such as a refused connection, means "not yet". */
  @FunctionalInterface
  public interface Condition {
    /** Returns whether the state is reached. */
    boolean holds() throws IOException, InterruptedException;
  }

  private record Observation(boolean holds, boolean alive, IOException failure) {
    boolean isFinal() {
      return holds || !alive;
    }
  }

  ManagedProcess(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  /** Returns the operating system's handle, for the process id and CPU time. */
  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** Returns whether the process exists, suspended or not. */
  public boolean isAlive() {
    return process.isAlive();
  }

  /** Returns the exit code of a process that has exited. */
  public int exitCode() {
    return process.exitValue();
  }

  /** Returns the standard input of a process from {@link Launcher#startPiped}. */
  public OutputStream stdin() {
    return process.getOutputStream();
  }

  /** Returns the standard output of a process from {@link Launcher#startPiped}. */
  public InputStream stdout() {
    return process.getInputStream();
  }

  /** Returns the whole log. Malformed UTF-8, such as a half-written character, is replaced. */
  public String output() throws IOException {
    return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
  }

  /**
   * Polls a condition until it holds.
   *
   * @param goal names the condition in the error, such as "a healthy server"
   * @throws IOException if the process exits or the timeout passes first
   */
  public void await(String goal, Duration timeout, Condition condition)
      throws IOException, InterruptedException {
    Duration limit = Await.scaled(timeout);
    Observation last;
    try {
      last = Await.poll(goal, limit, () -> observe(condition), Observation::isFinal);
    } catch (Await.TimedOut e) {
      throw failure("did not reach " + goal + " in " + limit.toMillis() + " ms", e.getCause());
    }
    if (!last.holds()) {
      throw failure("exited with code " + exitCode() + " before " + goal, last.failure());
    }
  }

  private Observation observe(Condition condition) throws IOException, InterruptedException {
    // Read first: a process may reach the state and exit between the two checks.
    boolean alive = process.isAlive();
    try {
      return new Observation(condition.holds(), alive, null);
    } catch (IOException notYet) {
      if (alive) {
        throw notYet;
      }
      return new Observation(false, false, notYet);
    }
  }

  /** Waits until the log contains {@code text}. */
  public void awaitOutput(String text, Duration timeout) throws IOException, InterruptedException {
    await("the output '" + text + "'", timeout, () -> output().contains(text));
  }

  /** Waits for the process to exit and returns whether it did. */
  public boolean exitsWithin(Duration timeout) throws InterruptedException {
    return process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Waits for the process to exit and returns its exit code. */
  public int awaitExit(Duration timeout) throws IOException, InterruptedException {
    Duration limit = Await.scaled(timeout);
    if (!exitsWithin(limit)) {
      throw failure("did not exit in " + limit.toMillis() + " ms", null);
    }
    return exitCode();
  }

  /** Sends SIGTERM, without waiting. On Windows this kills the process. */
  public void terminate() {
    process.destroy();
  }

  /** Sends SIGKILL to the process and its descendants, without waiting. */
  public void kill() {
    List<ProcessHandle> descendants = isAlive() ? process.descendants().toList() : List.of();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  /** Sends a signal by name, such as {@code STOP} or {@code CONT}. Needs a POSIX {@code kill}. */
  public void signal(String name) throws IOException, InterruptedException {
    Launcher.of("kill", "-" + name, Long.toString(process.pid())).runChecked();
  }

  /** Kills the process if it still runs, and waits until it has released its ports and files. */
  @Override
  public void close() {
    kill();
    process.onExit().join();
  }

  private IOException failure(String what, Throwable cause) throws IOException {
    return new IOException(
        "process " + process.pid() + " " + what + "; its output:\n" + output(), cause);
  }
}
