package io.vertxraft.app;

import io.vertx.core.json.JsonObject;
import java.util.Map;

/** Lets the compatibility tests supply the environment, which a JVM cannot change. */
public final class AppAccess {
  private AppAccess() {}

  public static RaftAppOptions load(Map<String, String> environment) {
    return RaftAppOptions.ofDeployment(new JsonObject(), environment);
  }
}
