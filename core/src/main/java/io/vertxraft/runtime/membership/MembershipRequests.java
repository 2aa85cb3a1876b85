package io.vertxraft.runtime.membership;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Membership;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.consensus.MembershipRequest.Verdict;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Outcome;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.peers.PeerCalls;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Serves membership changes on any member: forwards each request until a leader has answered, and
 * completes it with the committed outcome. A change that has begun continues without its caller.
 * Confined to the node's context.
 */
public final class MembershipRequests {
  static final String ASK = "ask";
  static final String CHANGE = "change";
  static final String MOVE = "move";
  static final String CANCEL = "cancel";
  static final String DESCRIBE = "describe";

  /** A pending call to change the membership. */
  private static final class Waiting {
    private final MembershipChange change;
    private final Promise<MembershipReport> promise = Promise.promise();

    /** Extended while a leader is known to be working on the change. */
    private long deadline;

    private MembershipReport report;
    private boolean asking;
    private boolean retried;

    /** Whether a retry is scheduled, in which case no request is sent before it. */
    private boolean pausing;

    /** Whether a request got no verdict, so that it may have begun the change. */
    private boolean mayHaveBegun;

    private Waiting(MembershipChange change, long deadline) {
      this.change = change;
      this.deadline = deadline;
    }

    /**
     * Binds the retries to a version that was committed before the unanswered request. A leader
     * remembers only the last change that ended, so it could otherwise begin this one again and
     * undo a later one.
     */
    private void unanswered(long versionBefore) {
      mayHaveBegun = !change.isDryRun();
      if (mayHaveBegun && change.getExpectedVersion() < 0) {
        change.setExpectedVersion(versionBefore);
      }
    }
  }

  private final MemberContext parts;
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final PeerCalls peerCalls;
  private final MembershipAnswers answers;
  private final ChangeOutcomes outcomes;
  private final List<Waiting> waiting = new ArrayList<>();
  private final List<Promise<Void>> cancelling = new ArrayList<>();
  private boolean stopped;

  /** The last published description of what the pending change waits for. */
  private String told;

  /**
   * Creates the handler for one run of the member.
   *
   * @param candidates supplies the non-members that have recently sent messages
   * @param reachesOthers whether the transport can reach members that are added later
   */
  public MembershipRequests(
      MemberContext parts, Supplier<List<String>> candidates, BooleanSupplier reachesOthers) {
    this.parts = parts;
    this.scheduler = parts.scheduler();
    this.core = parts.core();
    this.peerCalls = parts.peers();
    this.answers = new MembershipAnswers(parts, candidates, reachesOthers);
    this.outcomes = new ChangeOutcomes(parts);
  }

  /** Fails the pending calls with an unknown outcome, because the member has stopped. */
  public void stop() {
    stopped = true;
    for (Waiting each : List.copyOf(waiting)) {
      end(each, unknown("the node was closed; the change continues if it had begun"));
    }
    for (Promise<Void> each : List.copyOf(cancelling)) {
      each.tryFail(unknown("the node was closed before the cancellation was confirmed"));
    }
  }

  // --- changes ----------------------------------------------------------------------------------

  /** Requests a membership change; the future completes when the change has ended. */
  public Future<MembershipReport> change(MembershipChange change) {
    if (change.getRequestId() == 0) {
      change.setRequestId(1 + scheduler.random(Long.MAX_VALUE - 1));
    }
    Waiting call = new Waiting(new MembershipChange(change), deadline());
    waiting.add(call);
    if (CurrentMembers.isRemoved(parts.options(), core)) {
      look(call);
      end(call, Rejections.notLeader(parts));
    } else {
      askForChange(call);
      watch(call);
    }
    return call.promise.future();
  }

  private long deadline() {
    return scheduler.nanoTime() + nanos(parts.options().getApplyTimeoutMs());
  }

  private static long nanos(long ms) {
    return TimeUnit.MILLISECONDS.toNanos(ms);
  }

  /** Polls a change until it ends, or until no leader has worked on it for the apply timeout. */
  private void watch(Waiting call) {
    if (call.promise.future().isComplete()) {
      return;
    }
    long pauseNanos = nanos(parts.options().getElectionTimeoutMs());
    scheduler.schedule(
        pauseNanos,
        () -> {
          if (call.promise.future().isComplete()) {
            return;
          }
          if (core.leaderId() != null && outcomes.newest().requestId() == id(call)) {
            call.deadline = deadline() + pauseNanos;
          } else if (call.report != null && scheduler.nanoTime() - call.deadline >= pauseNanos) {
            end(
                call,
                unknown("no leader has reported on the change; retry it to learn its outcome"));
            return;
          }
          outcomes.refresh(() -> look(call));
          watch(call);
        });
  }

  private void askForChange(Waiting call) {
    if (call.asking || call.pausing || call.promise.future().isComplete()) {
      return;
    }
    call.asking = true;
    String kind = call.change.getMoved().isEmpty() ? CHANGE : MOVE;
    JsonObject question = new JsonObject().put(ASK, kind).put(CHANGE, call.change.toJson());
    long versionBefore = outcomes.newest().version();
    ask(question)
        .onComplete(
            done -> {
              call.asking = false;
              if (done.failed()) {
                call.unanswered(versionBefore);
                later(call, done.cause().getMessage());
              } else if (done.result() == null) {
                later(call, "no leader is known");
              } else {
                answered(call, done.result());
              }
            });
  }

  private void answered(Waiting call, JsonObject answer) {
    switch (Verdict.valueOf(answer.getString("verdict"))) {
      case BEGUN -> {
        call.report = new MembershipReport(answer.getJsonObject("report"));
        if (call.change.isDryRun()) {
          end(call, null);
        } else {
          look(call);
        }
      }
      case DONE -> {
        if (call.report == null) {
          call.report = new MembershipReport(answer.getJsonObject("report"));
        }
        end(call, null);
      }
      case ENDED -> end(call, withdrawn(answer.getString("why")));
      case NOT_YET -> later(call, "the leader is not ready for it");
      case BUSY -> refused(call, Rejected.Reason.MEMBERSHIP_BUSY, answer);
      case REFUSED -> refused(call, Rejected.Reason.MEMBERSHIP_REFUSED, answer);
    }
  }

  /** The refusal of a retry is a rejection only if no change has begun since the lost request. */
  private void refused(Waiting call, Rejected.Reason reason, JsonObject answer) {
    long expected = call.change.getExpectedVersion();
    end(
        call,
        call.mayHaveBegun && answer.getLong("version", expected) != expected
            ? unknown(
                "a request got no reply, and the membership has changed since; check the current"
                    + " members")
            : rejected(reason, answer.getString("why")));
  }

  /** Schedules a retry, unless the deadline has passed. */
  private void later(Waiting call, String why) {
    boolean begun =
        core.leaderId() != null
            && core.log().memberships().inForce().change().requestId() == id(call);
    if (!begun && scheduler.nanoTime() - call.deadline >= 0) {
      end(call, unknown(format("no leader has accepted the change: %s; retry", why)));
      return;
    }
    call.pausing = true;
    call.retried = true;
    scheduler.schedule(
        TimeUnit.MILLISECONDS.toNanos(parts.options().getHeartbeatIntervalMs()),
        () -> {
          call.pausing = false;
          if (!stopped) {
            look(call);
            askForChange(call);
          }
        });
  }

  private static long id(Waiting call) {
    return call.change.getRequestId();
  }

  /** Completes the calls whose changes have ended; called at the end of each turn. */
  public void turnEnded() {
    if (!waiting.isEmpty()) {
      List.copyOf(waiting).forEach(this::look);
    }
    String waits = core.leadership().membersWaitFor();
    if (!Objects.equals(waits, told)) {
      told = waits;
      if (waits != null) {
        parts
            .events()
            .publish(
                RaftEventType.MEMBERSHIP_WAITS,
                null,
                "the membership change is waiting for " + waits);
      }
    }
  }

  private void look(Waiting call) {
    MembershipEntry committed = core.log().memberships().at(core.commitIndex());
    MembershipEntry.Ended ended = outcomes.ended();
    MembershipEntry.Member self = committed.member(core.nodeId());
    if (ended.requestId() == id(call) && ended.outcome() != Outcome.DONE) {
      end(call, withdrawn(ended.cause()));
    } else if (ended.requestId() == id(call)) {
      // Before the first reply, only the leader knows whether the id belongs to this request.
      if (call.report != null || call.retried || CurrentMembers.isRemoved(parts.options(), core)) {
        end(call, null);
      }
    } else if (committed.change().requestId() == id(call)
        && self != null
        && committed.hasLeft(self)) {
      // A removed member receives no entries beyond its own removal.
      end(call, null);
    } else if (call.report != null
        && call.report.getVersion() > 0
        && outcomes.newest().version() > call.report.getVersion()) {
      end(call, unknown("the membership has changed again since; check the current members"));
    } else if (call.report != null && isForgotten(call)) {
      // The entry was lost with its leader, so the new leader does not know the change.
      if (scheduler.nanoTime() - call.deadline < 0) {
        askForChange(call);
      } else {
        end(call, unknown("the change was lost in a leader change; check the members and retry"));
      }
    }
  }

  /** Returns whether the entry that began the change has been overwritten. */
  private boolean isForgotten(Waiting call) {
    MembershipEntry newest = core.log().memberships().inForce();
    return newest.change().requestId() != id(call)
        && outcomes.newest().requestId() != id(call)
        && newest.ended().requestId() != id(call)
        && core.commitIndex() >= call.report.getVersion();
  }

  private void end(Waiting call, Throwable failure) {
    waiting.remove(call);
    if (failure == null) {
      call.promise.tryComplete(
          call.report == null ? new MembershipReport().setChanged(true) : call.report);
    } else {
      call.promise.tryFail(failure);
    }
  }

  private Rejected rejected(Rejected.Reason reason, String why) {
    return new Rejected(reason, why, core.leaderId());
  }

  private Rejected withdrawn(String cause) {
    return rejected(Rejected.Reason.MEMBERSHIP_ENDED, cause + "; the membership is unchanged");
  }

  private Unknown unknown(String why) {
    return new Unknown(Unknown.Reason.DEADLINE, why, core.leaderId());
  }

  /** Cancels the pending change; completes when the cancellation is committed. */
  public Future<Void> cancel() {
    if (CurrentMembers.isRemoved(parts.options(), core)) {
      return Future.failedFuture(Rejections.notLeader(parts));
    }
    return ask(new JsonObject().put(ASK, CANCEL)).compose(this::cancelAnswered);
  }

  private Future<Void> cancelAnswered(JsonObject answer) {
    if (answer == null) {
      return Future.failedFuture(Rejections.notLeader(core.nodeId(), null));
    }
    return switch (Verdict.valueOf(answer.getString("verdict"))) {
      case DONE -> Future.succeededFuture();
      case BEGUN -> {
        Promise<Void> promise = Promise.promise();
        cancelling.add(promise);
        awaitCancellation(promise, answer.getLong("version"), deadline());
        yield promise.future().andThen(done -> cancelling.remove(promise));
      }
      case NOT_YET ->
          Future.failedFuture(
              rejected(
                  Rejected.Reason.MEMBERSHIP_BUSY,
                  "the change has just advanced to another phase; retry"));
      case ENDED, BUSY, REFUSED ->
          Future.failedFuture(
              rejected(Rejected.Reason.MEMBERSHIP_REFUSED, answer.getString("why")));
    };
  }

  /** Awaits the commit: the cancelling entry may be lost with its leader, resuming the change. */
  private void awaitCancellation(Promise<Void> promise, long version, long deadline) {
    MembershipEntry.Ended ended = outcomes.ended();
    if (ended.version() == version && ended.outcome() != Outcome.DONE) {
      promise.tryComplete();
    } else if (ended.version() == version) {
      promise.tryFail(
          rejected(
              Rejected.Reason.MEMBERSHIP_REFUSED,
              "the change completed before it could be cancelled: request the opposite change"));
    } else if (stopped || ended.version() > version || scheduler.nanoTime() - deadline >= 0) {
      promise.tryFail(unknown("the cancellation was not confirmed; check the members"));
    } else {
      outcomes.refresh(() -> {});
      scheduler.schedule(
          nanos(parts.options().getHeartbeatIntervalMs()),
          () -> awaitCancellation(promise, version, deadline));
    }
  }

  /** Returns the leader's view of the membership, or the local view if no leader answers. */
  public Future<Membership> describe() {
    return ask(new JsonObject().put(ASK, DESCRIBE))
        .map(answer -> answer == null ? answers.describe() : new Membership(answer))
        .otherwise(cause -> answers.describe());
  }

  // --- forwarding -------------------------------------------------------------------------------

  /** Sends a request to the leader; yields null if no leader is known. */
  private Future<JsonObject> ask(JsonObject question) {
    if (core.isLeader()) {
      return Future.succeededFuture(question)
          .map(asked -> answers.answer(asked))
          .map(answer -> answer == null ? null : answer.toJsonObject());
    }
    String leader = core.leaderId();
    if (leader == null) {
      return Future.succeededFuture(null);
    }
    Promise<JsonObject> answered = Promise.promise();
    peerCalls.forward(
        leader,
        core.term(),
        EntryType.CONFIGURATION,
        question.toBuffer().getBytes(),
        (reply, lost) -> {
          if (lost != null) {
            answered.tryFail(lost);
          } else if (reply.outcome() == ForwardReply.Outcome.APPLIED) {
            answered.tryComplete(new JsonObject(new String(reply.reply(), UTF_8)));
          } else {
            answered.tryFail(unknown(leader + ": " + reply.message()));
          }
        });
    RaftScheduler.Timer timer =
        scheduler.schedule(
            TimeUnit.MILLISECONDS.toNanos(2 * parts.options().getElectionTimeoutMs()),
            () -> answered.tryFail(unknown(leader + " does not answer")));
    return answered.future().onComplete(done -> timer.cancel());
  }

  /** Serves a request that another member has forwarded. */
  public Future<Buffer> passedOn(byte[] question) {
    try {
      Buffer answer = answers.answer(new JsonObject(Buffer.buffer(question)));
      return answer == null
          ? Future.failedFuture(Rejections.notLeader(core.nodeId(), core.leaderId()))
          : Future.succeededFuture(answer);
    } catch (DecodeException | IllegalArgumentException e) {
      return Future.failedFuture(rejected(Rejected.Reason.MEMBERSHIP_REFUSED, e.getMessage()));
    }
  }
}
