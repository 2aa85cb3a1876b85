package io.vertxraft.coordination.sim;

import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares what clients believe about locks, elections, singletons and job runs with what the group
 * has decided. A client must distrust a grant before the group takes it away, which is stronger
 * than mutual exclusion and is violated earlier.
 */
final class LockOracle {
  /** How long after a pause a client may take to notice it and to stop its candidate. */
  private static final long STOP_AFTER_PAUSE_NANOS = Run.nanos(Run.STOP_TIMEOUT_MS + 400);

  private record Trust(SimClient client, String resource, Grant grant) {}

  private record Owner(String nodeId, long token) {}

  private final Run run;
  private final Replay replay;
  private final SessionOracle sessions;
  private final Map<String, Owner> owners = new TreeMap<>();
  private final Map<String, Long> issued = new HashMap<>();
  private final Map<String, Trust> delivered = new HashMap<>();

  /** The grants that the group has taken away and that their clients have not ended yet. */
  private final List<Trust> stale = new ArrayList<>();

  private final List<Trust> candidates = new ArrayList<>();

  /** The number of a client's requests for a lock that may still own it, by client and lock. */
  private final Map<String, Integer> requests = new HashMap<>();

  LockOracle(Run run, Replay replay, SessionOracle sessions) {
    this.run = run;
    this.replay = replay;
    this.sessions = sessions;
  }

  static String resource(LockKind kind, String name) {
    return kind.word() + " " + name;
  }

  void observe(Replay.Step step) {
    if (step.op() instanceof Op.Cancel) {
      run.reachedIf(step.changed(), Mark.CANCELLED_IN_QUEUE);
      run.reachedIf(step.replied(Reply.Status.GRANTED), Mark.GRANTED_BEFORE_CANCEL);
    }
    run.reachedIf(step.replied(Reply.Status.REVOKING), Mark.LOCK_REVOKED);
    if (!step.changed()) {
      return;
    }
    Map<String, Owner> before = new TreeMap<>(owners);
    readOwners();
    before.forEach(
        (resource, owner) -> {
          Trust trust = delivered.get(resource);
          if (!owner.equals(owners.get(resource))
              && trust != null
              && trust.grant.token() == owner.token) {
            run.reachedIf(!trust.grant.hasEnded(), Mark.HOLDER_OUTLIVED_GRANT);
            stale.add(trust);
          }
        });
    owners.forEach(
        (resource, owner) -> {
          if (!owner.equals(before.get(resource))) {
            run.reachedIf(before.containsKey(resource), Mark.CONTENDED_GRANT);
            Long last = issued.put(resource, owner.token);
            run.check(
                last == null || last < owner.token,
                Rule.EXCLUSION,
                "%s has token %d after %d",
                resource,
                owner.token,
                last);
            checkWanted(resource);
          }
        });
  }

  private void readOwners() {
    owners.clear();
    for (Views.Holder holder : replay.query(new Query.Holders(Run.CLUSTER, null))) {
      run.reachedIf(holder.nodeId() == null, Mark.LOCK_DELAYED);
      if (holder.nodeId() != null) {
        owners.put(
            resource(holder.kind(), holder.name()), new Owner(holder.nodeId(), holder.token()));
      }
    }
    for (Views.Job job : replay.query(new Query.Jobs(Run.CLUSTER, null))) {
      if (job.nodeId() != null) {
        owners.put(JobOracle.resource(job.name()), new Owner(job.nodeId(), job.token()));
      }
    }
  }

  /** Runs after every event of the simulation. */
  void afterStep() {
    stale.removeIf(trust -> trust.grant.hasEnded() || trust.client.isDead());
    for (Trust trust : stale) {
      run.check(
          !trust.grant.isValid(),
          Rule.EXCLUSION,
          "%s trusts %s with token %d, which the group has taken away",
          trust.client.id,
          trust.resource,
          trust.grant.token());
    }
  }

  /** Notes that a client starts to act on a grant. */
  void delivered(SimClient client, String resource, Grant grant) {
    client.oracles.listeners.delivered(client, grant);
    Trust last = delivered.put(resource, new Trust(client, resource, grant));
    run.check(
        grant.isValid() && new Owner(client.id, grant.token()).equals(owners.get(resource)),
        Rule.EXCLUSION,
        "%s is given %s with token %d, which is invalid; the owner is %s",
        client.id,
        resource,
        grant.token(),
        owners.get(resource));
    if (last != null && last.grant != grant) {
      run.check(
          last.grant.token() < grant.token() && (last.client.isDead() || !last.grant.isValid()),
          Rule.EXCLUSION,
          "%s is given %s with token %d beside %s with token %d",
          client.id,
          resource,
          grant.token(),
          last.client.id,
          last.grant.token());
    }
  }

  /** Notes that a candidate starts. Only a pause may keep its predecessor from having stopped. */
  void started(SimClient client, String resource, Grant grant) {
    Trust last = delivered.get(resource);
    run.reachedIf(last != null && last.grant == grant, Mark.CANDIDATE_RESTARTED);
    run.reachedIf(last != null && last.client != client, Mark.CANDIDATE_MOVED);
    delivered(client, resource, grant);
    for (Trust other : candidates) {
      run.check(
          !other.resource.equals(resource)
              || other.client.isDead()
              || run.now() < other.client.pausedUntilNanos() + STOP_AFTER_PAUSE_NANOS,
          Rule.EXCLUSION,
          "%s starts %s while %s runs it",
          client.id,
          resource,
          other.client.id);
    }
    candidates.add(new Trust(client, resource, grant));
  }

  void stopped(SimClient client, String resource) {
    candidates.removeIf(trust -> trust.client == client && trust.resource.equals(resource));
  }

  boolean hasCandidate(String resource) {
    return candidates.stream()
        .anyMatch(trust -> trust.resource.equals(resource) && trust.client.isLive());
  }

  void requested(SimClient client, String resource) {
    requests.merge(client.id + " " + resource, 1, Integer::sum);
  }

  /** Notes that the group has answered everything that a failed or released request has sent. */
  void settled(SimClient client, String resource) {
    requests.merge(client.id + " " + resource, -1, Integer::sum);
    checkWanted(resource);
  }

  private void checkWanted(String resource) {
    Owner owner = owners.get(resource);
    if (owner != null && requests.getOrDefault(owner.nodeId + " " + resource, 1) == 0) {
      SimClient client = run.clients.get(owner.nodeId);
      run.check(
          !client.isLive() || !sessions.isCurrent(client),
          Rule.TIMEOUT,
          "%s owns %s with token %d, although all its requests have failed or were released",
          client.id,
          resource,
          owner.token);
    }
  }
}
