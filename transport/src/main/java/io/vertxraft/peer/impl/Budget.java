package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The connections or bytes that the callers of a port share. Work that does not fit is rejected
 * before it starts. That raises an alarm, during which holders below the minimum rate are closed.
 * Confined to the port's context.
 */
public final class Budget {
  /** The alarm ends after this long without a rejected request or a closed connection. */
  public static final int QUIET_SECONDS = 10;

  /** How far a holder may fall behind the minimum rate during the alarm. */
  public static final int BEHIND_SECONDS_MAX = 10;

  /** The limits on connections and calls suffice to bound transfers up to this size. */
  public static final int SMALL_BYTES = 16 * 1024;

  private final Overload overload;
  private final String subject;
  private final String unit;
  private final String remedy;
  private final LongSupplier max;
  private final Supplier<Stream<? extends Caller>> holders;
  private final AtomicLong shed = new AtomicLong();
  private volatile boolean exhausted;
  private long used;
  private long shedBefore;
  private long seconds;
  private long quietSeconds;

  /** Creates a budget whose alarm names the {@code subject}, a plural, and the {@code remedy}. */
  public Budget(
      Overload overload,
      String subject,
      String unit,
      String remedy,
      LongSupplier max,
      Supplier<Stream<? extends Caller>> holders) {
    this.overload = overload;
    this.subject = subject;
    this.unit = unit;
    this.remedy = remedy;
    this.max = max;
    this.holders = holders;
  }

  /** Changes the amount in use. */
  public void add(long amount) {
    used += amount;
  }

  /** Returns whether more fits; otherwise counts a rejection. */
  public boolean admits(long more) {
    boolean fits = more <= max.getAsLong() - used;
    if (!fits) {
      shed();
    }
    return fits;
  }

  /** Counts a rejected request or a closed connection, and raises the alarm. */
  public void shed() {
    quietSeconds = 0;
    long before = shed.getAndIncrement();
    if (!exhausted) {
      exhausted = true;
      shedBefore = before;
      seconds = 0;
      String busiest =
          holders.get().collect(groupingBy(Caller::host, counting())).entrySet().stream()
              .max(Map.Entry.comparingByValue())
              .map(Map.Entry::getKey)
              .orElse("an unknown address");
      overload.raise(
          subject,
          format(
              "%s are overloaded: %d of %d %s are in use, most by %s. Check that client, or %s.",
              subject, used, max.getAsLong(), unit, busiest, remedy));
    }
  }

  /** Closes a holder to make room. */
  public void evict(Caller holder) {
    shed();
    holder.abort(format("%s are overloaded, and %s", subject, holder.pace()));
  }

  /** Enforces a ceiling on bytes that needed no admission, so that the furthest transfers end. */
  public void trim(long ceiling) {
    while (used > ceiling) {
      List<? extends Caller> large = holders.get().filter(h -> h.held() > SMALL_BYTES).toList();
      if (large.size() < 2) {
        return;
      }
      evict(Collections.max(large, Caller.SLOWEST_LAST));
    }
  }

  /** Counts a second: closes slow holders, and ends a quiet alarm if a tenth is free. */
  public void tick(Predicate<Caller> closable) {
    if (!exhausted) {
      return;
    }
    seconds++;
    Predicate<Caller> slow = holder -> holder.secondsBehind() >= BEHIND_SECONDS_MAX;
    holders.get().filter(slow.and(closable)).toList().forEach(this::evict);
    if (++quietSeconds >= QUIET_SECONDS && used <= max.getAsLong() - max.getAsLong() / 10) {
      exhausted = false;
      overload.clear(
          subject,
          format(
              "%s are no longer overloaded after %d s; %d requests or connections were shed",
              subject, seconds, shed.get() - shedBefore));
    }
  }

  /** Returns whether the alarm is raised. Thread-safe. */
  public boolean isExhausted() {
    return exhausted;
  }

  /** Returns the number of rejected requests and closed connections. Thread-safe. */
  public long shedCount() {
    return shed.get();
  }
}
