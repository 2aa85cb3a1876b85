package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

/**
 * Identifies the group and directory that a message comes from. Unlike node ids and group names,
 * these numbers differ between two deployments and between two disks.
 *
 * @param groupId the random identity of the sender's group; 0 while the sender does not know it
 * @param incarnation the random number assigned to the sender's storage directory at its creation;
 *     0 if its storage has none
 */
public record Origin(long groupId, long incarnation) {
  /** An unknown origin. */
  public static final Origin NONE = new Origin(0, 0);

  /** Returns whether both group identities are known and differ. */
  public boolean isForeignTo(Origin other) {
    return groupId != 0 && other.groupId != 0 && groupId != other.groupId;
  }

  /** Formats an identity or incarnation as 16 hexadecimal digits; returns null for 0. */
  public static String text(long number) {
    return number == 0 ? null : format("%016x", number);
  }
}
