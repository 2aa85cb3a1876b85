package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.options.OptionTable;

/**
 * Range checks for options.
 *
 * @deprecated the bundled options no longer use this class; check your own options directly
 */
@Deprecated
public final class OptionChecks {
  private OptionChecks() {}

  /**
   * Checks that a value is within its bounds.
   *
   * @throws IllegalArgumentException if it is not
   */
  public static void within(String name, long value, long min, long max) {
    OptionTable.requireRange(name, value, min, max, "");
  }

  /**
   * Checks that a value is at least that of another option.
   *
   * @throws IllegalArgumentException naming both options if it is not
   */
  public static void notBelow(String name, long value, String other, long otherValue) {
    String condition = format(" when %s is %d", other, otherValue);
    OptionTable.requireRange(name, value, otherValue, Long.MAX_VALUE, condition);
  }
}
