package io.vertxraft.tools.endurance.load;

/**
 * The result of a read.
 *
 * @param version the version of the value; {@link #ABSENT} or {@link #DAMAGED} if there is none
 * @param index the log index of its write; 0 if there is no value
 */
public record Reading(int version, long index) {
  /** There is no such key. */
  public static final int ABSENT = 0;

  /** The value is corrupt: it was never written. */
  public static final int DAMAGED = -1;
}
