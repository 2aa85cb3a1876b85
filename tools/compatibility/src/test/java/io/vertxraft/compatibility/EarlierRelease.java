package io.vertxraft.compatibility;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.harness.Baselines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A release whose data must open, as recorded in its baseline. */
enum EarlierRelease {
  COMMIT_1DC2AD6,
  COMMIT_BAC874AE,
  COMMIT_9BDDCFF8,
  COMMIT_4886CF37,
  COMMIT_FF52EA22,
  COMMIT_3E66B3A4,
  COMMIT_829E7460,
  COMMIT_48659092,
  COMMIT_9E478FD5,
  COMMIT_FF426169;

  /** Whether the slow tests run all their cases, as with the profile {@code checks}. */
  static final boolean ALL = Boolean.getBoolean("compatibility.all");

  /** Returns the releases whose baselines have hosts, applications and coordination. */
  static List<EarlierRelease> sinceHosts() {
    return List.of(values()).subList(COMMIT_9BDDCFF8.ordinal(), values().length);
  }

  /** Returns the releases whose baselines have a restored and a force-recovered group. */
  static List<EarlierRelease> sinceIndexGaps() {
    return List.of(values()).subList(COMMIT_4886CF37.ordinal(), values().length);
  }

  /** Returns the releases whose baselines have a registry of hosts. */
  static List<EarlierRelease> sinceRegistry() {
    return List.of(values()).subList(COMMIT_FF52EA22.ordinal(), values().length);
  }

  /** Returns the releases whose baselines have a witness, a managed state, lineages and zones. */
  static List<EarlierRelease> sinceWitnesses() {
    return List.of(values()).subList(COMMIT_3E66B3A4.ordinal(), values().length);
  }

  /** Returns the releases whose baselines have a transactional state and a rebalance. */
  static List<EarlierRelease> sinceTransactions() {
    return List.of(values()).subList(COMMIT_829E7460.ordinal(), values().length);
  }

  /** Returns the releases whose baselines have idempotency keys, tasks and an expiry. */
  static List<EarlierRelease> sinceServices() {
    return List.of(values()).subList(COMMIT_FF426169.ordinal(), values().length);
  }

  /** Returns the releases whose baselines have a JSON state. */
  static List<EarlierRelease> withJsonState() {
    return List.of(values()).subList(COMMIT_9BDDCFF8.ordinal(), COMMIT_FF426169.ordinal());
  }

  /** Returns the releases for a slow test: the newest, or {@link #ALL}. */
  static List<EarlierRelease> selected(List<EarlierRelease> all) {
    return ALL ? all : all.subList(all.size() - 1, all.size());
  }

  static List<EarlierRelease> selectedSinceHosts() {
    return selected(sinceHosts());
  }

  static List<EarlierRelease> selectedSinceIndexGaps() {
    return selected(sinceIndexGaps());
  }

  /** Returns whether the release has deleted all discarded values of its transactional state. */
  boolean hasDeletedDiscards() {
    return this == COMMIT_48659092;
  }

  String commit() {
    return name().substring("COMMIT_".length()).toLowerCase(Locale.ROOT);
  }

  JsonObject json(String name) throws IOException {
    return new JsonObject(Files.readString(file(name)));
  }

  Path file(String name) {
    return Baselines.file(commit(), name);
  }
}
