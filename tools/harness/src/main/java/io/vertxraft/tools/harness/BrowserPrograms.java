package io.vertxraft.tools.harness;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the installed Chromium and Node for the browser tests, so that nothing is downloaded. */
public final class BrowserPrograms {
  private BrowserPrograms() {}

  /**
   * Returns the browser that the variable {@code CHROMIUM} names, or one on the {@code PATH}. The
   * headless shell comes first, because the full browser builds a window for every test.
   */
  public static Path chromium() {
    return find(
        "CHROMIUM", "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome");
  }

  /** Returns the environment in which Playwright uses the installed Node. */
  public static Map<String, String> playwrightEnvironment() {
    Path node = find("PLAYWRIGHT_NODEJS_PATH", "node", "nodejs");
    return Map.of(
        "PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1", "PLAYWRIGHT_NODEJS_PATH", node.toString());
  }

  private static Path find(String variable, String... names) {
    Pattern separator = Pattern.compile(Pattern.quote(File.pathSeparator));
    String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
    return Stream.concat(
            Stream.ofNullable(System.getenv(variable)).map(Path::of),
            Stream.of(names)
                .flatMap(name -> separator.splitAsStream(path).map(dir -> Path.of(dir, name))))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    names[0] + " is not on the PATH: install it, or name it in " + variable));
  }
}
