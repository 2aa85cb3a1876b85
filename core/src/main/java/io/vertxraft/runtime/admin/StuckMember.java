package io.vertxraft.runtime.admin;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.runtime.apply.EntrySkips;
import io.vertxraft.runtime.apply.StuckEntry;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.peers.PeerCalls;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The behaviour of a member whose state machine has failed. It keeps replicating and voting, so
 * that the group can decide to skip the entry even if all members have failed at it. As leader, it
 * transfers leadership as soon as a healthy member is available. Confined to the node's context.
 */
public final class StuckMember {
  private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final MemberContext parts;
  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final PeerCalls peerCalls;
  private final TransferCalls transfers;
  private final EntrySkips skips;
  private final StuckEntry entry;
  private final LongSupplier logTimeMs;
  private final Consumer<String> news;
  private boolean stopped;
  private boolean solved;

  /**
   * Creates the state of a member that has just failed.
   *
   * @param logTimeMs the leader's log time
   * @param news receives the notice for operators that the entry is skipped, once
   */
  StuckMember(
      MemberContext parts,
      TransferCalls transfers,
      EntrySkips skips,
      StuckEntry entry,
      LongSupplier logTimeMs,
      Consumer<String> news) {
    this.parts = parts;
    this.options = parts.options();
    this.scheduler = parts.scheduler();
    this.core = parts.core();
    this.peerCalls = parts.peers();
    this.transfers = transfers;
    this.skips = skips;
    this.entry = entry;
    this.logTimeMs = logTimeMs;
    this.news = news;
  }

  StuckEntry entry() {
    return entry;
  }

  public void start() {
    parts.host().step(raft -> raft.leadership().withoutState());
    // Wait, because the peers are about to apply the entry and may fail at it too.
    later(options.getHeartbeatIntervalMs() * 2, this::look);
  }

  void stop() {
    stopped = true;
  }

  private void later(long delayMs, Runnable task) {
    scheduler.schedule(
        TimeUnit.MILLISECONDS.toNanos(delayMs),
        () -> {
          if (!stopped) {
            task.run();
          }
        });
  }

  private void look() {
    if (!solved && entry.index() > 0 && skips.isDecided(entry.index(), core.commitIndex())) {
      solved = true;
      news.accept(
          format("entry %d is now skipped by all members: restart this member", entry.index()));
    }
    if (core.isLeader() && core.leadership().transferTarget() == null) {
      members(
              (member, status) ->
                  member.getPriority() > 0
                      && !status.getBoolean("isolated", false)
                      && NodeState.RUNNING.name().equals(status.getString("state")))
          .onSuccess(
              fit -> {
                if (!fit.isEmpty() && !stopped && core.isLeader()) {
                  transfers.begin(fit.get(0));
                }
              });
    }
    later(options.getElectionTimeoutMs(), this::look);
  }

  /** Returns the peers that answer a status request and match the predicate. */
  private Future<List<String>> members(BiPredicate<Member, JsonObject> test) {
    List<Future<StatusReply>> answers = new ArrayList<>();
    List<String> found = new ArrayList<>();
    for (Member member : CurrentMembers.of(options, core)) {
      String id = member.getNodeId();
      if (!id.equals(options.getNodeId()) && !member.isWitness()) {
        answers.add(
            peerCalls
                .status(id, options.getElectionTimeoutMs())
                .onSuccess(
                    reply -> {
                      if (test.test(member, new JsonObject(new String(reply.json(), UTF_8)))) {
                        found.add(id);
                      }
                    }));
      }
    }
    return answers.isEmpty()
        ? Future.succeededFuture(found)
        : Future.join(answers).transform(done -> Future.succeededFuture(found));
  }

  /** Makes the group skip the entry, provided that this leader has failed at it. */
  Future<Void> skip(long index, long term) {
    if (entry.index() == 0) {
      return refused(
          format(
              "the failure of the leader %s names no entry: %s",
              options.getNodeId(), entry.detail()));
    }
    if (entry.index() != index || entry.term() != term) {
      return refused(
          format(
              "entry %d of term %d did not stop the leader %s, whose failure is: %s",
              index, term, options.getNodeId(), entry.detail()));
    }
    if (skips.isDecided(index, core.commitIndex())) {
      return Future.succeededFuture();
    }
    if (skips.skips(index)) {
      // An earlier leader has appended the decision, and this term commits it. A duplicate would be
      // invalid on a member whose snapshot lies between the two.
      return decided(index);
    }
    return members((member, status) -> status.getLong("appliedIndex", 0L) >= index)
        .compose(
            ahead ->
                ahead.isEmpty()
                    ? decide(index, term)
                    : refused(
                        format(
                            "%s has applied entry %d, so the command is not the cause: restart %s",
                            ahead, index, options.getNodeId())));
  }

  static Future<Void> refused(String why) {
    return Future.failedFuture(
        new Rejected(Rejected.Reason.SKIP_REFUSED, "no entry was skipped: " + why, null));
  }

  private Future<Void> decide(long index, long term) {
    if (!skips.skips(index)) {
      byte[] decision = Envelope.skip(index, term);
      Envelope.stamp(decision, logTimeMs.getAsLong());
      parts.host().step(raft -> raft.leadership().beginTermWith(decision, scheduler.nanoTime()));
    }
    return decided(index);
  }

  private Future<Void> decided(long index) {
    Promise<Void> decided = Promise.promise();
    long deadline =
        scheduler.nanoTime() + TimeUnit.MILLISECONDS.toNanos(4 * options.getElectionTimeoutMs());
    await(index, deadline, decided);
    return decided.future();
  }

  private void await(long index, long deadline, Promise<Void> decided) {
    if (skips.isDecided(index, core.commitIndex())) {
      decided.complete();
    } else if (stopped || scheduler.nanoTime() - deadline >= 0) {
      decided.fail(
          new Unknown(
              Unknown.Reason.DEADLINE,
              format("no quorum has agreed yet to skip entry %d; retry", index),
              core.leaderId()));
    } else {
      scheduler.schedule(LOOK_AGAIN_NANOS, () -> await(index, deadline, decided));
    }
  }
}
