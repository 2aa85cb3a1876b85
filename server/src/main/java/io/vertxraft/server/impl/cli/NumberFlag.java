package io.vertxraft.server.impl.cli;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.options.OptionText;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A numeric flag, whose value may have a unit. With the range 0 to 1 it is a switch.
 *
 * @param option the name, with its leading dashes
 * @param purpose the help text, without default and range
 */
public record NumberFlag(String option, String purpose, long defaultValue, long min, long max) {
  /** The upper bound of flags that need none: {@value}. */
  public static final long LIMIT = 1L << 40;

  /** Returns whether the flag is boolean. */
  public boolean isSwitch() {
    return min == 0 && max == 1;
  }

  /** Returns the help text: purpose, default and range. */
  public String help() {
    return format("%s Default: %d. Allowed: %d to %d.", purpose, defaultValue, min, max);
  }

  /** Declares the flag. */
  public void addTo(CommandSpec spec) {
    OptionSpec.Builder builder = TextFlags.option(option, "<n>", false, help());
    spec.addOption((isSwitch() ? builder.arity("0..1").fallbackValue("1") : builder).build());
  }

  /**
   * Returns the given value, or the default.
   *
   * @throws IllegalArgumentException naming option, value and range
   */
  public long valueIn(GivenOptions given) {
    String text = given.text(option, null);
    if (text == null) {
      return defaultValue;
    }
    long value;
    try {
      value =
          isSwitch()
              ? (OptionText.bool(option, text) ? 1 : 0)
              : OptionText.number(option, option, text).longValueExact();
    } catch (IllegalArgumentException | ArithmeticException e) {
      String hint = text.matches(".*\\d[.,' ]\\d{3}.*") ? ", without thousands separators" : "";
      throw outOfRange(text.matches("-?\\d{1,18}") ? text : "'" + text + "'", min, max, hint);
    }
    if (value < min || value > max) {
      throw outOfRange(text, min, max, "");
    }
    return value;
  }

  /**
   * Returns the error for a value outside a range.
   *
   * @param reason appended to the message
   */
  public IllegalArgumentException outOfRange(Object value, long least, long most, String reason) {
    return new IllegalArgumentException(
        format("%s is %s; expected %d to %d%s", option, value, least, most, reason));
  }
}
