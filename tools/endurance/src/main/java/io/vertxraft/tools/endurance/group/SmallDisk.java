package io.vertxraft.tools.endurance.group;

import io.vertxraft.tools.harness.Launcher;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** A loop-mounted file system that can be filled without affecting others. Needs root on Linux. */
public final class SmallDisk {
  /** Several times a group's data. The image is a sparse file. */
  private static final long BYTES = 6L << 30;

  /** Less than the 320 MiB below which a member starts no write to LevelDB. */
  private static final long RESERVE_BYTES = 256L << 20;

  private static final long LAST_BLOCKS_BYTES = 64 << 10;
  private static final int REST_MS = 2_000;
  private static final int TRIES_MAX = 60;

  private final Path image;
  private final Path mount;
  private int fillers;

  private SmallDisk(Path image, Path mount) {
    this.image = image;
    this.mount = mount;
  }

  /**
   * Creates and mounts a file system.
   *
   * @throws IOException if that fails; nothing is left behind
   */
  static SmallDisk mount(Path image, Path mount) throws IOException, InterruptedException {
    SmallDisk disk = new SmallDisk(image, mount);
    try {
      try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
        file.setLength(BYTES);
      }
      Launcher.of("mkfs.ext4", "-q", "-m", "0", image.toString()).runChecked();
      Files.createDirectories(mount);
      Launcher.of("mount", "-o", "loop", image.toString(), mount.toString()).runChecked();
    } catch (IOException impossible) {
      Files.deleteIfExists(mount);
      Files.deleteIfExists(image);
      throw impossible;
    }
    return disk;
  }

  /** Returns why loop mounts are unavailable, or null if they work. */
  public static String impossible(Path directory) throws InterruptedException {
    try {
      mount(directory.resolve("probe.img"), directory.resolve("probe")).unmount();
      return null;
    } catch (IOException impossible) {
      return "a separate file system needs root and loop mounts: " + impossible.getMessage();
    }
  }

  /** Takes the free space at once, except for what a running flush or compaction needs. */
  public void fillToReserve() throws IOException, InterruptedException {
    fillUntilLeft(RESERVE_BYTES);
  }

  /**
   * Takes every free block, once the member has stopped using space. The native engine is known to
   * crash if the reserve disappears during a flush or compaction.
   *
   * @throws Violation if the member keeps writing
   */
  public void fillReserve() throws IOException, InterruptedException {
    for (int tries = 0; tries < TRIES_MAX; tries++) {
      // A compaction may have freed space.
      fillToReserve();
      long before = freeBytes();
      Thread.sleep(REST_MS);
      if (Math.abs(freeBytes() - before) <= LAST_BLOCKS_BYTES) {
        fillUntilLeft(0);
        return;
      }
    }
    throw new Violation("writes to " + mount + " continue although only the reserve is free");
  }

  private long freeBytes() throws IOException {
    return Files.getFileStore(mount).getUsableSpace();
  }

  private void fillUntilLeft(long leftBytes) throws IOException, InterruptedException {
    for (int tries = 0; tries < TRIES_MAX; tries++) {
      long free = freeBytes() - leftBytes;
      if (free <= LAST_BLOCKS_BYTES) {
        return;
      }
      // The file's own metadata needs blocks too, so the last ones are taken in small steps.
      long bytes = free > 16 * LAST_BLOCKS_BYTES ? free - 8 * LAST_BLOCKS_BYTES : free / 2;
      Path filler = mount.resolve("filler" + fillers++);
      try {
        Launcher.of("fallocate", "-l", Long.toString(bytes), filler.toString()).runChecked();
      } catch (IOException taken) {
        // The members wrote in the meantime. The next iteration measures the free space again.
        Files.deleteIfExists(filler);
      }
    }
  }

  /** Frees the space that was taken. */
  public void free() throws IOException {
    while (fillers > 0) {
      Files.deleteIfExists(mount.resolve("filler" + --fillers));
    }
  }

  /** Unmounts it and deletes it. */
  void unmount() throws IOException, InterruptedException {
    detach();
    Files.deleteIfExists(mount);
    Files.deleteIfExists(image);
  }

  /** Unmounts the file system and keeps its image. */
  void detach() throws IOException, InterruptedException {
    Launcher.of("umount", mount.toString()).runChecked();
  }
}
