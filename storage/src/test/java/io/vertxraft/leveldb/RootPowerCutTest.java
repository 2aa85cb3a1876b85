package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.leveldb.impl.directory.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What was acknowledged is there after a power cut. The member writes to a file system on a loop
 * device; while it is stopped, the image is copied: what has reached the device and no more. On the
 * copy the file system replays its journal and the member starts.
 */
@Tag("root")
class RootPowerCutTest {
  private static final int ROUNDS = Integer.getInteger("power.cuts", 6);

  private static final int KILLS_IN_SYNC = Integer.getInteger("power.kills", 5);

  /** Most entries of writes that all go through the cache of the system. */
  private static final String SMALL_WRITES = "4";

  /** Most entries of writes that are large, but fit into a small segment. */
  private static final String LARGE_WRITES = "200";

  @TempDir Path directory;

  @Test
  void acknowledgedWritesSurviveAPowerCut() throws Exception {
    Shell.assumeRoot("losetup", "mkfs.ext4", "mount");
    // Not from the file systems below: while it is loaded they could not be unmounted.
    NativeLibrary.load(directory, TestLog.options(directory).settings());
    long seed = Long.getLong("power.seed", 1);
    Random random = new Random(seed);
    for (int round = 0; round < ROUNDS; round++) {
      String where = "power.seed " + seed + " round " + round;
      Path image = makeDisk("disk-" + round);
      Path cut = directory.resolve("cut-" + round);
      AcknowledgedWrites writes =
          writeAndCut(image, cut, 5 + random.nextInt(60), Long.toString(seed + round));
      Files.delete(image);
      check(writes, cut, where);
    }
  }

  @Test
  void acknowledgedWritesToRecycledSegmentsSurviveAPowerCut() throws Exception {
    Shell.assumeRoot("losetup", "mkfs.ext4", "mount");
    NativeLibrary.load(directory, TestLog.options(directory).settings());
    Random random = new Random(Long.getLong("power.seed", 1));
    for (int round = 0; round < ROUNDS; round++) {
      // An even seed selects small segments, so that each compaction releases several.
      long seed = 2L * random.nextInt(1_000_000);
      Path image = makeDisk("disk-" + round);
      Path cut = directory.resolve("cut-" + round);
      AcknowledgedWrites writes =
          writeAndCut(image, cut, 300 + random.nextInt(300), Long.toString(seed), LARGE_WRITES);
      Files.delete(image);
      check(writes, cut, "writer's seed " + seed);
    }
  }

  @Test
  void aStartReliesOnNothingThatThePreviousProcessHasNotSynced() throws Exception {
    Shell.assumeRoot("losetup", "mkfs.ext4", "mount", "gcc");
    NativeLibrary.load(directory, TestLog.options(directory).settings());
    Path library = FaultyDisk.library(directory);
    long seed = Long.getLong("power.seed", 1);
    Random random = new Random(seed);
    for (int round = 0; round < KILLS_IN_SYNC; round++) {
      String where = "power.seed " + seed + " round " + round;
      Path image = makeDisk("disk-" + round);
      Path cut = directory.resolve("cut-" + round);
      Path mountPoint = Files.createDirectory(directory.resolve("before-" + round));
      String device = mount(image, mountPoint);
      AcknowledgedWrites writes = new AcknowledgedWrites();
      try {
        Path data = mountPoint.resolve("data");
        Path kill = directory.resolve("kill-" + round);
        Process first =
            TestLog.jvm(KilledWriter.class, List.of())
                .environment(
                    Map.of("LD_PRELOAD", library.toString(), "KILL_fdatasync", kill.toString()))
                .arguments(data.toString(), Long.toString(seed + round), SMALL_WRITES)
                .startUnmanaged();
        new AcknowledgedWrites()
            .follow(first, 20 + random.nextInt(200), process -> Files.createFile(kill));
        Process second =
            TestLog.jvm(KilledWriter.class, List.of())
                .arguments(data.toString(), Long.toString(seed - round), SMALL_WRITES)
                .startUnmanaged();
        writes.follow(second, 8, process -> cutPower(process, image, cut));
      } finally {
        unmount(mountPoint, device);
      }
      Files.delete(image);
      check(writes, cut, where);
    }
  }

  private void check(AcknowledgedWrites writes, Path cut, String where) throws Exception {
    Path mountPoint = Files.createDirectory(directory.resolve("after-" + cut.getFileName()));
    String device = mount(cut, mountPoint);
    try {
      Path data = mountPoint.resolve("data");
      Path copy = Damages.copy(data, directory.resolve("copy-" + cut.getFileName()));
      writes.check(data, where);
      writes.checkTermsWithoutDatabase(copy, where);
    } finally {
      unmount(mountPoint, device);
    }
    Files.delete(cut);
  }

  private Path makeDisk(String name) throws IOException, InterruptedException {
    Path image = directory.resolve(name);
    Shell.run("truncate", "-s", "2G", image.toString());
    Shell.run(
        "mkfs.ext4", "-q", "-F", "-E", "lazy_itable_init=0,lazy_journal_init=0", image.toString());
    return image;
  }

  /** What has reached the device by now is all that there will be. */
  private static void cutPower(Process process, Path image, Path cut)
      throws IOException, InterruptedException {
    Shell.run("kill", "-STOP", Long.toString(process.pid()));
    Shell.run("cp", "--sparse=always", image.toString(), cut.toString());
    process.toHandle().destroyForcibly();
  }

  private AcknowledgedWrites writeAndCut(
      Path image, Path cut, int acknowledgements, String... arguments) throws Exception {
    Path mountPoint = Files.createDirectory(directory.resolve("before-" + cut.getFileName()));
    String device = mount(image, mountPoint);
    AcknowledgedWrites writes = new AcknowledgedWrites();
    try {
      Process writer =
          TestLog.jvm(KilledWriter.class, List.of())
              .arguments(mountPoint.resolve("data").toString())
              .arguments(arguments)
              .startUnmanaged();
      writes.follow(writer, acknowledgements, process -> cutPower(process, image, cut));
    } finally {
      unmount(mountPoint, device);
    }
    assertThat(writes.failures()).isEmpty();
    return writes;
  }

  private static String mount(Path image, Path mountPoint)
      throws IOException, InterruptedException {
    // Direct, so that nothing waits in a cache behind the device.
    String device = Shell.run("losetup", "-f", "--show", "--direct-io=on", image.toString());
    try {
      Shell.run("mount", device, mountPoint.toString());
    } catch (IOException e) {
      Shell.run("losetup", "-d", device);
      throw e;
    }
    return device;
  }

  private static void unmount(Path mountPoint, String device)
      throws IOException, InterruptedException {
    Shell.run("umount", mountPoint.toString());
    Shell.run("losetup", "-d", device);
  }
}
