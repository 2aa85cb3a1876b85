package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.CopyCause;

/**
 * A position in the log that concerns a copy of a group: the entry that has recorded the copy, or
 * the last entry that a member has inherited from the original.
 *
 * @param cause null unless the copy waits
 */
public record CopyRecord(CopyCause cause, long index, long term) {
  /** The record of a group that has never been a copy. */
  public static final CopyRecord NONE = new CopyRecord(null, 0, 0);

  /** Returns whether the copy still waits. */
  public boolean isOpen() {
    return cause != null;
  }

  /** Returns this position for a copy that no longer waits. */
  public CopyRecord closed() {
    return new CopyRecord(null, index, term);
  }

  /** Returns the code of the cause, or 0. */
  public int code() {
    return isOpen() ? cause.code() : 0;
  }

  /** Returns whether a log that ends at another position cannot have contained this entry. */
  public boolean follows(CopyRecord end) {
    return index > end.index || term > end.term;
  }

  /** Returns why the group is read-only, and the step that ends it; the record must be open. */
  public String explanation() {
    String reason =
        switch (cause) {
          case RESTORE -> "it was restored from a backup";
          case RECOVERY -> "it continues from a forced recovery";
          case RELOCATION -> "all its addresses have changed, so it may be a copy";
        };
    return format(
        "the group is read-only because %s, and its tasks and expiry could repeat deliveries or"
            + " remove rows: run 'raftctl read-only off' when they may run",
        reason);
  }
}
