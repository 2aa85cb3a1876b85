package io.vertxraft.runtime.host.link;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Rejected;
import java.util.ArrayList;
import java.util.List;

/** Stores the newest {@link Roster} that this host has seen. Confined to the host's context. */
public final class KnownCluster {
  /** The field of a message that holds a roster. */
  public static final String ROSTER = "roster";

  private final HostRecord stored;
  private final boolean isRestored;
  private final List<Runnable> listeners = new ArrayList<>();
  private volatile Roster roster;
  private Future<Void> durable = Future.succeededFuture();

  public KnownCluster(HostRecord stored) {
    JsonObject section = stored.get(HostRecord.REGISTRY);
    this.stored = stored;
    this.roster = Roster.fromJson(section.getJsonObject(ROSTER));
    this.isRestored = section.getBoolean("restored", false);
  }

  /** Thread-safe. */
  public Roster roster() {
    return roster;
  }

  /** Returns whether the host's replicas come from a backup, and not from an earlier release. */
  public boolean isRestored() {
    return isRestored;
  }

  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Names the registry in a request, so that no node stores a replica without knowing of it. */
  public JsonObject stamp(JsonObject request) {
    return roster.exists() ? request.put(ROSTER, roster.stamp().toJson()) : request;
  }

  /** Adopts the roster of a message, if it has one. */
  public Future<Void> adoptFrom(JsonObject message) {
    return adopt(Roster.fromJson(message.getJsonObject(ROSTER)));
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
    boolean isNewer = other.isNewerThan(roster);
    if (isNewer) {
      roster =
          other.with(
              other.cluster() == 0 ? roster.cluster() : other.cluster(),
              other.version(),
              other.version() == Roster.STAMP ? roster.nodes() : other.nodes());
    }
    if (isNewer || durable.failed()) {
      durable = stored.put(HostRecord.REGISTRY, JsonObject.of(ROSTER, roster.toJson()));
    }
    if (isNewer) {
      listeners.forEach(Runnable::run);
    }
    return durable;
  }
}
