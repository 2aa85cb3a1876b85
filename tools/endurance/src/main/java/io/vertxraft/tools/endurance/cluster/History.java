package io.vertxraft.tools.endurance.cluster;

import io.vertx.core.json.JsonObject;
import io.vertxraft.testkit.linearizability.CheckResult;
import io.vertxraft.testkit.linearizability.CounterModel;
import io.vertxraft.testkit.linearizability.FencedLockModel;
import io.vertxraft.testkit.linearizability.LinearizabilityChecker;
import io.vertxraft.testkit.linearizability.Operation;
import io.vertxraft.testkit.linearizability.RegisterModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks the events of a whole run for linearizability and for overlapping grants. */
final class History {
  private final List<Operation<RegisterModel.Input<String>, Object>> map = new ArrayList<>();
  private final List<Operation<CounterModel.Input, Long>> counter = new ArrayList<>();
  private final Map<GrantId, Grant> grants = new LinkedHashMap<>();

  /** The calls that nodes make to the shared map and counter. */
  enum Op {
    GET,
    PUT,
    REPLACE,
    INCREMENT,
    COUNT
  }

  private record GrantId(String name, int node, long token) {}

  /** A grant, and the last check that found it valid, or null. */
  private record Grant(Event granted, Event lastValid) {}

  /** Reads events that are in order of time. */
  History(List<Event> events) {
    Map<Integer, Event> calls = new HashMap<>();
    for (Event event : events) {
      switch (event.type()) {
        // A call that is still open at the node's next one was cut short by a restart.
        case CALL -> addCall(calls.put(event.node(), event), null);
        case RETURN -> addCall(calls.remove(event.node()), event.failed() ? null : event);
        case GRANT -> grants.putIfAbsent(idOf(event), new Grant(event, null));
        case VALID ->
            grants.computeIfPresent(idOf(event), (id, old) -> new Grant(old.granted(), event));
        default -> {}
      }
    }
    calls.values().forEach(call -> addCall(call, null));
  }

  private static GrantId idOf(Event event) {
    return new GrantId(event.name(), event.node(), event.token());
  }

  private void addCall(Event call, Event reply) {
    if (call == null) {
      return;
    }
    long end = reply == null ? Operation.UNKNOWN : reply.at();
    JsonObject output = reply == null ? new JsonObject() : reply.data();
    String value = call.data().getString("value");
    Op op = Op.valueOf(call.data().getString("op"));
    if (op == Op.INCREMENT || op == Op.COUNT) {
      CounterModel.Input input = op == Op.COUNT ? new CounterModel.Read() : new CounterModel.Add(1);
      counter.add(
          new Operation<>(call.node(), "counter", input, output.getLong("result"), call.at(), end));
      return;
    }
    RegisterModel.Input<String> input =
        switch (op) {
          case GET -> new RegisterModel.Read<>();
          case PUT -> new RegisterModel.Write<>(value);
          default -> new RegisterModel.CompareAndSet<>(call.data().getString("expected"), value);
        };
    String key = call.data().getString("key");
    map.add(new Operation<>(call.node(), key, input, output.getValue("result"), call.at(), end));
  }

  CheckResult checkMap() {
    return new LinearizabilityChecker().add(new RegisterModel<String>(), map).check();
  }

  CheckResult checkCounter() {
    return new LinearizabilityChecker().add(new CounterModel(), counter).check();
  }

  CheckResult checkLocks() {
    List<Operation<FencedLockModel.Input, Boolean>> locks = new ArrayList<>();
    grants.forEach(
        (id, grant) -> {
          if (id.name().equals(CoordinationLoad.SINGLETON)) {
            return;
          }
          long asked = grant.granted().asked();
          long granted = grant.granted().at();
          // A grant that was never found valid may have ended before its holder heard of it.
          long from = grant.lastValid() == null ? asked : grant.lastValid().at();
          FencedLockModel.Input acquire = new FencedLockModel.Acquire(id.token());
          FencedLockModel.Input release = new FencedLockModel.Release(id.token());
          locks.add(new Operation<>(id.node(), id.name(), acquire, true, asked, granted));
          locks.add(
              new Operation<>(id.node(), id.name(), release, true, from, Math.max(from, granted)));
        });
    return new LinearizabilityChecker().add(new FencedLockModel(), locks).check();
  }

  int grantCount() {
    return grants.size();
  }

  /**
   * Describes each valid grant that began before its predecessor ended, or has no greater token.
   */
  List<String> overlaps() {
    List<String> overlaps = new ArrayList<>();
    Map<String, Event> lastValid = new HashMap<>();
    for (Grant grant : grants.values()) {
      if (grant.lastValid() == null) {
        continue;
      }
      Event next = grant.granted();
      Event previous = lastValid.put(next.name(), grant.lastValid());
      if (previous != null && (previous.at() >= next.at() || previous.token() >= next.token())) {
        overlaps.add(previous + " conflicts with " + next);
      }
    }
    return overlaps;
  }
}
