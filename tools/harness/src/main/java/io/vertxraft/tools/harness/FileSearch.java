package io.vertxraft.tools.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** Searches the files of a directory that may be in use. */
public final class FileSearch {
  private FileSearch() {}

  /**
   * Returns the files below a path that contain an ASCII text, as it is or in Base64 or hexadecimal
   * digits.
   */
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
      return !isLock
              && formsOf(text).stream()
                  .anyMatch(new String(Files.readAllBytes(path), ISO_8859_1)::contains)
          ? List.of(path)
          : List.of();
    } catch (NoSuchFileException deletedMeanwhile) {
      return List.of();
    }
  }

  /** Base64 has three alignments, and only whole groups of three bytes are the same everywhere. */
  private static List<String> formsOf(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    List<String> forms = new ArrayList<>(List.of(text, HexFormat.of().formatHex(bytes)));
    for (int from = 0; from < 3 && from + 3 <= bytes.length; from++) {
      byte[] groups = Arrays.copyOfRange(bytes, from, bytes.length - (bytes.length - from) % 3);
      forms.add(Base64.getEncoder().encodeToString(groups));
      forms.add(Base64.getUrlEncoder().encodeToString(groups));
    }
    return forms;
  }
}
