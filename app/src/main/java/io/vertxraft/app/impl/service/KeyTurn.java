package io.vertxraft.app.impl.service;

import static io.vertxraft.app.impl.service.Tasks.SEPARATOR;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.UUID;

/**
 * The row that orders a task among those of its tag and key. It has the task's time in the queue,
 * so that the end of one task lets the next in without copying its payload.
 *
 * @param isAdmitted whether the task is in the queue, or has failed there
 * @param dueMs its time in the queue; before that, the earliest such time
 */
record KeyTurn(boolean isAdmitted, long dueMs, UUID id) {
  private static final int SEQUENCE_DIGITS = 19;
  private static final int TIME_AT = 2;

  /** Returns the text with which the rows of one key begin, and those of no other. */
  static String prefixOf(String tag, String key) {
    return tag + SEPARATOR + key.length() + SEPARATOR + key + SEPARATOR;
  }

  static String nameOf(String tag, TaskRow row) {
    String digits = Long.toString(row.sequence());
    return prefixOf(tag, row.key()) + "0".repeat(SEQUENCE_DIGITS - digits.length()) + digits;
  }

  static KeyTurn parse(byte[] row) {
    String text = new String(row, 0, row.length - 1, US_ASCII);
    return new KeyTurn(text.charAt(1) == '+', TextRows.timeIn(text, TIME_AT), Tasks.idIn(text));
  }

  byte[] toBytes() {
    String text = (isAdmitted ? "\"+" : "\"-") + TextRows.padded(dueMs) + SEPARATOR + id + '"';
    return text.getBytes(US_ASCII);
  }
}
