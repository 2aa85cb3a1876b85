package io.vertxraft.leveldb.impl.log;

import io.vertxraft.impl.logging.Logs;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * Reads long runs from the journal for one scan. Consecutive runs mostly share a segment, so it
 * reads ahead after two sequential reads: a system call costs more than the extra bytes.
 */
final class LongRunReader implements Closeable {
  private static final System.Logger LOG = Logs.of(LongRunReader.class);
  private static final int AHEAD_BYTES = 256 * 1024;

  private final Path journal;
  private long segment = -1;
  private FileChannel channel;

  /** Where the last run ended. */
  private long end = -1;

  /**
   * The read-ahead buffer: the bytes of the segment from {@link #aheadAt} on, at the time of that
   * read.
   */
  private ByteBuffer ahead = ByteBuffer.allocate(0);

  private long aheadAt;

  LongRunReader(Path journal) {
    this.journal = journal;
  }

  /** Returns the unverified bytes at a pointer, or null if they do not exist. */
  byte[] read(RunPointer place) throws IOException {
    if (place.segment() != segment) {
      close();
      try {
        channel =
            FileChannel.open(
                SegmentFiles.segment(journal, place.segment()), StandardOpenOption.READ);
        segment = place.segment();
      } catch (NoSuchFileException e) {
        return null;
      }
    }
    if (place.at() < 0 || place.length() <= 0) {
      return null;
    }
    boolean readsOn = place.at() >= end && place.at() - end < AHEAD_BYTES && end >= 0;
    end = place.at() + place.length();
    if (!isAhead(place) && readsOn && place.length() <= AHEAD_BYTES / 2) {
      readAhead(place.at());
    }
    if (!isAhead(place)) {
      return readAlone(place);
    }
    int from = (int) (place.at() - aheadAt);
    return Arrays.copyOfRange(ahead.array(), from, from + place.length());
  }

  private boolean isAhead(RunPointer place) {
    return place.at() >= aheadAt && place.at() + place.length() <= aheadAt + ahead.limit();
  }

  private void readAhead(long at) {
    if (ahead.capacity() == 0) {
      ahead = ByteBuffer.allocate(AHEAD_BYTES);
    }
    ahead.clear();
    aheadAt = at;
    try {
      while (ahead.hasRemaining() && channel.read(ahead, at + ahead.position()) >= 0) {
        // Read until the buffer is full or the segment ends.
      }
    } catch (IOException e) {
      // The error may lie beyond the requested run. If not, the exact read reports it.
      LOG.log(System.Logger.Level.DEBUG, "reading ahead", e);
    }
    ahead.flip();
  }

  private byte[] readAlone(RunPointer place) throws IOException {
    if (place.length() > channel.size() - place.at()) {
      return null;
    }
    ByteBuffer run = ByteBuffer.allocate(place.length());
    while (run.hasRemaining()) {
      if (channel.read(run, place.at() + run.position()) < 0) {
        return null;
      }
    }
    return run.array();
  }

  /** Discards the read-ahead buffer, which may be stale. */
  void forget() {
    ahead.limit(0);
    end = -1;
  }

  @Override
  public void close() throws IOException {
    forget();
    if (channel != null) {
      segment = -1;
      channel.close();
    }
  }
}
