package io.vertxraft.tools.benchmark.cluster.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Counts the holders of numbered locks in memory that all processes of a cluster share. */
final class Holders {
  static final int LOCKS_MAX = 64;

  private static final VarHandle COUNT =
      MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.nativeOrder());

  private final ByteBuffer counts;

  Holders(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
      counts = channel.map(FileChannel.MapMode.READ_WRITE, 0, (long) LOCKS_MAX * Integer.BYTES);
    }
  }

  /** Notes a grant, and returns whether the lock had no holder. */
  boolean enter(int lock) {
    return (int) COUNT.getAndAdd(counts, lock * Integer.BYTES, 1) == 0;
  }

  /** Must be called before the release. */
  void leave(int lock) {
    int unused = (int) COUNT.getAndAdd(counts, lock * Integer.BYTES, -1);
  }
}
