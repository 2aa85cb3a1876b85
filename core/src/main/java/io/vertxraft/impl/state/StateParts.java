package io.vertxraft.impl.state;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.joining;

import io.vertxraft.impl.text.Words;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Names what takes most of the {@link StateBudget} of a node. Thread-safe. */
public final class StateParts {
  private static final int NAMED_MAX = 3;

  /** A host may have many groups, so they are added up again only after this share has changed. */
  private static final int SHARES = 64;

  /**
   * A container, or the containers of one service.
   *
   * @param remedy an imperative that shrinks it
   */
  public record Part(String name, String remedy) {}

  private final Map<StateAccount, Supplier<Map<Part, Long>>> states = new ConcurrentHashMap<>();
  private final AtomicLong changedBytes = new AtomicLong();
  private volatile String advice = "";

  StateParts() {}

  void add(StateAccount account, Supplier<Map<Part, Long>> sizes) {
    states.put(account, sizes);
  }

  void remove(StateAccount account) {
    states.remove(account);
  }

  void changed(long growth) {
    changedBytes.addAndGet(Math.abs(growth));
  }

  /** Returns the largest parts, a colon and their remedies; empty if none is known. */
  String advice(long usedBytes) {
    if (advice.isEmpty() || changedBytes.get() > usedBytes / SHARES) {
      changedBytes.set(0);
      advice = describe(largest(usedBytes));
    }
    return advice;
  }

  private List<Map.Entry<Part, Long>> largest(long usedBytes) {
    Map<Part, Long> sums = new HashMap<>();
    for (Supplier<Map<Part, Long>> sizes : states.values()) {
      sizes.get().forEach((part, bytes) -> sums.merge(part, bytes, Long::sum));
    }
    return sums.entrySet().stream()
        .filter(each -> each.getValue() > usedBytes / SHARES)
        .sorted(
            Map.Entry.<Part, Long>comparingByValue(Comparator.reverseOrder())
                .thenComparing(each -> each.getKey().name()))
        .limit(NAMED_MAX)
        .toList();
  }

  private static String describe(List<Map.Entry<Part, Long>> largest) {
    if (largest.isEmpty()) {
      return "";
    }
    return format(
        "%s: %s",
        largest.stream()
            .map(each -> format("%s in %s", Words.bytes(each.getValue()), each.getKey().name()))
            .collect(joining(", ")),
        largest.stream().map(each -> each.getKey().remedy()).distinct().collect(joining(", ")));
  }
}
