package io.vertxraft.runtime.node;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.recovery.MemberMetadata;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.function.Supplier;

/**
 * The operations on a node that only its host needs. They may be called on any thread, and their
 * futures complete on the node's context.
 */
public final class ReplicaControl {
  /** The metadata key that marks a replica as created after its group. */
  public static final String EXISTING_GROUP = MemberMetadata.EXISTING_GROUP;

  /**
   * A replica's position in its group.
   *
   * @param identity the group's identity, or 0 if it is unknown
   * @param leaderTerm the term that it leads with a committed entry of its own, or 0
   * @param lastTerm the term of its last entry
   * @param committedIndex the index of {@code committed}
   * @param committed the newest configuration that it knows to be committed
   * @param newestIndex the index of {@code newest}
   * @param newest the configuration in force
   * @param history its log
   */
  public record Standing(
      long identity,
      long leaderTerm,
      long lastTerm,
      long committedIndex,
      MembershipEntry committed,
      long newestIndex,
      MembershipEntry newest,
      LogHistory history) {
    /** The standing of a replica whose storage has not been opened. */
    public static final Standing NONE =
        new Standing(
            0, 0, 0, 0, MembershipEntry.UNKNOWN, 0, MembershipEntry.UNKNOWN, LogHistory.UNKNOWN);
  }

  private final RaftScheduler scheduler;
  private final NodeLifecycle life;

  /** The term and index of the terminal entry that this node has appended, or 0. */
  private long terminalTerm;

  private long terminalIndex;

  ReplicaControl(RaftScheduler scheduler, NodeLifecycle life) {
    this.scheduler = scheduler;
    this.life = life;
  }

  /**
   * Starts the node, without waiting for its peers.
   *
   * @param isNew whether the replica has never run, so that it needs no startup handshake
   * @return completes when the storage is open and the member runs
   */
  public Future<Void> open(boolean isNew) {
    return onNode(() -> life.open(isNew));
  }

  /** Returns the replica's standing, also after it has failed or was closed. Wakes nothing. */
  public Future<Standing> standing() {
    return onNode(
        () -> Future.succeededFuture(life.member() == null ? Standing.NONE : standingOfMember()));
  }

  private Standing standingOfMember() {
    RaftCore core = life.member().core();
    MembershipLog log = core.log().memberships();
    boolean leads = life.takesPart() && core.isLeader() && core.hasCommitted();
    return new Standing(
        life.member().groupIdentity(),
        leads ? core.term() : 0,
        core.log().lastTerm(),
        log.committedIndex(core.commitIndex()),
        log.at(core.commitIndex()),
        log.index(),
        log.inForce(),
        core.histories().own());
  }

  /** Campaigns at once, unless the replica knows a leader. */
  public void campaign() {
    scheduler.execute(
        () -> {
          if (life.takesPart()) {
            life.member()
                .parts()
                .host()
                .step(raft -> raft.leadership().campaign(scheduler.nanoTime()));
          }
        });
  }

  /**
   * Appends the entry that destroys the group if this replica leads, once per term. It bypasses the
   * state machine, so that a group whose state machines have failed can be destroyed.
   *
   * @return whether that entry is committed
   */
  public Future<Boolean> terminate() {
    return onNode(
        () ->
            Future.succeededFuture(
                life.destroyed().isComplete()
                    || (life.takesPart() && terminate(life.member().core()))));
  }

  private boolean terminate(RaftCore core) {
    if (core.isLeader() && terminalTerm != core.term() && !core.leadership().holdsProposals()) {
      life.member()
          .parts()
          .host()
          .step(
              raft -> {
                terminalIndex = raft.propose(List.of(Envelope.destroy()));
                terminalTerm = raft.term();
              });
    }
    return core.isLeader() && terminalTerm == core.term() && core.commitIndex() >= terminalIndex;
  }

  /** Returns a future that completes when the replica has reached the entry that ends its group. */
  public Future<Void> destroyed() {
    return life.destroyed();
  }

  /** Fails the replica, and leaves its data unchanged. */
  public void fail(Throwable cause) {
    scheduler.execute(
        () -> {
          if (life.takesPart()) {
            life.member().parts().failed().accept(cause);
          }
        });
  }

  /** Rejects all further calls, because the group has been destroyed. */
  public void markDestroyed() {
    scheduler.execute(life::markDestroyed);
  }

  private <T> Future<T> onNode(Supplier<Future<T>> call) {
    Promise<T> result = Promise.promise();
    scheduler.execute(() -> GuardedCalls.guarded(call).onComplete(result));
    return result.future();
  }
}
