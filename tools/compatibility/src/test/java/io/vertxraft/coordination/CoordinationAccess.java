package io.vertxraft.coordination;

import java.util.Map;

/** Lets the compatibility tests supply the environment, which a JVM cannot change. */
public final class CoordinationAccess {
  private CoordinationAccess() {}

  public static CoordinationOptions load(
      Map<String, String> environment, Map<String, String> properties, ClassLoader loader) {
    return CoordinationOptions.load(environment, properties, loader)
        .orElseGet(CoordinationOptions::new);
  }
}
