package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.client.LockRequest;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.testkit.linearizability.FencedLockModel;
import io.vertxraft.testkit.linearizability.Operation;
import java.util.List;
import java.util.stream.Stream;

/** Requests locks with all kinds of timeout, holds them, and revokes them as an operator. */
final class LockUser {
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final List<Long> TIMEOUTS_MS = List.of(0L, 5L, 50L, 300L, LockRequest.FOREVER);

  /** One holder's possession of a lock, as the holder saw it. */
  static final class Tenure {
    private final Operation<FencedLockModel.Input, Boolean> acquire;

    /** The last time at which the holder trusted the lock. */
    private long trustedNanos;

    private long releasedNanos = Operation.UNKNOWN;

    private Tenure(Operation<FencedLockModel.Input, Boolean> acquire) {
      this.acquire = acquire;
      this.trustedNanos = acquire.returnNanos();
    }

    Stream<Operation<FencedLockModel.Input, Boolean>> operations() {
      FencedLockModel.Input release = new FencedLockModel.Release(acquire.input().token());
      return Stream.of(
          acquire,
          new Operation<>(
              acquire.client(), acquire.key(), release, true, trustedNanos, releasedNanos));
    }
  }

  private final SimClient self;
  private final Run run;
  private final LockOracle oracle;

  LockUser(SimClient self) {
    this.self = self;
    this.run = self.run;
    this.oracle = self.oracles.locks;
  }

  Future<?> round() {
    String name = Run.pick(self.random, NAMES);
    String resource = LockOracle.resource(LockKind.LOCK, name);
    long timeoutMs = Run.pick(self.random, TIMEOUTS_MS);
    long calledNanos = run.now();
    oracle.requested(self, resource);
    return self.client
        .lock(LockKind.LOCK, name, timeoutMs, self.random.chance(0.3) ? 200 : 0)
        .result()
        .compose(grant -> hold(resource, grant, calledNanos), this::awaitUnlock)
        .andThen(done -> oracle.settled(self, resource));
  }

  private Future<Void> hold(String resource, Grant grant, long calledNanos) {
    oracle.delivered(self, resource, grant);
    long session = self.client.sessionId();
    FencedLockModel.Input acquire = new FencedLockModel.Acquire(grant.token());
    Tenure tenure =
        new Tenure(new Operation<>(self.number, resource, acquire, true, calledNanos, run.now()));
    self.oracles.tenures.add(tenure);
    Promise<Void> finished = Promise.promise();
    self.oracles.stops.during(self, resource, finished.future());
    // An operator's release ends the work too, unlike the end of the session.
    grant
        .lost()
        .onSuccess(
            lost -> {
              if (session == self.client.sessionId()) {
                finished.tryComplete();
              }
            });
    return self.delay(self.random.exponential(self.random.chance(0.1) ? 1_000 : 60))
        .compose(
            over -> {
              if (grant.isValid()) {
                tenure.trustedNanos = run.now();
              }
              finished.tryComplete();
              return grant.release();
            })
        .onSuccess(
            released -> {
              if (session == self.client.sessionId()) {
                tenure.releasedNanos = run.now();
              }
            });
  }

  /** Commands are ordered, so the answer to a later one implies that to the unlock. */
  private Future<Void> awaitUnlock(Throwable cause) {
    run.reachedIf(cause.getMessage().contains("has not answered"), Mark.TIMED_OUT_UNDECIDED);
    return self.client.submit(new Op.Unlock(0)).compose(done -> Future.failedFuture(cause));
  }

  Future<?> revoke() {
    LockKind kind = Run.pick(self.random, List.of(LockKind.values()));
    String name = kind == LockKind.LOCK ? Run.pick(self.random, NAMES) : CampaignUser.NAME;
    return self.client.submit(new Op.Release(Run.CLUSTER, kind, name, 0));
  }
}
