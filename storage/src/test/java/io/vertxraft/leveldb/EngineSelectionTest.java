package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the native library is unusable, AUTO falls back and NATIVE fails with a remedy. */
class EngineSelectionTest {
  @TempDir Path directory;

  /** Appends an entry with NATIVE, then with AUTO, and prints the outcomes and the log. */
  static final class Probe {
    /** Arguments: a directory, and optionally the code point that names a subdirectory. */
    public static void main(String[] args) throws Exception {
      Handler handler = new StreamHandler(System.out, new SimpleFormatter());
      Logger.getLogger("").addHandler(handler);
      String name = args.length > 1 ? Character.toString(Integer.parseInt(args[1])) : "data";
      Path home = Path.of(args[0], name);
      for (StorageEngine engine : List.of(StorageEngine.NATIVE, StorageEngine.AUTO)) {
        System.out.println(engine + ": " + append(home, engine));
      }
      try (StorageInspector inspector = StorageInspector.open(home)) {
        System.out.println("problems: " + inspector.problems());
      }
      handler.flush();
    }

    private static String append(Path home, StorageEngine engine) throws Exception {
      // The limits are small because RootFullDiskTest runs this on a small file system.
      LevelDbStorage storage =
          LevelDbStorage.create(
              TestLog.options(home)
                  .setEngine(engine)
                  .setWriteBufferBytes(64 * 1024)
                  .setFreeSpaceBytesMin(0));
      try {
        GroupStorage group = TestLog.open(storage);
        long next = group.recovered().lastIndex() + 1;
        TestLog.await(group.write(TestLog.append(next, next, 1, 10)));
        return "wrote " + next;
      } catch (StorageException e) {
        return e.kind() + " " + e.getMessage();
      } finally {
        TestLog.await(storage.close());
      }
    }
  }

  private static String output(Process probe) throws Exception {
    String output = new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(probe.waitFor()).as(output).isZero();
    return output;
  }

  /** Checks that the probe fell back, and that it was refused with a short message before. */
  static void assertFallback(Process probe, String remedy, String reason) throws Exception {
    String output = output(probe);
    assertThat(output.lines().findFirst().orElseThrow())
        .startsWith("NATIVE: UNSUPPORTED_PLATFORM Set the storage engine to auto or java")
        .containsSubsequence(remedy, reason)
        .hasSizeLessThan(300);
    assertThat(output)
        .contains("AUTO: wrote 1", "problems: []")
        .containsSubsequence("using the Java storage engine", reason);
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, amd64, AUTO, true",
    "Linux, x86_64, AUTO, true",
    "Linux, amd64, JAVA, false",
    "Linux, aarch64, AUTO, false",
    "Linux, aarch64, NATIVE, true",
    "Windows 11, amd64, AUTO, false",
    "Windows 11, amd64, NATIVE, true",
    "Mac OS X, x86_64, AUTO, false"
  })
  void autoPrefersTheNativeEngineOnlyOnLinuxOnX86(
      String os, String arch, StorageEngine engine, boolean isNative) throws Exception {
    LevelDbOptions options = new LevelDbOptions().setDirectory(directory.toString());
    assertThat(options.getEngine()).isEqualTo(StorageEngine.AUTO);
    options.setEngine(engine);
    assertThat(EngineSelection.resolve(directory, options, os, arch).nativeEngine())
        .isEqualTo(isNative);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("long")
  void aPlatformWithoutALibraryUsesTheJavaEngine() throws Exception {
    // The loader selects the library by these properties.
    List<String> other = List.of("-Dos.arch=riscv128", "-Dsun.arch.data.model=128");
    assertFallback(
        TestLog.jvm(Probe.class, other).arguments(directory.toString()).startUnmanaged(),
        "",
        "has no build for Linux on riscv128");
  }

  @Test
  @Tag("long")
  void theJavaEngineNeedsNoClassOfLeveldbjni() throws Exception {
    String without =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !entry.contains("leveldbjni-all"))
            .collect(Collectors.joining(File.pathSeparator));
    assertFallback(
        TestLog.jvm(Probe.class, List.of("-cp", without))
            .arguments(directory.toString())
            .startUnmanaged(),
        "add leveldbjni-all",
        "not on the class path");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("long")
  void aPathWithAnEmojiIsOpenedByTheJavaEngine() throws Exception {
    Map<String, String> utf8 = Map.of("LC_ALL", "C.UTF-8");
    try {
      assertFallback(
          TestLog.jvm(Probe.class, List.of())
              .environment(utf8)
              .arguments(directory.toString(), Integer.toString(0x1F680))
              .startUnmanaged(),
          "use a path of ASCII characters",
          "cannot encode the path");
    } finally {
      // This JVM may be unable to name the directory.
      Shell.run("find", directory.toString(), "-mindepth", "1", "-delete");
    }
  }

  @Test
  void aPathThatJavaCannotRepresentNamesTheOptionAndTheRemedy() {
    assertThatThrownBy(() -> new LevelDbOptions().setDirectory("a\0b").validate())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("directory is", "UTF-8 locale");
  }

  @Test
  void theNameOfTheDirectoryDoesNotTurnAnErrorIntoCorruption() {
    Path home = directory.resolve("corruption-study");
    IOException denied = new IOException(home.resolve("db") + ": Permission denied");
    assertThat(StorageErrors.of(home, "Opening", denied).kind()).isEqualTo(Kind.IO_ERROR);
  }
}
