package io.vertxraft.cli.impl.output;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.text.Words;
import java.io.FilterInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Reports how much of a file has been read, unless that is quick. */
public final class ProgressStream extends FilterInputStream {
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Progress progress;
  private final long total;
  private long bytes;
  private final long beganNanos = System.nanoTime();

  /** Opens a file. */
  public ProgressStream(Path file, Progress progress) throws IOException {
    super(Files.newInputStream(file));
    this.progress = progress;
    this.total = Files.size(file);
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int count = super.read(into, offset, length);
    bytes += Math.max(0, count);
    if (System.nanoTime() - beganNanos >= QUIET_NANOS) {
      progress.update(() -> format("read %s of %s", Words.bytes(bytes), Words.bytes(total)));
    }
    return count;
  }
}
