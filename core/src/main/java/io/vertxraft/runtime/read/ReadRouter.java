package io.vertxraft.runtime.read;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandFate;
import io.vertxraft.Consistency.Level;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.Choice;
import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.LeaseState;
import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.ReadIndexReply;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.Read;
import io.vertxraft.runtime.context.ConsensusHost;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.peers.PeerCalls;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Determines the index that each read has to wait for. A leader obtains a ReadIndex from the core,
 * and a follower requests one from the leader. Local reads, and bounded reads for which a recent
 * enough index is known, need neither. Confined to the node's context.
 */
public final class ReadRouter {
  private final RaftScheduler scheduler;
  private final MemberContext parts;
  private final RaftOptions options;
  private final RaftCore core;
  private final ConsensusHost host;
  private final PendingReads reads;
  private final Applier applier;
  private final Probe probe;
  private final PeerCalls peerCalls;
  private final MemberGate gate;

  /** The callbacks of pending ReadIndex requests to the core, by request id. */
  private final Map<Long, LongConsumer> asked = new LinkedHashMap<>();

  private final Batch linearizable = new Batch(false);
  private final Batch byLease = new Batch(true);
  private long nextId;

  /** The latest index known to include every write acknowledged before {@link #freshAt}. */
  private long freshIndex = -1;

  private long freshAt;

  /** The clock epoch of {@link #freshAt}, which is meaningless in any other epoch. */
  private long freshEpoch;

  /** Creates a router; the gate is null unless the state machine publishes its state. */
  ReadRouter(MemberContext parts, PendingReads reads, Applier applier, MemberGate gate) {
    this.scheduler = parts.scheduler();
    this.parts = parts;
    this.options = parts.options();
    this.host = parts.host();
    this.core = parts.core();
    this.gate = gate;
    this.reads = reads;
    this.applier = applier;
    this.peerCalls = parts.peers();
    this.probe = parts.probe();
    applier.queries().answers(this::answered, reads::flush);
  }

  /** Batches a follower's reads so that one ReadIndex request is in flight at a time. */
  private final class Batch {
    private final boolean lease;
    private List<Read> waiting = new ArrayList<>();
    private boolean underWay;

    Batch(boolean lease) {
      this.lease = lease;
    }

    void add(Read read) {
      waiting.add(read);
    }

    void send() {
      if (underWay || waiting.isEmpty()) {
        return;
      }
      List<Read> batch = waiting;
      waiting = new ArrayList<>();
      String leader = core.witnesses().servingLeader();
      if (leader == null || core.isLeader()) {
        // The leader has changed while these reads waited for the previous request.
        batch.removeIf(Read::isDone);
        route(batch);
        reads.flush();
        return;
      }
      underWay = true;
      long epoch = host.lookAtClock();
      long sentAt = scheduler.nanoTime();
      peerCalls
          .readIndex(leader, lease, options.getElectionTimeoutMs())
          .onComplete(done -> arrived(batch, epoch, sentAt, done.result()));
    }

    /** Handles the leader's reply. Without one a message may have been lost, so the reads retry. */
    private void arrived(List<Read> batch, long epoch, long sentAt, ReadIndexReply reply) {
      underWay = false;
      if (reply == null) {
        batch.removeIf(Read::isDone);
        route(batch);
      } else if (reply.granted()) {
        fresh(reply.index(), epoch, sentAt);
        batch.forEach(read -> applier.query(reply.index(), read));
      } else {
        batch.forEach(ReadRouter.this::rejectForLeader);
      }
      reads.flush();
      send();
    }
  }

  /** Determines the index that each read has to wait for. */
  public void route(List<Read> batch) {
    if (CurrentMembers.isRemoved(options, core) || core.witnesses().isLocal()) {
      // Local reads too: there is no state, or it will never be updated again.
      batch.forEach(this::rejectForLeader);
      return;
    }
    if (gate != null) {
      // An idle member may have had no turn since its replay ended.
      gate.publish(core.leadership().lease(scheduler.nanoTime()));
    }
    List<Read> toConfirm = new ArrayList<>();
    List<Read> toLease = new ArrayList<>();
    for (Read read : batch) {
      route(read, toConfirm, toLease);
    }
    askCore(toConfirm, false);
    askCore(toLease, true);
    linearizable.send();
    byLease.send();
  }

  private void route(Read read, List<Read> toConfirm, List<Read> toLease) {
    if (isBarred(read)) {
      reads.fail(read, Rejections.isolated(core));
    } else if (!applier.isRecovered()) {
      probe.reached(Mark.READ_REFUSED_RECOVERING);
      reads.fail(
          read,
          Rejections.recovering(
              parts,
              applier.isLoading()
                  ? "is loading a snapshot"
                  : "is still replaying its log after a restart"));
    } else if (read.consistency.getLevel() == Level.LOCAL) {
      applier.query(0, read);
    } else if (read.consistency.getLevel() == Level.BOUNDED && isFreshEnough(read)) {
      probe.reached(Mark.BOUNDED_READ);
      applier.query(core.isLeader() ? core.commitIndex() : freshIndex, read);
    } else if (core.isLeader()) {
      boolean lease = read.consistency.getLevel() == Level.LEASE;
      (lease ? toLease : toConfirm).add(read);
    } else if (core.witnesses().servingLeader() == null) {
      rejectForLeader(read);
    } else {
      probe.reached(Mark.READ_FORWARDED);
      (read.consistency.getLevel() == Level.LEASE ? byLease : linearizable).add(read);
    }
  }

  /** The fate of a command is read from the log, which divergence does not affect. */
  private boolean isBarred(Read read) {
    return core.eligibility().isIsolated() && read.place == null;
  }

  private boolean isFreshEnough(Read read) {
    long epoch = host.lookAtClock();
    long now = scheduler.nanoTime();
    long ageMax = TimeUnit.MILLISECONDS.toNanos(read.consistency.getMaxAgeMs());
    if (core.isLeader()) {
      long age = core.leadership().quorumContactAge(now);
      if (gate != null && age >= 0) {
        gate.fresh(core.commitIndex(), epoch, now - age);
      }
      return age >= 0 && age <= ageMax;
    }
    return freshIndex >= 0 && freshEpoch == epoch && now - freshAt <= ageMax;
  }

  private void fresh(long index, long epoch, long at) {
    if (gate != null) {
      gate.fresh(index, epoch, at);
    }
    if (freshIndex < 0 || at - freshAt > 0) {
      freshIndex = index;
      freshEpoch = epoch;
      freshAt = at;
    }
  }

  private void rejectForLeader(Read read) {
    reads.fail(read, Rejections.notLeader(parts));
  }

  private void askCore(List<Read> batch, boolean lease) {
    if (batch.isEmpty()) {
      return;
    }
    long epoch = host.lookAtClock();
    long now = scheduler.nanoTime();
    long term = core.term();
    // If the lease is valid now, the core answers immediately, based on the lease.
    boolean relies = lease && core.leadership().lease(now).kind() == LeaseState.Kind.VALID;
    ask(
        lease,
        index -> {
          if (index < 0) {
            batch.forEach(this::rejectForLeader);
            reads.flush();
            return;
          }
          fresh(index, epoch, now);
          for (Read read : batch) {
            read.leaseTerm = relies ? term : 0;
            applier.query(index, read);
          }
        });
  }

  /**
   * Requests a ReadIndex from the core, for local reads or on behalf of a follower.
   *
   * @param answer receives the index, or -1 if this member is not the leader
   */
  public void ask(boolean lease, LongConsumer answer) {
    if (lease) {
      host.lookAtClock();
    }
    long id = ++nextId;
    asked.put(id, answer);
    host.step(raft -> raft.leadership().read(id, lease, scheduler.nanoTime()));
  }

  /** Handles the core's answer to a ReadIndex request. */
  public void answered(Effects.Read answer) {
    LongConsumer waiting = asked.remove(answer.id());
    if (waiting != null) {
      waiting.accept(answer.index());
    }
  }

  /** Handles the state machine's result of a query. */
  private void answered(Read read, Future<Buffer> result) {
    if (isBarred(read)) {
      reads.fail(read, Rejections.isolated(core));
    } else if (result.failed()) {
      reads.fail(read, result.cause());
    } else if (read.place != null) {
      resolve(read);
    } else if (read.leaseTerm == 0 || leaseStillHolds(read)) {
      reads.succeed(read, result.result());
    } else {
      // The lease expired during the query, perhaps in a process pause: fall back to ReadIndex.
      probe.reached(Mark.LEASE_ENDED_DURING_READ);
      read.leaseTerm = 0;
      List<Read> again = new ArrayList<>();
      if (core.isLeader()) {
        again.add(read);
        askCore(again, false);
      } else {
        rejectForLeader(read);
      }
    }
  }

  /** Resolves a command's fate, once a ReadIndex obtained after its append has been applied. */
  private void resolve(Read read) {
    CommandFate fate = fateOf(read.place);
    if (fate == null) {
      // Its leader is still in office and may yet commit it, so check again later.
      scheduler.schedule(
          TimeUnit.MILLISECONDS.toNanos(options.getHeartbeatIntervalMs()),
          () -> {
            if (!read.isDone()) {
              route(List.of(read));
              reads.flush();
            }
          });
    } else {
      reads.succeed(read, Buffer.buffer(fate.name()));
    }
  }

  /** Returns a command's fate, or null while it is undecided. */
  private CommandFate fateOf(Read.Place place) {
    LogView log = core.log();
    long committed = core.commitIndex();
    if (place.index() > committed) {
      // If an earlier entry of a later term is committed, that index belongs to another leader.
      return log.termAt(committed) > place.term() ? CommandFate.LOST : null;
    }
    if (!log.contains(place.index())) {
      return CommandFate.COMPACTED;
    }
    return log.termAt(place.index()) == place.term() ? CommandFate.COMMITTED : CommandFate.LOST;
  }

  private boolean leaseStillHolds(Read read) {
    LeaseState lease = core.leadership().lease(scheduler.nanoTime());
    return lease.kind() == LeaseState.Kind.VALID
        && lease.term() == read.leaseTerm
        && !probe.chooses(Choice.DISTRUST_LEASE);
  }
}
