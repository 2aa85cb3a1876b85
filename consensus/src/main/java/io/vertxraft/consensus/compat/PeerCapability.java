package io.vertxraft.consensus.compat;

import io.vertxraft.impl.release.Since;
import io.vertxraft.protocol.HeartbeatReply;

/**
 * What a leader may use only if its followers support it.
 *
 * <p>Invariant: a member announces one number, its protocol level, and supports every capability up
 * to that level. A new capability takes the next level. A follower that has announced nothing has
 * none, and a level above this release's includes all that are known here.
 */
public enum PeerCapability {
  /** Configuration entries. A member without them could not restart after one. */
  @Since("0.0.2")
  CONFIGURATIONS(1),

  /** The entries that switch read-only mode. */
  @Since("0.0.3")
  READ_ONLY_MODE(2),

  /** Configurations with a witness. A member without them stops at such an entry. */
  @Since("0.0.6")
  WITNESSES(3),

  /** Entries with the effects of commands. A data member without them stops at such an entry. */
  @Since("0.0.7")
  EVALUATED_ENTRIES(4);

  private static final int NEWEST = values()[values().length - 1].level;

  /** The level that this release sends; 0, which takes no bytes, while the flags say the same. */
  public static final int ANNOUNCED = NEWEST > READ_ONLY_MODE.level ? NEWEST : 0;

  private final int level;

  PeerCapability(int level) {
    this.level = level;
  }

  /** Returns whether a member with this protocol level has the capability. */
  public boolean isIn(int protocolLevel) {
    return protocolLevel >= level;
  }

  /** Returns the level of a follower. Up to 0.0.5, a flag stands for each capability. */
  @Since("0.0.6")
  public static int levelOf(HeartbeatReply reply) {
    if (reply.protocolLevel() > 0) {
      return reply.protocolLevel();
    } else if ((reply.features() & HeartbeatReply.READ_ONLY_MODE) != 0) {
      return READ_ONLY_MODE.level;
    }
    return (reply.features() & HeartbeatReply.CONFIGURATIONS) != 0 ? CONFIGURATIONS.level : 0;
  }

  /**
   * Returns the flags for leaders that read no level. A leader of 0.0.4 would also raise the format
   * version without a finalization, unless a follower calls its state unsaved.
   */
  @Since("0.0.6")
  public static int flags(int formatVersion) {
    return HeartbeatReply.CONFIGURATIONS
        | HeartbeatReply.READ_ONLY_MODE
        | (formatVersion > 0 ? HeartbeatReply.UNSAVED : 0);
  }
}
