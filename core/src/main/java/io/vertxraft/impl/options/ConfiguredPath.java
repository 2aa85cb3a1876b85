package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.compat.EarlierPath;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Turns the text of an option into a path; see also {@link EarlierPath}. */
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
   * @param warnings receives a message if the earlier path stays in use
   * @throws IllegalArgumentException if the text is no path, was probably meant as another one, or
   *     both paths hold data
   */
  public static Path resolve(
      String option, String text, String earlierText, Consumer<String> warnings) {
    if (FileUrl.isUrl(text)) {
      Path path = resolveUrl(option, text);
      EarlierPath.requireUnused(option, text, path, earlierText);
      return path;
    }
    String expanded = expandHome(text);
    String mistake = mistake(expanded);
    boolean isEarlierInUse = EarlierPath.holdsData(earlierText);
    if (isEarlierInUse && mistake != null) {
      warnings.accept(
          format("%s is '%s', which holds data and stays in use, but %s", option, text, mistake));
      return Path.of(earlierText);
    }
    if (mistake != null) {
      throw new IllegalArgumentException(format("%s is '%s': %s", option, text, mistake));
    }
    Path path = path(option, expanded);
    return isEarlierInUse ? EarlierPath.choose(option, path, Path.of(earlierText), warnings) : path;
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
      EarlierPath.requireUnused(option, text, path, text);
    }
    return path;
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
