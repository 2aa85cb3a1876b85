package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.engine.Engine;
import io.vertxraft.leveldb.impl.engine.JavaEngine;
import io.vertxraft.leveldb.impl.engine.LevelDbLogReader;
import io.vertxraft.leveldb.impl.log.ChangeBatch;
import io.vertxraft.leveldb.impl.log.Journal;
import io.vertxraft.leveldb.impl.log.JournalReader;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.log.LevelDbLogs;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.tools.harness.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A full disk loses nothing, and a noexec file system does not prevent a start. */
@Tag("root")
class RootFullDiskTest {
  private static final int MIB = 1024 * 1024;

  @TempDir Path directory;
  private Path disk;

  @BeforeEach
  void mountASmallDisk() throws Exception {
    Shell.assumeRoot("mount", "umount");
    disk = Files.createDirectory(directory.resolve("disk"));
    Shell.assumeWorks("mount", "-t", "tmpfs", "-o", "size=192m,noexec", "tmpfs", disk.toString());
  }

  @AfterEach
  void unmount() throws Exception {
    if (disk != null && Files.exists(disk)) {
      Shell.run("umount", disk.toString());
    }
  }

  @Test
  void theProcessSurvivesAFullDiskAndContinuesWhenThereIsDiskSpace() throws Exception {
    Path ballast = disk.resolve("ballast");
    try (OutputStream out = Files.newOutputStream(ballast)) {
      for (int i = 0; i < 80; i++) {
        out.write(new byte[MIB]);
      }
    }
    Path data = disk.resolve("data");
    Process writer =
        TestLog.jvm(FillingWriter.class, List.of("-XX:ErrorFile=" + directory.resolve("hs_err")))
            .arguments(data.toString(), directory.resolve("native").toString())
            .startUnmanaged();
    long lastBefore = 0;
    long lastAfter = 0;
    try (BufferedReader lines = writer.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String[] words = line.split(" ", -1);
        switch (words[0]) {
          case "FULL" -> {
            lastBefore = Long.parseLong(words[1]);
            Files.delete(ballast);
          }
          case "AGAIN" -> lastAfter = Long.parseLong(words[1]);
          default -> throw new AssertionError(line);
        }
      }
    }
    assertThat(writer.waitFor()).isZero();
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files.filter(file -> file.getFileName().toString().startsWith("hs_err")))
          .isEmpty();
    }
    assertThat(lastBefore).isPositive();
    assertThat(lastAfter).isGreaterThan(lastBefore);
    LevelDbStorage storage = LevelDbStorage.create(FillingWriter.options(data, directory));
    assertThat(TestLog.open(storage).recovered().lastIndex()).isEqualTo(lastAfter);
    TestLog.await(storage.close());
  }

  /** Another program is faster than any look at the free space. */
  @Test
  void aJournalThatMeetsTheEndOfTheDiskContinuesWhenThereIsDiskSpace() throws Exception {
    Path database = Files.createDirectory(disk.resolve("db"));
    ChangeBatch large = new ChangeBatch();
    large.put(Keys.of(Keys.RUN, 1, 1), new byte[3 * MIB]);
    ChangeBatch small = new ChangeBatch();
    small.put(Keys.of(Keys.RUN, 1, 2), new byte[100]);
    long written = 0;
    try (Journal journal =
        Journal.begin(database, new LevelDbLogs(database), 8 * MIB, true, 0, 0)) {
      journal.append(small, true);
      Path ballast = fill();
      for (ChangeBatch changes : List.of(large, large, small)) {
        try {
          while (journal.hasRoomFor(changes)) {
            journal.append(changes, true);
            written++;
          }
          journal.nextSegment();
        } catch (ShortageException e) {
          assertThat(e).hasMessageContaining("No space left");
        }
      }
      Files.delete(ballast);
      if (!journal.hasRoomFor(large)) {
        journal.nextSegment();
      }
      journal.append(large, true);
      journal.append(small, true);
      assertThat(journal.end()).isEqualTo(written + 3);
    }
    assertThat(JournalReader.read(Journal.in(database)).hasMoreThan(written + 2)).isTrue();
  }

  private Path fill() throws Exception {
    Path ballast = disk.resolve("ballast");
    try (OutputStream out = Files.newOutputStream(ballast)) {
      while (true) {
        out.write(new byte[4_096]);
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("No space left");
    }
    return ballast;
  }

  @Test
  void theJavaEngineTakesOverIfEveryDirectoryIsMountedNoexec() throws Exception {
    EngineSelectionTest.assertFallback(
        TestLog.jvm(
                EngineSelectionTest.Probe.class,
                List.of("-Djava.io.tmpdir=" + disk, "-Duser.home=" + disk))
            .arguments(disk.toString())
            .startUnmanaged(),
        "not mounted noexec",
        "does not load");
  }

  /** The native engine usually crashes with SIGBUS here. */
  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "JAVA"})
  void aDiskThatFillsWhileATableIsWrittenLosesNothing(StorageEngine engine) throws Exception {
    Path data = disk.resolve("data");
    Path crash = directory.resolve("hs_err");
    Process writer =
        TestLog.jvm(
                SteadyWriter.class, List.of("-XX:ErrorFile=" + crash, "-XX:-CreateCoredumpOnCrash"))
            .arguments(data.toString(), directory.resolve("native").toString(), engine.name())
            .startUnmanaged();
    AtomicLong acknowledged = new AtomicLong();
    CompletableFuture<Void> output =
        CompletableFuture.runAsync(
            () ->
                writer
                    .inputReader()
                    .lines()
                    .filter(line -> line.matches("[0-9]+"))
                    .forEach(line -> acknowledged.set(Long.parseLong(line))));
    try {
      spinWhileAlive(writer, () -> acknowledged.get() > 0);
      for (int round = 0; round < 3 && writer.isAlive(); round++) {
        List<Path> known = Damages.files(data, "sst");
        spinWhileAlive(writer, () -> !known.containsAll(Damages.files(data, "sst")));
        // Shrinking the file system takes the free space at once, which no writer can on a tmpfs.
        takeAllFreeSpace();
        boolean unused = writer.waitFor(300, TimeUnit.MILLISECONDS);
        Shell.run("mount", "-o", "remount,size=192m", disk.toString());
        long before = acknowledged.get();
        spinWhileAlive(writer, () -> acknowledged.get() > before);
      }
      writer.getOutputStream().close();
      assertThat(writer.waitFor(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
      output.get();
    } finally {
      writer.destroyForcibly().waitFor();
    }
    if (writer.exitValue() != 0) {
      assertThat(engine).isEqualTo(StorageEngine.NATIVE);
      assertThat(Files.readString(crash, StandardCharsets.ISO_8859_1)).contains("SIGBUS");
    }
    LevelDbStorage storage = LevelDbStorage.create(SteadyWriter.options(data, directory, engine));
    GroupStorage group = TestLog.open(storage);
    assertThat(group.recovered().health().damaged()).isFalse();
    assertThat(TestLog.await(group.read(1, acknowledged.get(), Integer.MAX_VALUE)))
        .isEqualTo(TestLog.entries(1, acknowledged.get(), 1, 1_000));
    TestLog.await(storage.close());
  }

  private void takeAllFreeSpace() throws Exception {
    FileStore store = Files.getFileStore(disk);
    // The size cannot be less than what is in use, and that grows meanwhile.
    for (long margin = 64 * 1024; ; margin *= 2) {
      long size = store.getTotalSpace() - store.getUsableSpace() + margin;
      try {
        Shell.run("mount", "-o", "remount,size=" + size, disk.toString());
        return;
      } catch (IOException e) {
        assertThat(margin).as(e.getMessage()).isLessThan(64 * MIB);
      }
    }
  }

  /** Spins without a pause, so that the disk fills while the new table is still being written. */
  private static void spinWhileAlive(Process process, Callable<Boolean> done) throws Exception {
    long deadline = System.nanoTime() + Await.TIMEOUT.toNanos();
    while (process.isAlive() && !done.call()) {
      assertThat(System.nanoTime() - deadline).as("time beyond the deadline").isNegative();
      Thread.onSpinWait();
    }
  }

  @Test
  void theJavaEngineRetriesWritesAndCompactionsThatRanOutOfSpace() throws Exception {
    Path database = disk.resolve("db");
    byte[] value = new byte[10_000];
    int next = 0;
    try (Engine engine = JavaEngine.open(database, true, 64 * 1024)) {
      // With more space left, the failure moves from the log to the tables and the MANIFEST.
      Path ballast = fill();
      for (int pages = 0; pages < 60; pages++) {
        Damages.truncate(ballast, Files.size(ballast) - 4_096L * pages);
        try {
          for (; ; next++) {
            byte[] key = Keys.of(Keys.RUN, next % 3, next);
            engine.write(batch -> batch.put(key, value));
          }
        } catch (ShortageException e) {
          assertThat(e).hasMessageContaining("No space left");
        }
        List<Path> logs = Damages.files(disk, "log");
        assertThat(LevelDbLogReader.scan(logs.get(logs.size() - 1)).ending())
            .isEqualTo(LevelDbLogReader.Ending.CLEAN);
      }
      Files.delete(ballast);
      engine.compact(Keys.of(Keys.RUN, 0, 0), Keys.of(Keys.RUN, 3, 0));
    }
    assertThat(next).isGreaterThan(100);
    try (Engine engine = JavaEngine.open(database, false, 64 * 1024)) {
      for (int i = 0; i <= next; i++) {
        assertThat(engine.get(Keys.of(Keys.RUN, i % 3, i))).isEqualTo(i < next ? value : null);
      }
    }
  }

  @Test
  void aDiskThatIsFullAtTheStartIsRefused() throws Exception {
    try (OutputStream out = Files.newOutputStream(disk.resolve("ballast"))) {
      for (int i = 0; i < 140; i++) {
        out.write(new byte[MIB]);
      }
    }
    LevelDbStorage storage =
        LevelDbStorage.create(FillingWriter.options(disk.resolve("data"), directory));
    StorageException refusal =
        catchThrowableOfType(StorageException.class, () -> TestLog.open(storage));
    TestLog.await(storage.close());
    assertThat(refusal.kind()).isEqualTo(Kind.DISK_FULL);
  }
}
