package io.vertxraft.tools.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The recorded releases, as {@code tools/compatibility/baselines/releases.txt} lists them. */
public final class Baselines {
  private static final String LIST = "tools/compatibility/baselines/releases.txt";

  private Baselines() {}

  /** Returns the commits of all releases, oldest first. */
  public static List<String> commits() {
    try {
      return Files.readAllLines(list()).stream().map(line -> line.split(" ", 2)[1]).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the commit of the newest release, the only one that must run beside this build. */
  public static String newest() {
    List<String> all = commits();
    return all.get(all.size() - 1);
  }

  /** Returns the commit of a release and those of all later ones. */
  public static List<String> since(String commit) {
    List<String> all = commits();
    if (!all.contains(commit)) {
      throw new IllegalArgumentException(commit + " is not in " + LIST + "; expected " + all);
    }
    return all.subList(all.indexOf(commit), all.size());
  }

  /** Returns a file in the baseline of a release. */
  public static Path file(String commit, String name) {
    return list().resolveSibling(commit).resolve(name);
  }

  private static Path list() {
    Path start = Path.of("").toAbsolutePath();
    for (Path directory = start; directory != null; directory = directory.getParent()) {
      if (Files.isRegularFile(directory.resolve(LIST))) {
        return directory.resolve(LIST);
      }
    }
    throw new IllegalStateException(LIST + " is not above " + start + ": run in a checkout");
  }
}
