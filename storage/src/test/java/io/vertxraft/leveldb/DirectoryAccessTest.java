package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Other users of the machine cannot read a data directory. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
class DirectoryAccessTest {
  @TempDir Path directory;

  static String mode(Path path) throws IOException {
    return Integer.toOctalString((Integer) Files.getAttribute(path, "unix:mode") % 4096);
  }

  static Path chmod(Path path, String mode) throws IOException {
    return Files.setAttribute(path, "unix:mode", Integer.parseInt(mode, 8));
  }

  private static void start(Path home) throws Exception {
    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(home));
    TestLog.open(storage);
    TestLog.await(storage.close());
  }

  @Test
  void aNewDirectoryIsPrivateAndItsNewParentIsNot() throws Exception {
    Path home = directory.resolve("data/n1");
    start(home);

    assertThat(mode(home)).isEqualTo("700");
    assertThat(mode(home.getParent()))
        .isEqualTo(mode(Files.createDirectory(directory.resolve("usual"))));
  }

  @Test
  void eachStartRemovesOthersAndKeepsTheGroupWithItsSetgidBit() throws Exception {
    Path home = chmod(Files.createDirectory(directory.resolve("n1")), "755");
    Files.createFile(home.resolve("bootstrap"));
    start(home);
    assertThat(mode(home)).isEqualTo("750");

    start(chmod(home, "2777"));
    assertThat(mode(home)).isEqualTo("2770");
  }

  @Test
  void inASharedDirectoryOnlyTheDataIsRestricted() throws Exception {
    Path home = chmod(Files.createDirectory(directory.resolve("shared")), "1777");
    Path foreign = chmod(Files.createFile(home.resolve("notes")), "644");
    Files.createSymbolicLink(home.resolve("aside-link"), foreign);
    start(home);
    assertThat(mode(home.resolve("db"))).endsWith("0");

    chmod(home.resolve("db"), "775");
    Path aside = chmod(Files.createFile(home.resolve("aside-1-segment-1")), "664");
    start(home);

    assertThat(mode(home)).isEqualTo("1777");
    assertThat(mode(foreign)).isEqualTo("644");
    assertThat(mode(home.resolve("db"))).isEqualTo("770");
    assertThat(mode(aside)).isEqualTo("660");
  }
}
