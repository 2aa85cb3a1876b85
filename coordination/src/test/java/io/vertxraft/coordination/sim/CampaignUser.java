package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import io.vertxraft.coordination.impl.client.Campaign;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.codec.LockKind;
import java.util.List;

/** A candidate that sometimes fails to start, takes time to stop, and sometimes resigns. */
final class CampaignUser implements Campaign.Candidate {
  static final String NAME = "main";
  static final List<LockKind> KINDS = List.of(LockKind.ELECTION, LockKind.SINGLETON);

  private static final long STEP_MS = 50;
  private static final long LINGER_STEPS_MAX = 3 * Run.STOP_TIMEOUT_MS / STEP_MS;

  private final SimClient self;
  private final LockKind kind;
  private final String resource;
  private Campaign campaign;
  private Grant term;

  private CampaignUser(SimClient self, LockKind kind) {
    this.self = self;
    this.kind = kind;
    this.resource = LockOracle.resource(kind, NAME);
  }

  static void startAll(SimClient self) {
    for (LockKind kind : KINDS) {
      CampaignUser user = new CampaignUser(self, kind);
      user.compete();
      self.repeat(8_000, () -> user.resign());
    }
  }

  private Future<Void> resign() {
    return self.stopsInOrder
        ? Future.succeededFuture()
        : campaign.close().onSuccess(closed -> compete());
  }

  private void compete() {
    if (self.isLive()) {
      campaign = self.client.campaign(kind, NAME, this);
    }
  }

  @Override
  public Future<Void> start(Grant grant) {
    if (self.run.loaded && self.random.chance(0.05)) {
      return Future.failedFuture("injected failure");
    }
    term = grant;
    self.oracles.locks.started(self, resource, grant);
    return self.delay(self.random.exponential(30));
  }

  @Override
  public Future<Void> stop() {
    return linger(self.stopsInOrder ? self.random.below(LINGER_STEPS_MAX) : 0)
        .compose(over -> self.delay(self.random.below(Run.STOP_TIMEOUT_MS - 5 - STEP_MS)))
        .onSuccess(over -> self.oracles.locks.stopped(self, resource));
  }

  /** Outlasts the stop timeout, which a stop in order allows while the node is connected. */
  private Future<Void> linger(long steps) {
    return steps == 0 || term.hasEnded() || !self.client.hasTimeToStop()
        ? Future.succeededFuture()
        : self.delay(STEP_MS).compose(over -> linger(steps - 1));
  }
}
