package io.vertxraft.compatibility.corpus;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Limits each client by a token bucket, whose plan is a constant that clients share. */
@SuppressWarnings("deprecation") // the JSON state
public final class RateLimiter implements Sample {
  static class Plan {
    static final Plan FREE = new Plan(2, Duration.ofSeconds(3));
    static final Plan PAID = new Plan(5, Duration.ofMillis(700));

    private int burst;
    private Duration refill;

    Plan() {}

    Plan(int burst, Duration refill) {
      this.burst = burst;
      this.refill = refill;
    }
  }

  static class Bucket {
    Plan plan = Plan.FREE;
    double tokens = plan.burst;
    long lastMs;
    final Deque<Map.Entry<Long, Boolean>> recent = new ArrayDeque<>();
  }

  static class State {
    final Map<String, Bucket> buckets =
        Collections.synchronizedMap(new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
  }

  record Acquire(String client, long atMs) implements Write<Boolean> {}

  record Subscribe(String client) implements Write<Void> {}

  record Usage(String client) implements Query<String> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "acquire",
            Acquire.class,
            (state, acquire, ctx) -> {
              Bucket bucket =
                  state.buckets.computeIfAbsent(acquire.client(), client -> new Bucket());
              double earned =
                  (acquire.atMs() - bucket.lastMs) / (double) bucket.plan.refill.toMillis();
              bucket.tokens = Math.min(bucket.plan.burst, bucket.tokens + earned);
              bucket.lastMs = acquire.atMs();
              boolean granted = bucket.tokens >= 1;
              bucket.tokens -= granted ? 1 : 0;
              bucket.recent.add(new AbstractMap.SimpleEntry<>(acquire.atMs(), granted));
              if (bucket.recent.size() > 3) {
                bucket.recent.removeFirst();
              }
              return granted;
            })
        .writeVoid(
            "subscribe",
            Subscribe.class,
            (state, subscribe, ctx) -> state.buckets.get(subscribe.client()).plan = Plan.PAID)
        .query(
            "usage",
            Usage.class,
            (state, query) -> {
              Bucket bucket = state.buckets.getOrDefault(query.client(), new Bucket());
              return Double.toHexString(bucket.tokens)
                  + " of "
                  + bucket.plan.burst
                  + " "
                  + bucket.recent;
            });
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Acquire("Acme", 100),
        new Acquire("zed", 150),
        new Acquire("ACME", 200),
        new Acquire("acme", 300),
        new Subscribe("acme"),
        new Acquire("Acme", 1_000),
        new Acquire("Zed", 1_100),
        new Acquire("zed", 1_200),
        new Acquire("acme", 9_000));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Usage("acme"), new Usage("ZED"));
  }
}
