package io.vertxraft.coordination.sim;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A model of the maps with their TTLs, and its history, against which views are checked. */
final class MapOracle {
  /** The map without TTLs, whose history is checked for linearizability. */
  static final String PLAIN = "plain";

  static final String EXPIRING = "expiring";

  private record Entry(long version, long dueMs, long term, Op.Put put, long owner) {}

  /** The versions by map and key, after a step that began at revision {@code since}. */
  private record Versions(long since, SortedMap<String, Long> byKey) {}

  private final Run run;
  private final Replay replay;
  private final SortedMap<String, Entry> entries = new TreeMap<>();
  private final TreeMap<Long, Versions> history = new TreeMap<>();
  private final Map<Long, Bytes> values = new HashMap<>();
  private final Map<Bytes, Long> submittedNanos = new HashMap<>();

  MapOracle(Run run, Replay replay) {
    this.run = run;
    this.replay = replay;
    history.put(0L, new Versions(0, new TreeMap<>()));
  }

  static String path(String map, Bytes key) {
    return map + "/" + key.text();
  }

  /** Notes that a client is about to write a value, which is unique. */
  void submitting(Bytes value) {
    submittedNanos.put(value, run.now());
  }

  void observe(Replay.Step step) {
    long timeMs = step.command().timeMs();
    List<Entry> due = entries.values().stream().filter(entry -> entry.dueMs <= timeMs).toList();
    due.forEach(entry -> expire(entry, step.command().term()));
    if (step.replied(Reply.Status.OK)) {
      apply(step);
    }
    if (step.changed() || !due.isEmpty()) {
      List<Long> sessions =
          replay.query(new Query.Nodes(Run.CLUSTER, null)).stream()
              .map(Views.Node::sessionId)
              .toList();
      entries.values().removeIf(entry -> entry.owner != 0 && !sessions.contains(entry.owner));
      SortedMap<String, Long> expected = new TreeMap<>();
      entries.forEach((path, entry) -> expected.put(path, entry.version));
      SortedMap<String, Long> actual = read();
      run.check(
          actual.equals(expected),
          Rule.TTL,
          "at log time %d the entries have versions %s, expected %s",
          timeMs,
          actual,
          expected);
      history.put(step.after(), new Versions(step.before(), expected));
    }
  }

  /** Returns the newest grant, which may end before a write arrives; null if there is none. */
  Views.Holder anyHolder() {
    return replay.query(new Query.Holders(Run.CLUSTER, null)).stream()
        .max(Comparator.comparingLong(Views.Holder::token))
        .orElse(null);
  }

  private void apply(Replay.Step step) {
    Op op = step.op();
    long owner = 0;
    if (op instanceof Op.Bound bound) {
      op = bound.change();
      owner = bound.ephemeral() ? step.command().sessionId() : 0;
      run.check(
          bound.lock() == null
              || replay.query(new Query.Holders(Run.CLUSTER, bound.lock())).stream()
                  .anyMatch(held -> held.token() == bound.token() && held.nodeId() != null),
          Rule.EXCLUSION,
          "a write is applied after its grant %d has ended",
          bound.token());
    }
    if (op instanceof Op.Put put) {
      long version = step.reply().value();
      long dueMs = put.ttlMs() == 0 ? Long.MAX_VALUE : step.command().timeMs() + put.ttlMs();
      entries.put(
          path(put.map(), put.key()), new Entry(version, dueMs, step.command().term(), put, owner));
      values.put(version, put.value());
    } else if (step.op() instanceof Op.Remove remove) {
      entries.remove(path(remove.map(), remove.key()));
    } else if (step.op() instanceof Op.Clear clear) {
      entries.values().removeIf(entry -> entry.put.map().equals(clear.map()));
    }
  }

  /** Measures the TTL in real time too, because log time could be wrong. */
  private void expire(Entry entry, long term) {
    String path = path(entry.put.map(), entry.put.key());
    entries.remove(path);
    run.reached(Mark.ENTRY_EXPIRED);
    run.reachedIf(term != entry.term, Mark.TTL_ACROSS_TERMS);
    long ageMs = NANOSECONDS.toMillis(run.now() - submittedNanos.get(entry.put.value()));
    run.check(
        (ageMs + 2) * Run.VOTER_RATE_MAX >= entry.put.ttlMs(),
        Rule.TTL,
        "%s has expired after %d of %d ms",
        path,
        ageMs,
        entry.put.ttlMs());
  }

  private SortedMap<String, Long> read() {
    SortedMap<String, Long> versions = new TreeMap<>();
    for (String map : List.of(PLAIN, EXPIRING)) {
      replay
          .query(new Query.Entries(Run.CLUSTER, map, Bytes.EMPTY, true))
          .forEach(entry -> versions.put(path(map, entry.key()), entry.version()));
    }
    return versions;
  }

  void checkValue(SimClient client, String path, Bytes value, long version) {
    run.check(
        value.equals(values.get(version)),
        Rule.VIEW,
        "%s sees a value for %s that was not written as version %d",
        client.id,
        path,
        version);
  }

  /** Checks a view. Within a step that expires several entries, each may or may not be gone. */
  void checkView(SimClient client, String prefix, Map<String, Long> view, long revision) {
    run.reached(Mark.VIEW_CHECKED);
    Map<String, Long> most = below(prefix, history.floorEntry(revision).getValue());
    Map.Entry<Long, Versions> next = history.higherEntry(revision);
    boolean isWithinStep = next != null && next.getValue().since < revision;
    Map<String, Long> least = isWithinStep ? below(prefix, next.getValue()) : most;
    run.check(
        most.entrySet().containsAll(view.entrySet())
            && view.entrySet().containsAll(least.entrySet()),
        Rule.VIEW,
        "%s sees %s at revision %d, expected %s",
        client.id,
        view,
        revision,
        most);
  }

  Map<String, Long> newest(String prefix) {
    return below(prefix, history.lastEntry().getValue());
  }

  private static Map<String, Long> below(String prefix, Versions versions) {
    return versions.byKey.subMap(prefix, prefix + Character.MAX_VALUE);
  }
}
