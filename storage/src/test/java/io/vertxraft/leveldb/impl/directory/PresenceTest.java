package io.vertxraft.leveldb.impl.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class PresenceTest {
  @TempDir Path directory;

  @Test
  void presentAndAbsentFilesAreDistinguished() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "");

    assertThat(Presence.exists(file)).isTrue();
    assertThat(Presence.isFile(file)).isTrue();
    assertThat(Presence.isDirectory(file)).isFalse();
    assertThat(Presence.isDirectory(directory)).isTrue();
    assertThat(Presence.isFile(directory)).isFalse();
    assertThat(Presence.exists(directory.resolve("nothing"))).isFalse();
    assertThat(Presence.exists(directory.resolve("nothing/below"))).isFalse();
    assertThat(Presence.exists(file.resolve("below"))).isFalse();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
  void anOperatingSystemErrorDoesNotCountAsAbsence() throws IOException {
    Path loop = directory.resolve("loop");
    Files.createSymbolicLink(loop, loop);
    Path beyond = loop.resolve("CURRENT");

    assertThat(Files.exists(beyond)).as("as the JDK has it").isFalse();
    assertThatThrownBy(() -> Presence.exists(beyond))
        .isInstanceOfSatisfying(
            StorageException.class,
            e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.IO_ERROR))
        .hasMessageContaining("'" + beyond + "'")
        .hasMessageContaining("Nothing was changed. Check the disk");
    assertThatThrownBy(() -> Presence.isFile(loop)).isInstanceOf(StorageException.class);
    assertThatThrownBy(() -> Presence.isDirectory(loop)).isInstanceOf(StorageException.class);
  }
}
