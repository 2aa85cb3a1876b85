package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;

import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Turns the text of an option into a path. Earlier releases derived another path from some texts. A
 * text is refused while that path holds data, because a member that starts in an empty directory
 * has lost its log and its vote, and could bootstrap a second group.
 */
public final class ConfiguredPath {
  private static final Pattern HOME = Pattern.compile("~(?=$|[/\\\\])");
  private static final Pattern VARIABLE = Pattern.compile("^~|^\\$\\w|^%\\w+%|\\$[{(]");
  private static final Pattern QUOTE = Pattern.compile("^[\"'\\p{Pi}\\p{Pf}\\u201E]");

  private ConfiguredPath() {}

  /**
   * Returns the path, with a leading {@code ~} replaced by the home directory. The text may be a
   * {@code file:} URL. Blocks.
   *
   * @param option the option's name, for messages
   * @param earlierText the same setting as earlier releases parsed it
   * @throws IllegalArgumentException if the text is no path, was probably meant as another one, or
   *     the earlier path differs and holds data
   */
  public static Path resolve(String option, String text, String earlierText) {
    boolean isUrl = FileUrl.isUrl(text);
    String expanded = expandHome(text);
    String mistake = isUrl ? null : mistake(expanded);
    if (mistake != null) {
      String data =
          holdsData(earlierText)
              ? format(
                  ", and move the data in '%s' to the corrected path",
                  Path.of(earlierText).toAbsolutePath())
              : "";
      throw new IllegalArgumentException(format("%s is '%s': %s%s", option, text, mistake, data));
    }
    Path path = isUrl ? resolveUrl(option, text) : path(option, expanded);
    requireNoEarlierData(option, text, path, earlierText);
    return path;
  }

  /**
   * Returns the path of a {@code file:} URL, and takes any other text literally. Does not block, so
   * call {@link #resolveUrl} too before data is written there.
   *
   * @throws IllegalArgumentException if the text is no path
   */
  public static Path parse(String option, String text) {
    if (!FileUrl.isUrl(text)) {
      return path(option, text);
    }
    String expanded = expandHome(FileUrl.toPath(option, text, File.separatorChar == '\\'));
    String mistake = mistake(expanded);
    if (mistake != null) {
      throw new IllegalArgumentException(format("%s is '%s': %s", option, text, mistake));
    }
    return path(option, expanded);
  }

  /**
   * Like {@link #parse}, but blocks.
   *
   * @throws IllegalArgumentException also if a URL, read as a relative path, holds data
   */
  public static Path resolveUrl(String option, String text) {
    Path path = parse(option, text);
    if (FileUrl.isUrl(text)) {
      requireNoEarlierData(option, text, path, text);
    }
    return path;
  }

  private static void requireNoEarlierData(
      String option, String text, Path path, String earlierText) {
    if (!holdsData(earlierText)) {
      return;
    }
    Path meant = path.toAbsolutePath();
    Path earlier = Path.of(earlierText).toAbsolutePath();
    if (!meant.normalize().equals(earlier.normalize())) {
      String remedy =
          holdsData(path.toString())
              ? "both hold data, so keep the one in use at the first path, and move the other away"
              : "move the data to the first path";
      throw new IllegalArgumentException(
          format(
              "%s is '%s', which means '%s', but an earlier release read it as '%s', which holds"
                  + " data: %s",
              option, text, meant, earlier, remedy));
    }
  }

  /** Anything that exists counts, except a directory that is known to be empty. */
  private static boolean holdsData(String text) {
    try {
      File file = Path.of(text).toFile();
      String[] children = file.list();
      return !text.isEmpty() && file.exists() && (children == null || children.length > 0);
    } catch (InvalidPathException e) {
      return false;
    }
  }

  private static String expandHome(String text) {
    String home = System.getProperty("user.home", "");
    // The home directory is "?" for a user without an account, as in many containers.
    return HOME.matcher(text).lookingAt() && new File(home).isAbsolute()
        ? home + text.substring(1)
        : text;
  }

  /** Returns why this path is probably a mistake, with the remedy; null if it is plausible. */
  private static String mistake(String text) {
    if (text.isBlank()) {
      return "it is empty; give a path";
    }
    if (text.chars().anyMatch(Character::isISOControl)) {
      return "it contains a control character, such as \\t or \\n; write / or \\\\ for a backslash";
    }
    if (text.contains("\uFFFD")) {
      return "it contains undecodable characters; save the file as UTF-8 and use a UTF-8 locale";
    }
    if (VARIABLE.matcher(text).find()) {
      return "its variable or ~ cannot be expanded here; write the full path";
    }
    return QUOTE.matcher(text).find() ? "it begins with a quotation mark; remove the quotes" : null;
  }

  private static Path path(String option, String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException(
          format(
              "%s is '%s', which is not a valid path: %s; use other characters, or use a UTF-8"
                  + " locale, such as LC_ALL=C.UTF-8",
              option, text, e.getMessage()),
          e);
    }
  }
}
