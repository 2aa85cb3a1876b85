package io.vertxraft.tools.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Searches the files of a directory that may be in use. */
public final class FileSearch {
  private FileSearch() {}

  /** Returns the files below a path that contain an ASCII text. */
  public static List<Path> containing(Path path, String text) throws IOException {
    List<Path> found = new ArrayList<>();
    File[] children = path.toFile().listFiles();
    if (children != null) {
      for (File child : children) {
        found.addAll(containing(child.toPath(), text));
      }
      return found;
    }
    try {
      // Closing a lock file would release this process's lock on it.
      boolean isLock = path.endsWith("owner.lock") || path.endsWith("LOCK");
      return !isLock && new String(Files.readAllBytes(path), ISO_8859_1).contains(text)
          ? List.of(path)
          : List.of();
    } catch (NoSuchFileException deletedMeanwhile) {
      return List.of();
    }
  }
}
