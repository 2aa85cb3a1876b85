package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.Consistency;
import io.vertxraft.LeaderTask;
import io.vertxraft.RaftNode;

class Billing extends VerticleBase {
  private final RaftNode node;
  private final ApplyOptions whileLeading;

  Billing(RaftNode node, long term) {
    this.node = node;
    this.whileLeading = new ApplyOptions().setExpectedTerm(term);
  }

  static LeaderTask schedule(RaftNode node) {
    return node.whileLeader(term -> new Billing(node, term));
  }

  @Override
  public Future<?> start() {
    vertx.setPeriodic(0, 60_000, timer -> bill()); // cancelled when the leadership ends
    return Future.succeededFuture();
  }

  /** Writes the bills only in the term in which it read the orders. */
  Future<Buffer> bill() {
    return node.read(Consistency.LINEARIZABLE, Buffer.buffer("open orders"))
        .compose(open -> node.apply(Buffer.buffer("bill " + open), whileLeading));
  }
}
