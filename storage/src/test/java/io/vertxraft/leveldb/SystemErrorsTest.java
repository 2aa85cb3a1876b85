package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A German server has no "No space left on device", and yet a full disk is a full disk. */
class SystemErrorsTest {
  @TempDir Path directory;

  /** Says how errors of the disk are taken. */
  static final class Probe {
    public static void main(String[] args) {
      System.out.println(
          "bad sector: " + StorageErrors.isMediaError(failure("/proc/self/mem", false)));
      IOException full = failure("/dev/full", true);
      System.out.println("full: " + StorageErrors.isFull(full));
      System.out.println(StorageErrors.of(Path.of("/data"), "A write", full).kind());
      System.out.println("German: " + full.getMessage().startsWith("Auf dem"));
    }

    private static IOException failure(String file, boolean write) {
      StandardOpenOption how = write ? StandardOpenOption.WRITE : StandardOpenOption.READ;
      try (FileChannel channel = FileChannel.open(Path.of(file), how)) {
        int unused =
            write ? channel.write(ByteBuffer.allocate(1)) : channel.read(ByteBuffer.allocate(1), 0);
        return new IOException("nothing failed");
      } catch (IOException e) {
        return e;
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "There is not enough space on the disk, Free some space, true, false",
    "The disk is full, Free some space, true, false",
    "Disc quota exceeded, Free some space, true, false",
    "No file descriptors available, Raise the limit of open files, true, false",
    "Access is denied, Give the user, false, false",
    "Data error (cyclic redundancy check), Check the disk, false, true",
    "The request could not be performed because of an I/O device error, Check the disk, false, true"
  })
  void errorsOfWindowsMacOsAndMuslAreUnderstood(
      String text, String remedy, boolean retryable, boolean medium) throws IOException {
    IOException error = new IOException(text);
    assertThat(StorageErrors.of(directory, "A write", error)).hasMessageContaining(remedy);
    assertThat(ShortageException.of(error) instanceof ShortageException).isEqualTo(retryable);
    assertThat(StorageErrors.isMediaError(error)).isEqualTo(medium);
  }

  @Test
  @Tag("long")
  void errorsAreUnderstoodInTheLanguageOfTheServer() throws Exception {
    Shell.assumeWorks("test", "-e", "/usr/share/locale/de/LC_MESSAGES/libc.mo");
    Path german = directory.resolve("de_DE.UTF-8");
    Shell.assumeWorks("localedef", "-i", "de_DE", "-f", "UTF-8", german.toString());
    Process probe =
        TestLog.jvm(Probe.class, List.of())
            .environment(Map.of("LOCPATH", directory.toString(), "LC_ALL", "de_DE.UTF-8"))
            .startUnmanaged();
    String said = new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(said.lines())
        .containsExactly("bad sector: true", "full: true", "DISK_FULL", "German: true");
  }
}
