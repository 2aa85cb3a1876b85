package io.vertxraft.server.impl.http;

import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.peer.impl.Budget;
import io.vertxraft.peer.impl.Caller;
import io.vertxraft.peer.impl.Caller.Phase;
import io.vertxraft.peer.impl.Overload;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Limits HTTP connections so that clients cannot lock out operators. A new connection is never
 * refused: it replaces another. Data requests cannot use all slots, so health checks, metrics and
 * the console are always served. Confined to the HTTP context.
 *
 * @param <C> the type of the connections
 */
public final class ConnectionLimit<C extends Caller> {
  /** Extra connections that serve no data requests: one per console viewer, plus a margin. */
  public static final int RESERVED = RaftConsoleOptions.DEFAULT_CLIENTS_MAX + 16;

  /** This many of the newest silent connections are spared, as a request may be in flight. */
  private static final int NEWCOMERS = RESERVED / 2;

  /** A connection that is silent for longer is closed before an idle one. */
  static final int HANDSHAKE_SECONDS = 3;

  private final IntSupplier max;
  final Budget budget;

  /** Connections that have not sent a request yet, oldest first. */
  private final Set<C> silent = new LinkedHashSet<>();

  /** The others, least recently used first. */
  private final Set<C> used = new LinkedHashSet<>();

  /** Those whose latest request is an admitted data request. */
  private final Set<Caller> data = new HashSet<>();

  ConnectionLimit(IntSupplier max, Overload overload) {
    this.max = max;
    this.budget =
        new Budget(
            overload,
            "HTTP connections",
            "slots",
            "raise --http-connections-max and ulimit -n",
            max::getAsInt,
            () -> all().stream());
  }

  /** Registers a new connection. This may close others. */
  void arrived(C connection) {
    int limit = max.getAsInt();
    silent.add(connection);
    budget.add(1);
    if (size() > limit + RESERVED) {
      // Silent connections may be a burst of handshakes, as after a failover.
      first(silent, other -> other.seconds() >= HANDSHAKE_SECONDS)
          .or(() -> first(used, other -> other.phase() == Phase.IDLE))
          .or(() -> first(silent, other -> silent.size() > NEWCOMERS))
          .or(() -> first(used, other -> other.secondsBehind() > 0))
          .or(() -> first(silent, other -> !other.equals(connection)))
          .or(() -> used.stream().filter(other -> !data.contains(other)).max(Caller.SLOWEST_LAST))
          .ifPresent(this::evict);
    }
  }

  private Optional<C> first(Set<C> connections, Predicate<C> wanted) {
    return connections.stream().filter(wanted).findFirst();
  }

  private void evict(C connection) {
    budget.evict(connection);
    left(connection);
  }

  /** Counts a second. Only data requests lack slots, so other transfers may be slow. */
  void tick() {
    budget.tick(data::contains);
  }

  /** Registers the start of a request. */
  void began(C connection) {
    data.remove(connection);
    if (silent.remove(connection) || used.remove(connection)) {
      used.add(connection);
    }
  }

  /** Returns whether the request that has begun may be served as a data request. */
  boolean admitsData(C connection) {
    int limit = max.getAsInt();
    if (data.size() >= limit) {
      data.removeIf(other -> other.phase() == Phase.IDLE);
    }
    if (data.size() >= limit) {
      budget.shed();
      return false;
    }
    if (used.contains(connection)) {
      data.add(connection);
    }
    return true;
  }

  /** Unregisters a closed connection. */
  void left(C connection) {
    budget.add(silent.remove(connection) || used.remove(connection) ? -1 : 0);
    data.remove(connection);
  }

  int size() {
    return silent.size() + used.size();
  }

  List<C> all() {
    return Stream.concat(silent.stream(), used.stream()).toList();
  }
}
