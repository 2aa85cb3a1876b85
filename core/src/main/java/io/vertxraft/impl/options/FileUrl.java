package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code file:} URLs. Unlike {@link java.net.URI}, it accepts the forms that configuration
 * files contain: relative paths, spaces and backslashes.
 */
final class FileUrl {
  private static final Pattern URL =
      Pattern.compile("(?is)file:(?://(?![a-z]:)(?<host>[^/\\\\]*))?(?<path>.*)");
  private static final Pattern BEFORE_DRIVE = Pattern.compile("^/+(?=[A-Za-z]:)");
  private static final Pattern RESERVED = Pattern.compile("[?#]|%(?!\\p{XDigit}{2})");

  private FileUrl() {}

  static boolean isUrl(String text) {
    return URL.matcher(text).matches();
  }

  /**
   * Returns the path that a URL names, or any other text unchanged.
   *
   * @throws IllegalArgumentException if the URL names no path on this system
   */
  static String toPath(String option, String text, boolean isWindows) {
    Matcher url = URL.matcher(text);
    if (!url.matches()) {
      return text;
    }
    Matcher reserved = RESERVED.matcher(text);
    if (reserved.find()) {
      throw new IllegalArgumentException(
          format(
              "%s is '%s', a URL in which '%s' is reserved: write %%%02X, or give a plain path",
              option, text, reserved.group(), (int) reserved.group().charAt(0)));
    }
    String path = URLDecoder.decode(url.group("path").replace("+", "%2B"), UTF_8);
    String host = url.group("host");
    if (host == null || host.isEmpty() || host.equalsIgnoreCase("localhost")) {
      return isWindows ? BEFORE_DRIVE.matcher(path).replaceFirst("") : path;
    }
    if (!isWindows) {
      throw new IllegalArgumentException(
          format(
              "%s is '%s', a URL that names the host '%s': write file:/// before an absolute path,"
                  + " or file: before a relative one",
              option, text, host));
    }
    return "//" + host + path;
  }
}
