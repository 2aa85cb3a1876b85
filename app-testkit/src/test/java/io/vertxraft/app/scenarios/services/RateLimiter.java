package io.vertxraft.app.scenarios.services;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Limits the calls of each tenant in a sliding window and in a calendar month. */
public final class RateLimiter {
  public enum Api {
    SEARCH,
    EXPORT,
    ADMIN
  }

  public record Plan(int burst, Duration window, OptionalLong monthlyQuota, EnumSet<Api> apis) {}

  public record Period(String tenant, YearMonth month) {}

  public record State(
      StateMap<String, Plan> plans,
      StateMap<String, Deque<Instant>> recent,
      StateMap<Period, Long> used) {}

  public record Subscribe(String tenant, Plan plan) implements Write<Void> {}

  public record Acquire(String tenant, Api api, Instant at) implements Write<Decision> {}

  public record Forget(String tenant, YearMonth before) implements Write<Integer> {}

  public record PlanOf(String tenant) implements Query<Plan> {}

  public record Recent(String tenant) implements Query<Deque<Instant>> {}

  public record Usage(String tenant) implements Query<Map<YearMonth, Long>> {}

  public record Decision(boolean allowed, OptionalLong remaining, Duration retryAfter) {}

  public record QuotaExhausted(String tenant, YearMonth month) {}

  private RateLimiter() {}

  /** Adds the service's writes, queries and events to a model. */
  public static RaftModel<State> define(RaftModel<State> base) {
    return base.writeVoid(
            "subscribe",
            Subscribe.class,
            (state, write, ctx) -> state.plans().put(write.tenant(), write.plan()))
        .write("acquire", Acquire.class, RateLimiter::acquire)
        .write("forget", Forget.class, RateLimiter::forget)
        .query("plan", PlanOf.class, (state, query) -> state.plans().get(query.tenant()))
        .query(
            "recent",
            Recent.class,
            (state, query) -> state.recent().getOrDefault(query.tenant(), new ArrayDeque<>()))
        .query("usage", Usage.class, RateLimiter::usage)
        .event("exhausted", QuotaExhausted.class);
  }

  private static Decision acquire(State state, Acquire call, WriteContext ctx) {
    Plan plan = state.plans().get(call.tenant());
    if (plan == null || !plan.apis().contains(call.api())) {
      throw new CommandRefusedException("FORBIDDEN", "the plan does not include this API");
    }
    var period = new Period(call.tenant(), YearMonth.from(call.at().atOffset(ZoneOffset.UTC)));
    long used = state.used().getOrDefault(period, 0L);
    if (used >= plan.monthlyQuota().orElse(Long.MAX_VALUE)) {
      Instant renewal =
          period.month().plusMonths(1).atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC);
      return new Decision(false, OptionalLong.of(0), Duration.between(call.at(), renewal));
    }
    Deque<Instant> recent = state.recent().getOrDefault(call.tenant(), new ArrayDeque<>());
    Instant windowStart = call.at().minus(plan.window());
    while (!recent.isEmpty() && !recent.peekFirst().isAfter(windowStart)) {
      recent.removeFirst();
    }
    if (recent.size() >= plan.burst()) {
      return new Decision(
          false, remaining(plan, used), Duration.between(windowStart, recent.peekFirst()));
    }
    recent.addLast(call.at());
    state.recent().put(call.tenant(), recent);
    OptionalLong remaining = remaining(plan, state.used().merge(period, 1L, Long::sum));
    if (remaining.equals(OptionalLong.of(0))) {
      ctx.emit(new QuotaExhausted(call.tenant(), period.month()));
    }
    return new Decision(true, remaining, Duration.ZERO);
  }

  private static OptionalLong remaining(Plan plan, long used) {
    OptionalLong quota = plan.monthlyQuota();
    return quota.isPresent() ? OptionalLong.of(quota.getAsLong() - used) : OptionalLong.empty();
  }

  private static int forget(State state, Forget forget, WriteContext ctx) {
    var old =
        state
            .used()
            .withPrefix(forget.tenant())
            .below(new Period(forget.tenant(), forget.before()));
    int months = old.size();
    old.clear();
    return months;
  }

  private static Map<YearMonth, Long> usage(State state, Usage query) {
    Map<YearMonth, Long> usage = new TreeMap<>();
    state
        .used()
        .withPrefix(query.tenant())
        .forEach((period, calls) -> usage.put(period.month(), calls));
    return usage;
  }
}
