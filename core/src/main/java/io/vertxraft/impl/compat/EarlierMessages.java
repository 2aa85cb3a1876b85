package io.vertxraft.impl.compat;

import io.vertxraft.impl.release.Since;
import java.util.Locale;

/** The addresses of earlier releases, and the signs by which their messages are recognized. */
public final class EarlierMessages {
  private EarlierMessages() {}

  /**
   * Returns a group's event bus address with dots. The addresses of its members were ambiguous:
   * member '1' of group 'shard' had the address of group 'shard.1'.
   */
  @Since("0.0.2")
  public static String address(String clusterId, String groupId) {
    return "vertx-raft." + clusterId + "." + groupId;
  }

  /** Returns whether an error of gRPC or the event bus is that for an unknown feed or watch. */
  @Since("0.0.3")
  public static boolean isUnknownRequest(String error) {
    return error.contains("does not understand the call: kind")
        || error.contains("No enum constant");
  }

  /** Returns whether a feed's client reads application versions. Earlier ones state no limit. */
  @Since("0.0.3")
  public static boolean readsVersions(long pageBytesMax) {
    return pageBytesMax > 0;
  }

  /** Returns whether a member takes part in replica checks, by the verdict in its status. */
  @Since("0.0.3")
  public static boolean checksReplicas(Enum<?> replicaVerdict) {
    return replicaVerdict != null;
  }

  /** Returns whether the cause of a leader's loss, which may be null, is a refused connection. */
  @Since("0.0.3")
  public static boolean isConnectionRefused(String cause) {
    return cause != null && cause.toLowerCase(Locale.ROOT).contains("refused");
  }
}
