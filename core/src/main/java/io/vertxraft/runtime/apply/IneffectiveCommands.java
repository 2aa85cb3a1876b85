package io.vertxraft.runtime.apply;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Varints;
import io.vertxraft.protocol.UnknownFormatException;
import java.nio.ByteBuffer;

/**
 * Records the commands in the log that had no effect: duplicate or rejected session commands, and
 * commands skipped by an operator. This cannot be derived from the log alone, so the record is part
 * of the replicated state and of every snapshot. When it is full, the oldest runs are evicted.
 * Confined to the node's context.
 */
public final class IneffectiveCommands {
  /**
   * The maximum number of runs of consecutive entries. A client's retries after a failure are
   * adjacent in the log, so a run usually corresponds to one failure of one client.
   */
  static final int RUNS_MAX = 16_384;

  private static final byte FORMAT_VERSION = 1;

  /** The value of {@code knownFrom} until it is set. */
  private static final long NOWHERE = Long.MAX_VALUE;

  /** The first and last index of each run, in order; runs before {@link #head} are evicted. */
  private long[] runs = new long[16];

  private int head;
  private int end;
  private long knownFrom;

  private IneffectiveCommands(long knownFrom) {
    this.knownFrom = knownFrom;
  }

  /** Returns the record for an empty log. */
  public static IneffectiveCommands none() {
    return new IneffectiveCommands(1);
  }

  /** Returns the record for a snapshot of an earlier version, which has none. */
  static IneffectiveCommands untold() {
    return new IneffectiveCommands(NOWHERE);
  }

  /**
   * Starts the record at {@code index}, the first entry this member admits, unless it has a start.
   */
  void seenFrom(long index) {
    knownFrom = knownFrom == NOWHERE ? index : knownFrom;
  }

  /** Marks all entries before {@code index} as unknown. */
  public void unknownBefore(long index) {
    knownFrom = index;
  }

  /** Records that an entry had no effect; must be called in log order. */
  public void add(long index) {
    if (end > head && runs[end - 1] == index - 1) {
      runs[end - 1] = index;
      return;
    }
    if (end - head == 2 * RUNS_MAX) {
      knownFrom = Math.max(knownFrom, runs[head + 1] + 1);
      head += 2;
    }
    if (end == runs.length) {
      makeRoom();
    }
    runs[end++] = index;
    runs[end++] = index;
  }

  private void makeRoom() {
    int length = end - head;
    long[] target = 2 * length > runs.length ? new long[2 * runs.length] : runs;
    System.arraycopy(runs, head, target, 0, length);
    runs = target;
    head = 0;
    end = length;
  }

  /** Returns the first index for which {@link #hadEffect} is reliable. */
  public long knownFrom() {
    return knownFrom;
  }

  /** Returns whether the commands of an applied entry took effect. */
  public boolean hadEffect(long index) {
    if (end == head || index > runs[end - 1]) {
      return true;
    }
    int low = head / 2;
    int high = end / 2;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (runs[2 * middle + 1] < index) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return runs[2 * low] > index;
  }

  // --- snapshot format --------------------------------------------------------------------------

  /** Returns whether the record equals that of an empty log, and so need not be encoded. */
  boolean isTrivial() {
    return end == head && knownFrom == 1;
  }

  /**
   * Appends the format version, the first known index and the number of runs. Each run follows as
   * two varints (seven bits per byte): its distance from the end of the previous run, and its
   * length minus one.
   */
  public void encode(Buffer out) {
    out.appendByte(FORMAT_VERSION).appendLong(knownFrom).appendInt((end - head) / 2);
    long last = 0;
    for (int at = head; at < end; at += 2) {
      out.appendBytes(Varints.of(runs[at] - last));
      out.appendBytes(Varints.of(runs[at + 1] - runs[at]));
      last = runs[at + 1];
    }
  }

  /**
   * Decodes the output of {@link #encode}; yields {@link #untold} if it is absent.
   *
   * @throws UnknownFormatException if a later release has written it
   */
  static IneffectiveCommands decode(ByteBuffer in) {
    if (!in.hasRemaining()) {
      return untold();
    }
    int version = Byte.toUnsignedInt(in.get());
    if (version != FORMAT_VERSION) {
      throw new UnknownFormatException(
          "the record of commands without effect in a snapshot", version, FORMAT_VERSION);
    }
    IneffectiveCommands ineffective = new IneffectiveCommands(in.getLong());
    long last = 0;
    for (int left = in.getInt(); left > 0; left--) {
      long first = last + Varints.read(in::get);
      last = first + Varints.read(in::get);
      ineffective.add(first);
      ineffective.runs[ineffective.end - 1] = last;
    }
    return ineffective;
  }
}
