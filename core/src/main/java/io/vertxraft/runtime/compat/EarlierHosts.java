package io.vertxraft.runtime.compat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.release.Since;
import java.util.Collection;
import java.util.List;

/** Stands in for the nodes of earlier releases in a cluster of hosts. */
public final class EarlierHosts {
  private EarlierHosts() {}

  /**
   * Returns the answer to an offer of leaderships for a node that is no host. It cannot be asked,
   * so the checks of the leaders must do.
   */
  @Since("0.0.3")
  public static JsonObject acceptance(Collection<String> groupIds) {
    return new JsonObject().put("accepted", new JsonArray(List.copyOf(groupIds)));
  }
}
