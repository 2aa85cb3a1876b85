package io.vertxraft.server.impl.cli;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.options.ConfiguredPath;
import io.vertxraft.impl.options.OutsideOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.ParseResult;

/** The configured options: flags, then the environment, then the {@code --config} file. */
public record GivenOptions(ParseResult line, OutsideOptions outside) {
  /** Returns the text of an option, or the default if it is not set. */
  public String text(String option, String defaultText) {
    if (line.hasMatchedOption(option)) {
      Object value = line.matchedOptionValue(option, null);
      return value == null ? defaultText : value.toString();
    }
    String value = outside.value(option, ",");
    return value == null ? defaultText : value;
  }

  /** Returns whether an option is set. */
  public boolean has(String option) {
    return text(option, null) != null;
  }

  /**
   * Returns the path of an option that is set.
   *
   * @throws IllegalArgumentException naming the option
   */
  public Path path(String option) {
    String text = text(option, "");
    return line.hasMatchedOption(option)
        ? ConfiguredPath.resolve(option, text, text)
        : outside.path(option);
  }

  /**
   * Returns the file of an option that is set.
   *
   * @param remedy what to do if the file does not exist
   * @throws IllegalArgumentException if it cannot be read
   */
  public Path readableFile(String option, String remedy) {
    Path file = path(option);
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw new IllegalArgumentException(
          format(
              "%s is '%s': %s",
              option,
              file,
              Files.exists(file)
                  ? "this user may not read it, or it is a directory"
                  : "there is no such file; " + remedy));
    }
    return file;
  }
}
