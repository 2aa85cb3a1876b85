package io.vertxraft.coordination.sim;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertxraft.coordination.impl.codec.Op;
import java.util.HashMap;
import java.util.Map;

/**
 * A session may end only if its client has left, or has been dead, paused or cut off since it sent
 * the last request that renewed the session. No fault of the voters is an excuse.
 */
final class SessionOracle {
  private final Run run;
  private final Map<Long, SimClient> owners = new HashMap<>();
  private final Map<String, Long> newest = new HashMap<>();

  SessionOracle(Run run) {
    this.run = run;
  }

  void observe(Replay.Step step) {
    long session = step.command().sessionId();
    if (step.op() instanceof Op.Hello hello && step.reply().isOk()) {
      owners.put(session, run.clients.get(hello.nodeId()));
      newest.put(hello.nodeId(), session);
    } else if (step.command().isSessionEnd() && owners.containsKey(session)) {
      SimClient owner = owners.remove(session);
      run.reachedIf(owner.isLive(), Mark.SESSION_EXPIRED);
      ended(owner, session);
    }
  }

  /** Checks a session that the group has ended, or that its client has given up. */
  void ended(SimClient client, long session) {
    long renewedNanos = client.link.renewedNanos(session);
    run.check(
        !client.isLive() || client.impairedUntilNanos() >= renewedNanos,
        client.link.hasLostAllSeeds() ? Rule.REPLACEMENT : Rule.SESSION,
        "session %d of %s has ended, although the client has been running and connected since it"
            + " renewed the session %d ms ago",
        session,
        client.id,
        NANOSECONDS.toMillis(run.now() - renewedNanos));
  }

  /** Returns whether the session that the group knows for a client is the one that it uses. */
  boolean isCurrent(SimClient client) {
    return newest.get(client.id) == client.client.sessionId();
  }
}
