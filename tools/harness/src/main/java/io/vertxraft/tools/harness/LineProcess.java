package io.vertxraft.tools.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A child process that reads commands and writes replies, one per line. Thread-safe. */
public final class LineProcess {
  private final ManagedProcess process;
  private final PrintStream input;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  private LineProcess(ManagedProcess process) {
    this.process = process;
    this.input = new PrintStream(process.stdin(), true, UTF_8);
  }

  /**
   * Starts a process.
   *
   * @param log the file to which its standard error is appended
   * @param listener receives each line of its standard output, on a thread of its own
   */
  public static LineProcess start(Launcher launcher, Path log, Consumer<String> listener)
      throws IOException {
    LineProcess started = new LineProcess(launcher.startPiped(log));
    Thread reader =
        new Thread(() -> started.read(listener), "output-of-" + started.process.handle().pid());
    reader.setDaemon(true);
    reader.start();
    return started;
  }

  private void read(Consumer<String> listener) {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(process.stdout(), UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        listener.accept(line);
      }
    } catch (IOException expected) {
      // Killing a process closes its streams.
    } finally {
      ended.complete(null);
    }
  }

  /** Sends a line. It is dropped if the process has exited. */
  public void send(String line) {
    input.println(line);
  }

  /** Ends the process's input, which asks it to exit. */
  public void closeInput() {
    input.close();
  }

  /** Runs an action after the last line has been delivered, or at once if it has been. */
  public void onEnd(Runnable action) {
    var unused = ended.thenRun(action);
  }

  /** Returns whether the last line has been delivered. */
  public boolean hasEnded() {
    return ended.isDone();
  }

  /** Returns the process. */
  public ManagedProcess process() {
    return process;
  }
}
