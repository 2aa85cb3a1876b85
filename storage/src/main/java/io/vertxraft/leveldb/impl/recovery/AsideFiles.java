package io.vertxraft.leveldb.impl.recovery;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Keeps the originals of the last few database files that were repaired. */
public final class AsideFiles {
  private static final System.Logger LOG = Logs.of(AsideFiles.class);
  private static final int KEPT_MAX = 3;
  private static final String PREFIX = "aside-";

  private AsideFiles() {}

  /** Keeps a copy, durably. */
  static Path copy(Path home, Path file) throws IOException {
    List<Path> earlier = numbered(home, PREFIX + "*");
    Path copy = next(home, earlier, file);
    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
    try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    DataDirectory.sync(home);
    prune(earlier);
    return copy;
  }

  /**
   * Keeps a hard link to a file that cannot be copied and is about to be replaced.
   *
   * @return the link, or null if it cannot be created
   */
  static Path link(Path home, Path file) throws IOException {
    List<Path> earlier = numbered(home, PREFIX + "*");
    Path link = next(home, earlier, file);
    try {
      Files.createLink(link, file);
    } catch (UnsupportedOperationException | IOException e) {
      LOG.log(System.Logger.Level.WARNING, "cannot keep the original of '" + file + "'", e);
      return null;
    }
    prune(earlier);
    return link;
  }

  /** Deletes all originals, and a copy that a crash has left unfinished. */
  public static void deleteAll(Path home) throws IOException {
    for (Path file : numbered(home, "{" + PREFIX + "*," + BadSectors.COPY + "}")) {
      Files.deleteIfExists(file);
    }
  }

  private static Path next(Path home, List<Path> earlier, Path file) {
    long number = earlier.isEmpty() ? 1 : number(earlier.get(earlier.size() - 1)) + 1;
    return home.resolve(PREFIX + number + "-" + file.getFileName());
  }

  private static void prune(List<Path> earlier) {
    for (int i = 0; i <= earlier.size() - KEPT_MAX; i++) {
      try {
        Files.delete(earlier.get(i));
      } catch (IOException e) {
        // This only wastes some disk space.
        LOG.log(System.Logger.Level.WARNING, "cannot delete '" + earlier.get(i) + "'", e);
      }
    }
  }

  /** Returns the matching files, sorted by the number in their names. */
  static List<Path> numbered(Path directory, String glob) throws IOException {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, glob)) {
      stream.forEach(files::add);
    }
    files.sort(Comparator.comparingLong(AsideFiles::number).thenComparing(Path::getFileName));
    return files;
  }

  /** Returns the first number in a file name, or 0. */
  static long number(Path file) {
    String digits = file.getFileName().toString().replaceFirst("^\\D*(\\d{1,18}).*$", "$1");
    return digits.chars().allMatch(Character::isDigit) && !digits.isEmpty()
        ? Long.parseLong(digits)
        : 0;
  }
}
