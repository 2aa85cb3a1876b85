package io.vertxraft.server.impl.http;

import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.logging.Logs;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Limits HTTP connections so that clients cannot lock out operators. Idle connections are evicted
 * for new ones, and data requests cannot use all slots, so health checks, metrics and the console
 * can always connect. Confined to the HTTP context.
 */
public final class ConnectionLimit {
  /** Extra connections that serve no data requests: one per console viewer, plus a margin. */
  public static final int RESERVED = RaftConsoleOptions.DEFAULT_CLIENTS_MAX + 16;

  /** This many of the newest idle connections are not evicted, as a request may be in flight. */
  private static final int NEWCOMERS = RESERVED / 2;

  private static final Logger LOG = Logs.of(ConnectionLimit.class);

  /** Receives log lines. */
  @FunctionalInterface
  interface Sink {
    void log(Level level, String line);
  }

  private final int max;
  private final Sink sink;

  /** Connections that have not sent a request yet, oldest first. */
  private final Set<Place> silent = new LinkedHashSet<>();

  private final Set<Place> used = new HashSet<>();
  private final Trouble idle =
      new Trouble(
          "%d HTTP connections are open, the limit of --http-connections-max, %s: closing"
              + " the longest-idle connections",
          "HTTP connections are below --http-connections-max again; %d idle ones were closed");
  private final Trouble busy =
      new Trouble(
          "%d HTTP connections are open, %s, and pending data requests have reached"
              + " --http-connections-max: rejecting further requests with 503",
          "HTTP connections are below --http-connections-max again; %d requests were rejected");
  private long uses;

  /** Creates a limit that reports to the log. */
  ConnectionLimit(int max) {
    this(max, LOG::log);
  }

  ConnectionLimit(int max, Sink sink) {
    this.max = max;
    this.sink = sink;
  }

  /** One connection. */
  static final class Place {
    private final String peer;
    private final Runnable close;
    private long lastUse;
    private boolean isData;
    private BooleanSupplier answered = () -> true;

    private Place(String peer, Runnable close) {
      this.peer = peer;
      this.close = close;
    }
  }

  /** An overload condition, logged once when it starts and once when it ends. */
  private final class Trouble {
    private final String begins;
    private final String ends;
    private long count;
    private long seen;

    Trouble(String begins, String ends) {
      this.begins = begins;
      this.ends = ends;
    }

    void turnedAway() {
      if (count++ == 0) {
        sink.log(Level.WARNING, String.format(Locale.ROOT, begins, size(), mostOfThem()));
      }
    }

    void look() {
      boolean quiet = count == seen;
      seen = count;
      if (count > 0 && quiet && size() <= max - max / 10) {
        sink.log(Level.INFO, String.format(Locale.ROOT, ends, count));
        count = 0;
        seen = 0;
      }
    }
  }

  /**
   * Registers a new connection. This may close it or another one.
   *
   * @param peer the remote address
   * @param close closes the connection
   */
  Place arrived(String peer, Runnable close) {
    Place place = new Place(peer, close);
    silent.add(place);
    while (size() > max && silent.size() > NEWCOMERS) {
      dismiss(silent.iterator().next());
    }
    if (size() > max + RESERVED) {
      dismiss(leastMissed(place));
    }
    return place;
  }

  private Place leastMissed(Place newcomer) {
    Iterator<Place> oldest = silent.iterator();
    Place first = oldest.next();
    return first != newcomer
        ? first
        : used.stream()
            .filter(place -> place.answered.getAsBoolean())
            .min(Comparator.comparingLong(place -> place.lastUse))
            .orElse(newcomer);
  }

  private void dismiss(Place place) {
    left(place);
    idle.turnedAway();
    place.close.run();
  }

  /**
   * Registers the start of a request.
   *
   * @param isData whether it is a data request rather than an operational one
   * @param answered returns whether the response has been sent
   * @return whether the request may be served
   */
  boolean begins(Place place, boolean isData, BooleanSupplier answered) {
    if (place.lastUse == 0 && silent.remove(place)) {
      used.add(place);
    }
    place.lastUse = ++uses;
    place.isData = false;
    if (isData && size() > max && pendingDataRequests() >= max) {
      busy.turnedAway();
      return false;
    }
    place.isData = isData;
    place.answered = answered;
    return true;
  }

  private long pendingDataRequests() {
    return used.stream().filter(place -> place.isData && !place.answered.getAsBoolean()).count();
  }

  /** Unregisters a closed connection. */
  void left(Place place) {
    silent.remove(place);
    used.remove(place);
  }

  /** Logs the end of an overload. Call it every few seconds. */
  void look() {
    idle.look();
    busy.look();
  }

  int size() {
    return silent.size() + used.size();
  }

  /** Describes the address that holds the most connections, for the log. */
  private String mostOfThem() {
    Map<String, Long> counts =
        Stream.concat(silent.stream(), used.stream())
            .map(place -> place.peer)
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(
            most ->
                String.format(Locale.ROOT, "%d of them from %s", most.getValue(), most.getKey()))
        .orElse("client addresses unknown");
  }
}
