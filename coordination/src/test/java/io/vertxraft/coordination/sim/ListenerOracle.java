package io.vertxraft.coordination.sim;

import io.vertx.core.Promise;
import io.vertxraft.coordination.ConnectionState;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.impl.client.ClientSession;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares the states that a client's listener sees with each other, and with its grants. */
final class ListenerOracle {
  /** A grant reads the clock, but the listener waits for a tick: 250 ms on the slowest clock. */
  private static final long LAG_NANOS = Run.nanos(300);

  private static final class Seen {
    final List<Grant> grants = new ArrayList<>();
    ConnectionState state;
    long agreedNanos;
  }

  private final Run run;
  private final Map<SimClient, Seen> clients = new LinkedHashMap<>();

  ListenerOracle(Run run) {
    this.run = run;
  }

  /** Adds a state listener to a client that has not started. */
  void listen(SimClient client) {
    Seen seen = new Seen();
    clients.put(client, seen);
    client.client.states().listen(next -> entered(client, seen, next), Promise.promise().future());
  }

  private void entered(SimClient client, Seen seen, ConnectionState next) {
    ConnectionState last = seen.state;
    boolean isLegal =
        switch (next) {
          case CONNECTING -> last == null;
          case CONNECTED -> last != null && last != ConnectionState.CONNECTED;
          case SUSPENDED -> last == ConnectionState.CONNECTED;
          case LOST -> last == ConnectionState.CONNECTED || last == ConnectionState.SUSPENDED;
        };
    run.check(isLegal, Rule.LISTENER, "%s reports %s after %s", client.id, next, last);
    run.check(
        next != ConnectionState.SUSPENDED
            || seen.grants.stream().noneMatch(ListenerOracle::isValid),
        Rule.LISTENER,
        "%s reports SUSPENDED while it has a valid grant",
        client.id);
    seen.state = next;
  }

  void delivered(SimClient client, Grant grant) {
    clients.get(client).grants.add(grant);
  }

  /** Runs after every event of the simulation. */
  void afterStep() {
    clients.keySet().removeIf(SimClient::isDead);
    clients.forEach(this::compare);
  }

  private void compare(SimClient client, Seen seen) {
    seen.grants.removeIf(Grant::hasEnded);
    boolean isConnected = seen.state == ConnectionState.CONNECTED;
    boolean hasSession = isConnected || seen.state == ConnectionState.SUSPENDED;
    for (Grant grant : seen.grants) {
      if (!hasSession || isValid(grant) != isConnected) {
        long sinceNanos = Math.max(seen.agreedNanos, client.pausedUntilNanos());
        run.check(
            hasSession && run.now() <= sinceNanos + LAG_NANOS,
            Rule.LISTENER,
            "%s reports %s, but its grant with token %d has not ended and is %s",
            client.id,
            seen.state,
            grant.token(),
            isValid(grant) ? "valid" : "invalid");
        return;
      }
    }
    seen.agreedNanos = run.now();
  }

  /** Reads the deadline directly: a session that is asked after it sends an extra keep-alive. */
  private static boolean isValid(Grant grant) {
    try {
      Field session = accessible(Grant.class.getDeclaredField("session"));
      Field life = accessible(ClientSession.class.getDeclaredField("life"));
      Method remainingMs = accessible(life.getType().getDeclaredMethod("remainingMs"));
      return (long) remainingMs.invoke(life.get(session.get(grant))) > 0 && grant.isValid();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the deadline of a session has moved", e);
    }
  }

  private static <T extends AccessibleObject> T accessible(T member) {
    member.setAccessible(true);
    return member;
  }
}
