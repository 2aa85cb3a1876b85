package io.vertxraft.examples.benchmark.storage;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.examples.benchmark.member.Directories;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StoredSnapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** How long a large snapshot takes to be written, published, opened, read, and received. */
public final class SnapshotBenchmark {
  private static final int PIECE_BYTES = 256 * 1024;
  private static final int IN_FLIGHT = 4;

  private SnapshotBenchmark() {}

  /** Arguments: a directory on the disk to be measured; MiB of the snapshot (default 1,024). */
  public static void main(String[] args) throws Exception {
    if (args.length < 1) {
      System.err.println("usage: SnapshotBenchmark DIRECTORY [MIB]");
      System.exit(2);
    }
    long bytes = (args.length > 1 ? Long.parseLong(args[1]) : 1_024) * 1024 * 1024;
    Path directory = Files.createTempDirectory(Path.of(args[0]), "snapshot-benchmark");
    try (Storage storage = new Storage(directory.resolve("storage"))) {
      measure(storage.group().snapshots(), bytes);
    }
    Directories.delete(directory);
  }

  private static void measure(SnapshotStorage snapshots, long bytes) throws Exception {
    byte[] random = new byte[PIECE_BYTES];
    new Random(1).nextBytes(random);

    long start = System.nanoTime();
    SnapshotDraft draft = await(snapshots.save(head(1)));
    write(draft, Buffer.buffer(random), bytes);
    start = report("append", bytes, start);
    SnapshotManifest saved = await(draft.publish());
    start = report("publish (sync, rename, read back)", bytes, start);
    StoredSnapshot opened = await(snapshots.open(1));
    start = report("open (verify)", bytes, start);
    for (long at = 0; at < bytes; at += PIECE_BYTES) {
      await(opened.read("state", at, PIECE_BYTES, false));
    }
    start = report("read in chunks of 256 KiB", bytes, start);
    await(opened.close());
    SnapshotDraft received = await(snapshots.receive(head(2).withFiles(saved.files())));
    start = report("receive files that already exist (link, verify)", bytes, start);
    await(received.publish());
    report("publish the received snapshot", bytes, start);
  }

  private static void write(SnapshotDraft draft, Buffer piece, long bytes) throws Exception {
    ArrayDeque<Future<Void>> pending = new ArrayDeque<>();
    for (long at = 0; at < bytes; at += piece.length()) {
      pending.add(draft.append("state", SnapshotChunk.of(piece)));
      if (pending.size() > IN_FLIGHT) {
        await(pending.remove());
      }
    }
    for (Future<Void> append : pending) {
      await(append);
    }
  }

  private static SnapshotManifest head(long index) {
    return new SnapshotManifest(
        Storage.GROUP.clusterId(),
        Storage.GROUP.groupId(),
        index,
        1,
        1,
        Configuration.of(Set.of(Storage.GROUP.nodeId())),
        Buffer.buffer(),
        0,
        List.of());
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(10, TimeUnit.MINUTES);
  }

  private static long report(String what, long bytes, long start) {
    double seconds = (System.nanoTime() - start) / 1e9;
    System.out.printf(
        Locale.ROOT, "%-45s %6.2f s %6.0f MB/s%n", what, seconds, bytes / 1e6 / seconds);
    return System.nanoTime();
  }
}
