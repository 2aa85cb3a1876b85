package io.vertxraft.runtime.format;

import io.vertxraft.impl.release.Since;
import java.util.Collection;
import java.util.List;

/** Stands in for the nodes of earlier releases in a cluster of hosts. */
public final class EarlierHosts {
  private EarlierHosts() {}

  /**
   * Returns the offered leaderships that a node takes if it is no host. It cannot be asked, so the
   * checks of the leaders must do.
   */
  @Since("0.0.3")
  public static List<String> accepted(Collection<String> groupIds) {
    return List.copyOf(groupIds);
  }

  /** Returns whether a registry of this format records zones, drains and numbers of replicas. */
  @Since("0.0.6")
  public static boolean recordsIntent(int formatVersion) {
    return formatVersion > 0;
  }

  /** Returns whether a registry of this format records rebalances. */
  @Since("0.0.7")
  public static boolean recordsRebalances(int formatVersion) {
    return formatVersion > 1;
  }
}
