package io.vertxraft.impl.compat;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.release.Since;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The path that earlier releases derived from the text of an option. It stays in use while it holds
 * data, because a member that starts in another directory has lost its log and its vote.
 */
@Since("0.0.3")
public final class EarlierPath {
  private EarlierPath() {}

  /**
   * Chooses between today's path and an earlier one that holds data.
   *
   * @throws IllegalArgumentException if they differ, and both hold data
   */
  public static Path choose(String option, Path path, Path earlier, Consumer<String> warnings) {
    if (path.toAbsolutePath().normalize().equals(earlier.toAbsolutePath().normalize())) {
      return path;
    }
    String conflict =
        format(
            "%s means '%s', but an earlier release read it as '%s', ",
            option, path, earlier.toAbsolutePath());
    if (holdsData(path.toString())) {
      throw new IllegalArgumentException(
          conflict
              + "and both hold data: give the one to use as an absolute path on the command line,"
              + " or move the other away");
    }
    warnings.accept(
        conflict
            + "which holds data and stays in use: stop this process and move the data to end this"
            + " warning");
    return earlier;
  }

  /**
   * Refuses a {@code file:} URL whose data is below the working directory, where releases up to
   * 0.0.7 put it. That path does not stay in use, because a container discards it.
   */
  public static void requireUnused(String option, String url, Path path, String earlierText) {
    if (holdsData(earlierText)) {
      String remedy =
          holdsData(path.toString())
              ? "both hold data: give the one to use as a plain path, and move the other away"
              : "move the data to the first path, or give the second path instead";
      throw new IllegalArgumentException(
          format(
              "%s is '%s', which means '%s', but an earlier release read it as '%s', which holds"
                  + " data: %s",
              option, url, path.toAbsolutePath(), Path.of(earlierText).toAbsolutePath(), remedy));
    }
  }

  /** Anything that exists counts, except a directory that is known to be empty. */
  public static boolean holdsData(String text) {
    try {
      File file = Path.of(text).toFile();
      String[] children = file.list();
      return !text.isEmpty() && file.exists() && (children == null || children.length > 0);
    } catch (InvalidPathException e) {
      return false;
    }
  }
}
