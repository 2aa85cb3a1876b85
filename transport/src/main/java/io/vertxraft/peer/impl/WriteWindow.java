package io.vertxraft.peer.impl;

/**
 * Counts the unwritten bytes of an outlet, because Vert.x counts messages of any size. Confined to
 * the stream's context.
 */
public final class WriteWindow {
  private final long bytesMax;
  private long bytes;
  private boolean full;
  private Runnable drained = () -> {};

  /**
   * Creates an empty window.
   *
   * @param bytesMax the level at which it becomes full, until it has drained to half of that
   */
  public WriteWindow(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Returns whether the caller should stop writing. */
  public boolean isFull() {
    return full;
  }

  /** Sets the task that runs whenever a full window has drained. */
  public void whenDrained(Runnable task) {
    drained = task;
  }

  /** Records the start of a write. */
  public void begin(long count) {
    bytes += count;
    full |= bytes >= bytesMax;
  }

  /** Records that a write has completed or failed. */
  public void end(long count) {
    bytes -= count;
    if (full && bytes <= bytesMax / 2) {
      full = false;
      drained.run();
    }
  }
}
