package io.vertxraft.console.impl.host;

import io.vertxraft.GroupInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Derives the entries that each group commits per second from successive listings. */
final class GroupLoad {
  /** An average over a longer time would not describe the present. */
  private static final long SPAN_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

  private record Position(long term, long commitIndex) {}

  private Map<String, Position> before;
  private long beforeNanos;

  /** Returns the rates of the groups that have any; empty if there is no recent listing before. */
  Optional<Map<String, Double>> advance(List<GroupInfo> groups, long nanos) {
    long span = nanos - beforeNanos;
    boolean isKnown = before != null && span > 0 && span <= SPAN_NANOS_MAX;
    Map<String, Position> now = new HashMap<>();
    Map<String, Double> rates = new HashMap<>();
    for (GroupInfo group : groups) {
      // Without a leader, the index is that of whichever replica has answered.
      if (group.leaderId() == null) {
        continue;
      }
      now.put(group.groupId(), new Position(group.term(), group.commitIndex()));
      Position last = isKnown ? before.get(group.groupId()) : null;
      // A restore, which skips indexes, also changes the term.
      if (last != null && last.term() == group.term() && last.commitIndex() < group.commitIndex()) {
        rates.put(group.groupId(), (group.commitIndex() - last.commitIndex()) * 1e9 / span);
      }
    }
    before = now;
    beforeNanos = nanos;
    return isKnown ? Optional.of(rates) : Optional.empty();
  }
}
