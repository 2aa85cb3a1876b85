package io.vertxraft.spi;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.VertxException;
import java.util.Set;
import java.util.TreeSet;

/** A storage operation failed or was rejected. The message gives location, problem and remedy. */
public final class StorageException extends VertxException {
  private static final long serialVersionUID = 1L;

  /** The kinds of storage failure. */
  public enum Kind {
    /** The directory belongs to another cluster or node, or its group has other voters. */
    WRONG_OWNER,
    /** Another process, or another storage of this process, has the directory open. */
    LOCKED,
    /** Stored data is corrupt: an entry is unreadable, or term and vote cannot be recovered. */
    CORRUPT,
    /**
     * A read or write failed in the operating system, or the data has a format that this release
     * does not know. The data may be intact, and must not be discarded.
     */
    IO_ERROR,
    /** Disk space is too low, so nothing was written. */
    DISK_FULL,
    /** The storage was closed, or failed earlier. */
    CLOSED,
    /** The platform has no usable native library. */
    UNSUPPORTED_PLATFORM
  }

  private final Kind kind;

  /** Creates the exception without a cause. */
  public StorageException(Kind kind, String message) {
    this(kind, message, null);
  }

  /** Creates the exception. */
  public StorageException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /**
   * Creates the exception for a group that is opened with other voters than it was created with.
   * Two voter sets can have disjoint majorities, which would lose acknowledged writes.
   *
   * @param group the group and its location
   * @param known the voters it was created with
   * @param given the voters it is opened with
   */
  public static StorageException otherVoters(String group, Set<String> known, Set<String> given) {
    return new StorageException(
        Kind.WRONG_OWNER,
        format(
            "%s was created with the members %s and cannot be opened with %s, because their"
                + " quorums might not overlap: give every member the list it was created with, or"
                + " start a new group in empty directories",
            group, new TreeSet<>(known), new TreeSet<>(given)));
  }

  /**
   * Creates the exception for a group that is opened after its replica was {@linkplain
   * GroupCatalog#bury buried}.
   *
   * @param group the group and its location
   */
  public static StorageException buried(String group) {
    return new StorageException(
        Kind.WRONG_OWNER,
        format(
            "%s was destroyed or moved to another node: create it again through a RaftHost, or use"
                + " another groupId",
            group));
  }

  /** Returns the kind of failure. */
  public Kind kind() {
    return kind;
  }
}
