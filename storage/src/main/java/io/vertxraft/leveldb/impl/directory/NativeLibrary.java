package io.vertxraft.leveldb.impl.directory;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.options.ConfiguredPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;
import org.fusesource.leveldbjni.JniDBFactory;

/**
 * Loads leveldbjni, or explains why it cannot be used.
 *
 * <p>Its loader unpacks the library for this platform into a directory and loads it from there. The
 * default is the temporary directory, which is world-writable and often mounted noexec, and where a
 * killed process leaves its copy behind. This class makes it try a private directory first.
 */
public final class NativeLibrary {
  /**
   * Why the native engine cannot be used.
   *
   * @param reason a short clause
   * @param remedy an imperative clause that makes it usable; empty if there is none
   */
  public record Obstacle(String reason, String remedy) {}

  /** Where the loader looks for the library, and unpacks it to. */
  private static final String PATH_PROPERTY = "library.leveldbjni.path";

  private static final Set<String> X86 = Set.of("amd64", "x86_64", "x86", "i386");
  private static final System.Logger LOG = Logs.of(NativeLibrary.class);
  private static boolean tried;
  private static Obstacle obstacle;

  private NativeLibrary() {}

  /** Returns why the library cannot open files in a directory, or null if it can. */
  public static Obstacle checkPath(Path directory) {
    return isPassedIntact(directory.toString(), System.getProperty("sun.jnu.encoding", ""))
        ? null
        : new Obstacle(
            "the native LevelDB library cannot encode the path '" + directory + "'",
            "use a path of ASCII characters");
  }

  /**
   * Returns whether the library and the JVM name the same file by a path. JNI passes modified
   * UTF-8, which differs from UTF-8 for characters outside the Basic Multilingual Plane.
   *
   * @param encoding the encoding of file names
   */
  static boolean isPassedIntact(String path, String encoding) {
    boolean utf8 = encoding.equalsIgnoreCase("UTF-8");
    return path.chars().allMatch(c -> c < 0x80 || (utf8 && !Character.isSurrogate((char) c)));
  }

  /**
   * Loads the library. A class loader gets one attempt, and later calls return its result. If the
   * system property {@value #PATH_PROPERTY} is set, it takes precedence over the settings.
   *
   * @param home the data directory, which this process has locked
   * @return null if the library is loaded
   */
  public static synchronized Obstacle load(Path home, StorageSettings settings) throws IOException {
    if (!tried) {
      obstacle = System.getProperty(PATH_PROPERTY) == null ? loadIn(home, settings) : link();
      tried = true;
    }
    return obstacle;
  }

  private static Obstacle loadIn(Path home, StorageSettings settings) throws IOException {
    if (isMusl(Path.of("/proc/self/maps"))) {
      // musl's linker accepts some libraries that were built for glibc, which may then crash.
      return new Obstacle(
          "the native LevelDB library needs glibc, and this system has musl",
          "use a system with glibc");
    }
    String option = settings.nativeLibraryDirectory();
    Path directory =
        option == null
            ? home.resolve("native")
            : ConfiguredPath.parse("nativeLibraryDirectory", option).toAbsolutePath().normalize();
    prepare(directory);
    System.setProperty(PATH_PROPERTY, directory.toString());
    try {
      return link();
    } finally {
      System.clearProperty(PATH_PROPERTY);
      clean(directory);
    }
  }

  private static Obstacle link() {
    try {
      Object unused = JniDBFactory.factory;
      return null;
    } catch (LinkageError e) {
      LOG.log(System.Logger.Level.DEBUG, "the native LevelDB library does not load", e);
      return explain(System.getProperty("os.name"), System.getProperty("os.arch"), e);
    }
  }

  /** Returns whether the memory map of a Linux process shows musl's dynamic linker. */
  static boolean isMusl(Path maps) {
    try (Stream<String> lines = Files.lines(maps, StandardCharsets.ISO_8859_1)) {
      return lines.anyMatch(line -> line.contains("/ld-musl-"));
    } catch (IOException e) {
      return false;
    }
  }

  /** Condenses the loader's error, which lists every file name that it has tried. */
  static Obstacle explain(String os, String arch, LinkageError error) {
    String library = "the native LevelDB library ";
    String platform = os + " on " + arch;
    boolean windows = os.startsWith("Windows");
    boolean unix = os.startsWith("Linux") || os.startsWith("Mac OS X");
    if (!((unix || windows) && X86.contains(arch)) && !(unix && arch.equals("aarch64"))) {
      return new Obstacle(library + "has no build for " + platform, "");
    }
    if (error instanceof NoClassDefFoundError
        && error.getCause() instanceof ClassNotFoundException) {
      return new Obstacle(library + "is not on the class path", "add leveldbjni-all");
    }
    if (error.getCause() instanceof IllegalCallerException) {
      return new Obstacle(
          library + "is denied native access", "start Java with --enable-native-access");
    }
    String remedy;
    if (windows) {
      remedy = "install the Microsoft Visual C++ 2010 Redistributable";
    } else if (Stream.of(error.getSuppressed())
        .anyMatch(attempt -> String.valueOf(attempt.getCause()).contains("libstdc++"))) {
      remedy = "install libstdc++";
    } else {
      remedy = "set -D" + PATH_PROPERTY + " to a writable directory that is not mounted noexec";
    }
    return new Obstacle(library + "does not load on " + platform, remedy);
  }

  private static void prepare(Path directory) throws IOException {
    if (!Presence.isDirectory(directory)) {
      Files.createDirectories(directory);
      if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
      }
    }
    clean(directory);
  }

  /**
   * Removes unpacked libraries: those that killed processes left behind, and the one just loaded,
   * which stays in memory. Where a loaded file cannot be removed, the next start does it.
   */
  private static void clean(Path directory) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*leveldbjni-*")) {
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "cannot remove an unpacked library yet", e);
    }
  }
}
