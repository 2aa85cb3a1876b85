package io.vertxraft.runtime.host.link;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.wire.Stamp;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Stores the newest {@link Roster} that this host has seen. Confined to the host's context. */
public final class KnownCluster {
  private static final String ROSTER = "roster";
  private static final String RESTORED = "restored";

  private final HostRecord stored;
  private final List<String> placements;
  private boolean isRestored;
  private final List<Runnable> listeners = new ArrayList<>();
  private Consumer<Roster> offered = roster -> {};
  private volatile Roster roster;
  private Future<Void> durable = Future.succeededFuture();

  public KnownCluster(HostRecord stored) {
    JsonObject section = stored.get(HostRecord.REGISTRY);
    this.stored = stored;
    this.roster = Roster.fromJson(section.getJsonObject(ROSTER));
    this.isRestored = section.getBoolean(RESTORED, false);
    this.placements = JsonLists.strings(section.getJsonArray("placements"));
  }

  /** Thread-safe. */
  public Roster roster() {
    return roster;
  }

  /** Returns whether the host's replicas come from a backup, and not from an earlier release. */
  public boolean isRestored() {
    return isRestored;
  }

  /**
   * Returns the sets of nodes on which a restore has put groups; empty unless it has made this
   * directory.
   */
  public List<String> placements() {
    return placements;
  }

  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Sets the listener for each roster of this cluster that is offered, also if it is not newer. */
  public void onOffer(Consumer<Roster> listener) {
    offered = listener;
  }

  /** Returns what a request for a new replica says about the registry. */
  public Stamp stamp() {
    return new Stamp(roster.stamp(), isRestored);
  }

  /** Adopts the registry that a request names. */
  public Future<Void> adopt(Stamp stamp) {
    if (!roster.exists() && !isRestored && stamp.isRestored()) {
      isRestored = true;
      store();
    }
    return adopt(stamp.roster());
  }

  /**
   * Replaces the roster at once if the given one is newer.
   *
   * @return completes when the resulting roster is durable; fails for another cluster
   */
  public Future<Void> adopt(Roster other) {
    if (roster.cluster() != 0 && other.cluster() != 0 && roster.cluster() != other.cluster()) {
      return Future.failedFuture(
          new Rejected(
              Rejected.Reason.MEMBERSHIP_REFUSED,
              format(
                  "the nodes belong to different clusters, %x and %x: check their addresses and directories",
                  roster.cluster(), other.cluster()),
              null));
    }
    offered.accept(other);
    boolean isNewer = other.isNewerThan(roster);
    if (isNewer) {
      roster =
          other.with(
              other.cluster() == 0 ? roster.cluster() : other.cluster(),
              other.version(),
              other.version() == Roster.STAMP ? roster.nodes() : other.nodes());
    }
    if (isNewer || durable.failed()) {
      store();
    }
    if (isNewer) {
      listeners.forEach(Runnable::run);
    }
    return durable;
  }

  private void store() {
    durable =
        stored.put(
            HostRecord.REGISTRY,
            roster.exists()
                ? JsonObject.of(ROSTER, roster.toJson())
                : JsonObject.of(RESTORED, true));
  }
}
