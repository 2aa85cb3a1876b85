package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.testkit.linearizability.HistoryRecorder;
import io.vertxraft.testkit.linearizability.RegisterModel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes map entries with unique values. */
final class MapUser {
  private static final List<String> KEYS = List.of("a1", "a2", "b1", "b2");

  /** Two such values fill a page. */
  private static final String PADDING = ".".repeat(130 * 1024);

  private final SimClient self;
  private final boolean largeValues;
  private final Map<Bytes, Bytes> lastSeen = new HashMap<>();
  private long writes;

  MapUser(SimClient self, boolean largeValues) {
    this.self = self;
    this.largeValues = largeValues;
  }

  Future<?> plainRound() {
    String map = MapOracle.PLAIN;
    Bytes key = key();
    Bytes value = value(false);
    Bytes seen = lastSeen.get(key);
    return switch ((int) self.random.below(6)) {
      case 0, 1 -> read(key);
      case 2 ->
          write(
              key,
              new RegisterModel.GetAndSet<>(null),
              new Op.Remove(map, key, Condition.ALWAYS, true));
      case 3 ->
          write(
              key,
              new RegisterModel.CompareAndExchange<>(seen, value),
              new Op.Put(
                  map,
                  key,
                  value,
                  0,
                  seen == null ? Condition.ABSENT : Condition.equalTo(seen),
                  true));
      default ->
          write(
              key,
              new RegisterModel.GetAndSet<>(value),
              new Op.Put(map, key, value, 0, Condition.ALWAYS, true));
    };
  }

  private Future<?> read(Bytes key) {
    Query.Get get = new Query.Get(Run.CLUSTER, MapOracle.PLAIN, key);
    return record(
        key,
        new RegisterModel.Read<>(),
        self.client
            .read(Consistency.LINEARIZABLE, get, null)
            .map(page -> page.first() == null ? null : page.first().value()));
  }

  private Future<?> write(Bytes key, RegisterModel.Input<Bytes> input, Op op) {
    return record(key, input, self.client.submit(op).map(Reply::bytes));
  }

  /** Every failure but an unknown outcome promises that the call has no effect. */
  private Future<?> record(Bytes key, RegisterModel.Input<Bytes> input, Future<Bytes> previous) {
    HistoryRecorder<RegisterModel.Input<Bytes>, Object>.Call call =
        self.oracles.mapHistory.call(self.number, key.text(), input);
    return previous.andThen(
        done -> {
          if (done.succeeded()) {
            lastSeen.put(key, done.result());
            call.returned(done.result());
          } else if (done.cause() instanceof CoordinationException failure
              && failure.reason() != CoordinationException.Reason.OUTCOME_UNKNOWN) {
            call.rejected();
          } else {
            self.run.reached(Mark.WRITE_UNKNOWN);
            call.unknown();
          }
        });
  }

  Future<?> expiringRound() {
    if (self.random.chance(0.05)) {
      return self.client.submit(new Op.Clear(MapOracle.EXPIRING));
    }
    Bytes value = value(largeValues);
    long ttlMs = self.random.between(1, 2_500);
    Condition condition = self.random.chance(0.7) ? Condition.ABSENT : Condition.ALWAYS;
    self.oracles.maps.submitting(value);
    Op.Put put = new Op.Put(MapOracle.EXPIRING, key(), value, ttlMs, condition, false);
    Views.Holder guard = self.oracles.maps.anyHolder();
    return self.client.submit(
        switch ((int) self.random.below(4)) {
          case 0 -> new Op.Bound(true, null, LockKind.LOCK, 0, put);
          case 1 ->
              guard == null
                  ? put
                  : new Op.Bound(false, guard.name(), guard.kind(), guard.token(), put);
          default -> put;
        });
  }

  private Bytes key() {
    return Bytes.of(Run.pick(self.random, KEYS));
  }

  private Bytes value(boolean large) {
    writes++;
    return Bytes.of(self.id + "-" + writes + (large ? PADDING : ""));
  }
}
