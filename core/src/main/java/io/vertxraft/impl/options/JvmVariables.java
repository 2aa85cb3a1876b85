package io.vertxraft.impl.options;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The environment variables from which the JVM takes options as if they were on its command line.
 */
public final class JvmVariables {
  private JvmVariables() {}

  /** Returns whether one of them sets a system property, whose name is in lower case. */
  public static boolean setProperty(Map<String, ?> environment, String name) {
    return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
        .map(variable -> String.valueOf(environment.get(variable)).toLowerCase(Locale.ROOT))
        .anyMatch(options -> options.contains("-d" + name + "="));
  }
}
