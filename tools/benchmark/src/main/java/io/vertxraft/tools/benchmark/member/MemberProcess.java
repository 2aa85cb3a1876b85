package io.vertxraft.tools.benchmark.member;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.LoadResult;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.LineProcess;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.zip.DataFormatException;

/** Speaks the protocol of {@link Words} with a member process. All calls block. Not thread-safe. */
public final class MemberProcess implements AutoCloseable {
  private static final long ANSWER_SECONDS = 60;
  private static final long START_SECONDS = 300;
  private static final long END_SECONDS = 10;
  private static final long LOOK_MILLIS = 100;

  private final ManagedProcess process;
  private final LineProcess orders;
  private final Path errors;
  private final Map<String, BlockingQueue<String>> answers = new ConcurrentHashMap<>();

  /**
   * Starts the process.
   *
   * @param command the whole command line
   * @param errors the file for its output
   */
  public MemberProcess(List<String> command, Path errors) throws IOException {
    this.errors = errors;
    orders = LineProcess.start(Launcher.of(command), errors, this::receive);
    process = orders.process();
  }

  private void receive(String line) {
    if (line.startsWith(Words.MARK)) {
      String[] words = line.substring(Words.MARK.length()).split(" ", 2);
      answersTo(words[0]).add(words[1]);
    }
  }

  private BlockingQueue<String> answersTo(String word) {
    return answers.computeIfAbsent(word, ignored -> new LinkedBlockingQueue<>());
  }

  private String await(String word, long seconds) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (System.nanoTime() - end < 0) {
      String answer = answersTo(word).poll(LOOK_MILLIS, TimeUnit.MILLISECONDS);
      if (answer != null) {
        return answer;
      }
      String trouble = answersTo(Words.TROUBLE).poll();
      if (trouble != null) {
        throw new MemberFailure(trouble + " (more in " + errors + ")");
      }
      if (!process.isAlive()) {
        throw new MemberFailure(
            "the process ended with code " + process.exitCode() + " (more in " + errors + ")");
      }
    }
    throw new MemberFailure(
        "no answer '" + word + "' within " + seconds + " s (more in " + errors + ")");
  }

  /** Sends a command, and returns the answer that starts with the same word. */
  public String ask(String command) throws InterruptedException {
    orders.send(command);
    return await(command.split(" ", 2)[0], ANSWER_SECONDS);
  }

  /** Suspends the process for a while, as a long garbage collection would. */
  public void pause(long millis) throws IOException, InterruptedException {
    process.signal("STOP");
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } finally {
      process.signal("CONT");
    }
  }

  /** Returns the operating system's handle. */
  public ProcessHandle handle() {
    return process.handle();
  }

  /** Waits until its members run. */
  public void awaitStart() throws InterruptedException {
    await(Words.STARTED, START_SECONDS);
  }

  /** How many of its members lead. */
  public int leaders() throws InterruptedException {
    return Integer.parseInt(ask(Words.LEADER));
  }

  /** Triggers a garbage collection. */
  public void collect() throws InterruptedException {
    ask(Words.COLLECT);
  }

  /** Returns its resource usage so far. */
  public Usage usage() throws InterruptedException {
    askUsage();
    return awaitUsage();
  }

  /** Requests its resource usage without waiting, so that processes are sampled together. */
  public void askUsage() {
    orders.send(Words.USAGE);
  }

  /** The answer to {@link #askUsage}. */
  public Usage awaitUsage() throws InterruptedException {
    return Usage.decode(await(Words.USAGE, ANSWER_SECONDS));
  }

  /** Makes a load on its leader. */
  public void startLoad(LoadPlan plan) {
    orders.send(Words.LOAD + " " + plan.encode());
  }

  /** Waits until the load is measured. */
  public void awaitOpened(LoadPlan plan) throws InterruptedException {
    await(Words.OPENED, ANSWER_SECONDS + plan.settleMillis() / 1_000);
  }

  /** Waits until the load is no longer measured. */
  public void awaitClosed(LoadPlan plan) throws InterruptedException {
    await(Words.CLOSED, ANSWER_SECONDS + plan.measureMillis() / 1_000);
  }

  /** Waits until the load has drained. */
  public LoadResult awaitResult() throws InterruptedException {
    try {
      return LoadResult.decode(await(Words.RESULT, 2 * ANSWER_SECONDS));
    } catch (DataFormatException broken) {
      throw new IllegalStateException("the histogram of the member cannot be read", broken);
    }
  }

  /** Begins to try commands until the first is acknowledged. */
  public void startProbe(long number) {
    orders.send(Words.PROBE + " " + number);
  }

  /**
   * Whether the probe of that number, or of a later one, has been acknowledged; waits for a moment.
   */
  public boolean acknowledged(long number) throws InterruptedException {
    String answer = answersTo(Words.ACKNOWLEDGED).poll(1, TimeUnit.MILLISECONDS);
    return answer != null && Long.parseLong(answer) >= number;
  }

  /** Kills the process and its children, like {@code kill -9}. */
  public void kill() {
    process.kill();
  }

  /** Ends it. */
  @Override
  public void close() {
    orders.closeInput();
    try {
      process.exitsWithin(Duration.ofSeconds(END_SECONDS));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    process.close();
  }
}
