package io.vertxraft.tools.benchmark.storage;

import io.vertx.core.Future;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.leveldb.StorageEngine;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.tools.benchmark.member.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Compares the two storage engines, which take turns. Each step appends to all groups and waits for
 * them. The appends are below 1 KiB, so LevelDB stores the entries themselves: its worst case.
 */
public final class EngineBenchmark {
  private static final int ENTRIES = 6;
  private static final int PAYLOAD_BYTES = 128;
  private static final int READS = 5_000;

  private final LevelDbOptions options;
  private final int groupCount;
  private final int steps;
  private final List<GroupStorage> groups = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(1);

  private EngineBenchmark(LevelDbOptions options, int groupCount, int steps) {
    this.options = options;
    this.groupCount = groupCount;
    this.steps = steps;
  }

  /** Arguments: a directory on the disk to be measured, and the number of rounds (default 3). */
  public static void main(String[] args) throws Exception {
    if (args.length < 1) {
      System.err.println("usage: EngineBenchmark DIRECTORY [ROUNDS]");
      System.exit(2);
    }
    int rounds = args.length > 1 ? Integer.parseInt(args[1]) : 3;
    System.out.println("engine groups entries/s p50-us p99-us max-ms cpu-us/entry open-ms read-us");
    for (int round = 0; round < rounds; round++) {
      for (int groups : new int[] {1, 64}) {
        for (StorageEngine engine : List.of(StorageEngine.NATIVE, StorageEngine.JAVA)) {
          Path directory = Files.createTempDirectory(Path.of(args[0]), "engine-benchmark");
          LevelDbOptions options =
              new LevelDbOptions().setDirectory(directory.toString()).setEngine(engine);
          new EngineBenchmark(options, groups, groups == 1 ? 10_000 : 4_000).run();
          Directories.delete(directory);
        }
      }
    }
  }

  private void run() {
    LevelDbStorage storage = open();
    long cpuBefore = cpuNanos();
    long[] latencies = new long[steps];
    for (int step = 0; step < steps; step++) {
      latencies[step] = append(step);
    }
    await(storage.close());
    long cpu = cpuNanos() - cpuBefore;

    long start = System.nanoTime();
    storage = open();
    long openNanos = System.nanoTime() - start;
    long readNanos = medianRead();
    await(storage.close());

    Arrays.sort(latencies);
    double entries = (double) steps * groupCount * ENTRIES;
    System.out.printf(
        Locale.ROOT,
        "%6s %6d %9.0f %6d %6d %6d %12.1f %7d %7d%n",
        options.getEngine(),
        groupCount,
        entries * 1e9 / Arrays.stream(latencies).sum(),
        latencies[steps / 2] / 1_000,
        latencies[steps * 99 / 100] / 1_000,
        latencies[steps - 1] / 1_000_000,
        cpu / 1e3 / entries,
        openNanos / 1_000_000,
        readNanos / 1_000);
  }

  private LevelDbStorage open() {
    LevelDbStorage storage = LevelDbStorage.create(options);
    groups.clear();
    for (int i = 0; i < groupCount; i++) {
      groups.add(await(storage.open(new GroupIdentity("benchmark", "g" + i, "n1"), Runnable::run)));
    }
    return storage;
  }

  /** Appends to all groups, and returns the nanoseconds until the last acknowledgement. */
  private long append(int step) {
    byte[] payload = new byte[PAYLOAD_BYTES];
    random.nextBytes(payload);
    List<StorageWrite> writes = new ArrayList<>();
    for (int group = 0; group < groupCount; group++) {
      EntryCodec codec = new EntryCodec("g" + group);
      List<LogEntry> entries = new ArrayList<>();
      for (int i = 1; i <= ENTRIES; i++) {
        entries.add(codec.encode((long) step * ENTRIES + i, 1, EntryType.COMMAND, payload));
      }
      writes.add(new StorageWrite(null, 0, entries));
    }
    long start = System.nanoTime();
    List<Future<Void>> written = new ArrayList<>();
    for (int group = 0; group < groupCount; group++) {
      written.add(groups.get(group).write(writes.get(group)));
    }
    await(Future.all(written));
    return System.nanoTime() - start;
  }

  private long medianRead() {
    long[] spent = new long[READS];
    for (int i = 0; i < READS; i++) {
      long index = 1L + random.nextInt(steps * ENTRIES);
      long start = System.nanoTime();
      await(groups.get(i % groupCount).read(index, index, 1));
      spent[i] = System.nanoTime() - start;
    }
    Arrays.sort(spent);
    return spent[READS / 2];
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }

  private static <T> T await(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }
}
