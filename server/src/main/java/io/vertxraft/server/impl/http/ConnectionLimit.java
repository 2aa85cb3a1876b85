package io.vertxraft.server.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.console.RaftConsoleOptions;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Limits HTTP connections so that clients cannot lock out operators. A new connection is never
 * refused: it replaces another. Data requests cannot use all slots, so health checks, metrics and
 * the console are always served. Confined to the HTTP context.
 *
 * @param <C> the type of the connections
 */
public final class ConnectionLimit<C extends ConnectionLimit.Slot> {
  /** Extra connections that serve no data requests: one per console viewer, plus a margin. */
  public static final int RESERVED = RaftConsoleOptions.DEFAULT_CLIENTS_MAX + 16;

  /** This many of the newest silent connections are spared, as a request may be in flight. */
  private static final int NEWCOMERS = RESERVED / 2;

  /** A connection that is silent for longer is closed before an idle one. */
  static final int HANDSHAKE_SECONDS = 3;

  /** The state of a connection. */
  enum Phase {
    /** Without a request or unsent bytes. */
    IDLE,
    /** The client is sending a request or reading a response. */
    TRANSFER,
    /** The client waits for the server. */
    WAITING
  }

  /** One connection. */
  interface Slot {
    String host();

    Phase phase();

    /** Returns how long it has been open. */
    long seconds();

    void abort();
  }

  private final IntSupplier max;
  private final Overload overload;

  /** Connections that have not sent a request yet, oldest first. */
  private final Set<C> silent = new LinkedHashSet<>();

  /** The others, least recently used first. */
  private final Set<C> used = new LinkedHashSet<>();

  /** Those whose latest request is an admitted data request. */
  private final Set<C> data = new HashSet<>();

  ConnectionLimit(IntSupplier max, Overload overload) {
    this.max = max;
    this.overload = overload;
  }

  /** Registers a new connection. This may close others. */
  void arrived(C connection) {
    int limit = max.getAsInt();
    silent.add(connection);
    if (size() > limit + RESERVED) {
      // Silent connections may be a burst of handshakes, as after a failover.
      first(silent, other -> other.seconds() >= HANDSHAKE_SECONDS)
          .or(() -> first(used, other -> other.phase() == Phase.IDLE))
          .or(() -> first(silent, other -> silent.size() > NEWCOMERS))
          .or(() -> first(used, other -> other.phase() == Phase.TRANSFER))
          .or(() -> first(silent, other -> !other.equals(connection)))
          .or(() -> first(used, other -> !data.contains(other)))
          .ifPresent(this::evict);
    }
  }

  private Optional<C> first(Set<C> connections, Predicate<C> wanted) {
    return connections.stream().filter(wanted).findFirst();
  }

  private void evict(C connection) {
    shed();
    left(connection);
    connection.abort();
  }

  /** Counts a rejected request or a closed connection. */
  void shed() {
    overload.shed(
        () ->
            format(
                "%d are open, most from %s, and the limit is %d; closing idle and slow ones. Check"
                    + " that client, or raise --http-connections-max and ulimit -n",
                size(), busiest(connection -> true), max.getAsInt()));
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
      shed();
      return false;
    }
    if (used.contains(connection)) {
      data.add(connection);
    }
    return true;
  }

  /** Unregisters a closed connection. */
  void left(C connection) {
    silent.remove(connection);
    used.remove(connection);
    data.remove(connection);
  }

  int size() {
    return silent.size() + used.size();
  }

  List<C> all() {
    return Stream.concat(silent.stream(), used.stream()).toList();
  }

  /** Returns the address with the most matching connections. */
  String busiest(Predicate<C> counted) {
    return all().stream()
        .filter(counted)
        .collect(Collectors.groupingBy(Slot::host, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse("an unknown address");
  }
}
