package io.vertxraft.runtime.node;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.status.OwnAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The attributes that a node advertises. Bounded, because every status carries them. Thread-safe.
 */
public final class Attributes {
  private static final int COUNT_MAX = 32;
  private static final int CHARS_MAX = 2_000;

  /** The library's attributes, which do not count towards the limit. */
  private static final List<String> OWN =
      List.of(
          OwnAttributes.STOPPING,
          OwnAttributes.STOP_INTENT,
          OwnAttributes.REFILLING,
          OwnAttributes.RECOVERING,
          OwnAttributes.UNRECOVERED,
          OwnAttributes.DISCARDS,
          OwnAttributes.EXPIRIES);

  private volatile Map<String, String> all = Map.of();

  /** Returns the attributes. */
  public Map<String, String> all() {
    return all;
  }

  /** Returns whether the node has announced its shutdown. */
  public boolean isStopping() {
    return all.containsKey(OwnAttributes.STOPPING);
  }

  /** Sets an attribute, or removes it if the value is null. */
  public synchronized void put(String name, String value) {
    Map<String, String> next = new TreeMap<>(all);
    if (value == null) {
      next.remove(name);
    } else if (name.length() + value.length() > CHARS_MAX) {
      throw new IllegalArgumentException(
          format(
              "an attribute has %d characters, but at most %d are allowed: shorten it",
              name.length() + value.length(), CHARS_MAX));
    } else {
      next.put(name, value);
    }
    if (next.size() - OWN.stream().filter(next::containsKey).count() > COUNT_MAX) {
      throw new IllegalArgumentException(
          format("attribute '%s' exceeds the limit of %d: remove another one", name, COUNT_MAX));
    }
    all = next;
  }
}
