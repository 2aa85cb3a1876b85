package io.vertxraft.runtime.format;

import java.util.Collection;
import java.util.List;

/** Stands in for the nodes of earlier releases in a cluster of hosts. */
public final class EarlierHosts {
  private EarlierHosts() {}

  /**
   * Returns the offered leaderships that a node takes if it is no host. It cannot be asked, so the
   * checks of the leaders must do.
   */
  public static List<String> accepted(Collection<String> groupIds) {
    return List.copyOf(groupIds);
  }

  /** Returns whether a registry of this format records zones, drains and numbers of replicas. */
  public static boolean recordsIntent(int formatVersion) {
    return formatVersion > 0;
  }

  /** Returns whether a registry of this format records rebalances. */
  public static boolean recordsRebalances(int formatVersion) {
    return formatVersion > 1;
  }
}
