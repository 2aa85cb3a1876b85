package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A client that leaves keeps its session until its work has finished or has had its time. */
final class StopOracle {
  /** The stop timeout on the fastest clock. */
  private static final long STOP_NANOS = Run.nanos(Run.STOP_TIMEOUT_MS * 9 / 10);

  private record Working(SimClient client, long session, String resource) {}

  private final Run run;
  private final List<Working> working = new ArrayList<>();
  private final Map<SimClient, Long> leftNanos = new HashMap<>();

  StopOracle(Run run) {
    this.run = run;
  }

  /** Notes work under a grant, until its future completes. */
  <T> Future<T> during(SimClient client, String resource, Future<T> work) {
    Working entry = new Working(client, client.client.sessionId(), resource);
    working.add(entry);
    return work.andThen(done -> working.remove(entry));
  }

  void leaves(SimClient client) {
    leftNanos.put(client, run.now());
    run.reachedIf(
        working.stream().anyMatch(each -> each.client == client), Mark.LEFT_WHILE_WORKING);
  }

  void ended(SimClient client, long session) {
    Long left = leftNanos.get(client);
    if (left == null
        || run.now() - left >= STOP_NANOS
        || client.impairedUntilNanos() >= client.link.renewedNanos(session)) {
      return;
    }
    for (Working each : working) {
      run.check(
          each.client != client || each.session != session,
          Rule.STOP,
          "%s closes its session while it uses %s",
          client.id,
          each.resource);
    }
  }
}
