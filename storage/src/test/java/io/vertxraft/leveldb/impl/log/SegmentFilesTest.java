package io.vertxraft.leveldb.impl.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Housekeeping never fails the journal. A directory with a file stands in for an open file. */
class SegmentFilesTest {
  private static final int BYTES = 64 * 1024;

  @TempDir Path directory;

  private Path obstruct(String name) throws IOException {
    return Files.createFile(Files.createDirectory(directory.resolve(name)).resolve("open"));
  }

  @Test
  void aSegmentThatCannotBeRecycledIsDeletedOnceThatIsPossible() throws IOException {
    Path open = obstruct("segment-1");
    try (SegmentFiles files = new SegmentFiles(directory, BYTES, false)) {
      obstruct("spare-1");

      files.release(1);
      files.trimSpares();
      assertThat(files.segments()).isEmpty();
      assertThat(open).exists();

      Files.delete(open);
      files.create(2, SegmentFile.pages()).close();
      assertThat(directory.resolve("segment-1")).doesNotExist();
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a symbolic link")
  void aSegmentThatCannotBeMeasuredIsDeleted() throws IOException {
    Path loop = directory.resolve("segment-1");
    Files.createSymbolicLink(loop, loop);
    try (SegmentFiles files = new SegmentFiles(directory, BYTES, false)) {
      files.release(1);

      assertThat(directory).isEmptyDirectory();
    }
  }

  @Test
  void aSegmentIsCreatedWithoutASpareThatCannotBeRenamed() throws IOException {
    Path spare = Files.createFile(directory.resolve("spare-1"));
    try (SegmentFiles files = new SegmentFiles(directory, BYTES, false)) {
      Files.delete(spare);

      files.create(1, SegmentFile.pages()).close();

      assertThat(directory.resolve("segment-1")).isRegularFile();
    }
  }
}
