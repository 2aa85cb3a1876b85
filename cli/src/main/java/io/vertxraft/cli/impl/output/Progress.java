package io.vertxraft.cli.impl.output;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.text.Words;
import io.vertxraft.leveldb.impl.snapshot.ReadProgress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reports the progress of a long operation as lines, which suit terminals and logs alike. */
public final class Progress {
  private static final long LOOK_SECONDS = 2;
  private static final long REPEAT_SECONDS = 15;
  private static final long QUIET_BYTES = 16 * 1024 * 1024;

  private final PrintWriter err;
  private final long beganNanos = System.nanoTime();
  private boolean begun;
  private long lookedAt = -LOOK_SECONDS;
  private long printedAt;
  private String printed;

  public Progress(PrintWriter err) {
    this.err = err;
  }

  /** Runs a task, and prints how far it has read each large snapshot. */
  public <T> T whileReading(ReadProgress.Task<T> task) throws IOException {
    return ReadProgress.during(
        (snapshot, done, total) -> {
          if (done >= QUIET_BYTES) {
            update(
                () ->
                    format(
                        "read %s of %s of group %s at index %d",
                        Words.bytes(done),
                        Words.bytes(total),
                        snapshot.groupId(),
                        snapshot.lastIndex()));
          }
        },
        task);
  }

  /** Prints what the operation does, once. */
  public void begin(String what) {
    if (!begun) {
      begun = true;
      err.println("in progress: " + PlainText.text(what));
      err.flush();
    }
  }

  /**
   * Prints the state when it has changed, and occasionally otherwise. May be called at any rate.
   *
   * @param state is asked every few seconds, and returns null if the state is unknown
   */
  public void update(Supplier<String> state) {
    long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
    if (now - lookedAt < LOOK_SECONDS) {
      return;
    }
    lookedAt = now;
    String text = state.get();
    if ((text != null && !text.equals(printed)) || now - printedAt >= REPEAT_SECONDS) {
      printed = text;
      printedAt = now;
      err.println(
          "after " + now + " s: " + (text == null ? "still running" : PlainText.text(text)));
      err.flush();
    }
  }
}
