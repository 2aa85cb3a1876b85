package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Counts the calls that may have lost an unknown value, for the alarm {@code COMPONENT_DROPPED}.
 */
final class DroppedComponents {
  private final Map<String, Long> calls = new TreeMap<>();
  private volatile String text;

  /** Counts one call for each of the components. */
  void add(String handler, Set<String> components) {
    components.forEach(component -> calls.merge(component, 1L, Long::sum));
    text =
        format(
            "a release has dropped stored values of components that it lacks: %s, last in %s; the"
                + " next release finds them unset, so set them again if it needs them",
            calls.entrySet().stream()
                .map(each -> format("%s in %s", each.getKey(), callsOf(each.getValue())))
                .collect(Collectors.joining(", ")),
            handler);
  }

  private static String callsOf(long count) {
    return count == 1 ? "1 call" : count + " calls";
  }

  /** Returns a text that changes with each call, or null; may be called on any thread. */
  String text() {
    return text;
  }
}
