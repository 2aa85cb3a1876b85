package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.rows.FileHold;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.ReadBudget;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.rows.InvalidData;
import io.vertxraft.impl.rows.RetainedRows;
import io.vertxraft.impl.state.Thrown;
import java.util.Collection;
import java.util.List;

/**
 * One query, at the revision that the replica has when this is created. The failure of its handler
 * is part of the reply. A query that the model cannot decode throws {@link Rejected} instead, which
 * core delivers to callers of any release as it does for a write.
 *
 * @param <S> the type of the state
 */
final class QueryCall<S> {
  private final Replica<S> replica;
  private final Buffer query;
  private final boolean isLatest;
  private final long revision;
  private final long index;

  /** The timers at that revision, for an operator; none unless the state has rows. */
  private final Collection<Timers.Timer> timers;

  /**
   * Creates a call on the state machine's context.
   *
   * @param isLatest false if the replica's model runs only until the group switches
   * @param index the log index of the replica's last command or snapshot
   */
  QueryCall(Replica<S> replica, Buffer query, boolean isLatest, long index) {
    this.index = index;
    this.replica = replica;
    this.query = query;
    this.isLatest = isLatest;
    this.revision = replica.revisions().revision();
    this.timers = replica.managed() == null ? List.of() : replica.timers().capture();
  }

  /** Answers from the live state. */
  Reply answer() {
    return answer(replica.state(), ReadBudget.UNLIMITED);
  }

  /**
   * Answers from the current rows of a row state. A query that exhausts its budget or needs a file
   * starts again on a worker thread, so a short one pays for no thread switch.
   */
  Future<Buffer> answerFromRows(Worker worker) {
    ReadBudget budget = ReadBudget.ofShortQuery();
    Buffer bytes = budget.fromCache(() -> answerIfShort(replica.managed(), budget));
    return bytes == null ? answerOn(worker, budget.hasMissed()) : Future.succeededFuture(bytes);
  }

  /** Returns null if the query exhausts the budget. */
  private Buffer answerIfShort(ManagedState<S> rows, ReadBudget budget) {
    try {
      Reply reply = answer(rows.fork(budget).state(), budget);
      Buffer bytes = budget.isExhausted() || reply.isLarge() ? null : reply.encode();
      return budget.isExhausted() ? null : bytes;
    } catch (ReadBudget.Exhausted repeated) {
      // The handler has no effects.
      return null;
    }
  }

  /** A query that has only missed the cache does not wait behind the long ones. */
  private Future<Buffer> answerOn(Worker worker, boolean mayBeShort) {
    ReadBudget budget = ReadBudget.ofLongQuery();
    ManagedState<S> rows = replica.managed().fork(budget);
    RetainedRows<ManagedState<?>>.Hold hold = replica.managed().readers().holdForQuery(rows);
    FileHold files = rows.holdFiles();
    Future<Buffer> ifShort =
        mayBeShort
            ? worker.runColdQuery(() -> answerIfShort(rows, budget.ofShortAttempt()))
            : Future.succeededFuture();
    return ifShort
        .compose(
            bytes ->
                bytes == null
                    ? worker.runQuery(() -> answerUnlessRevoked(rows.state(), budget))
                    : Future.succeededFuture(bytes))
        .andThen(
            ended -> {
              hold.release();
              files.release();
            });
  }

  private Buffer answerUnlessRevoked(S state, ReadBudget budget) {
    try {
      Buffer bytes = answer(state, budget).encode();
      if (!budget.isExhausted()) {
        return bytes;
      }
    } catch (ReadBudget.Exhausted rejectedBelow) {
      // The handler has no effects.
    }
    throw new Rejected(
        Rejected.Reason.OVERLOADED,
        "writes have replaced more rows during a long query than it may keep on the heap, or on a"
            + " full disk: read fewer rows, retry later, or raise -Xmx",
        null);
  }

  private Reply answer(S state, ReadBudget budget) {
    Registered<S> registered;
    Object decoded;
    try {
      Frame frame = Frame.parse(query);
      if (frame.tag().equals(EventQuery.TAG)) {
        return Reply.encoded(
            new EventQuery.Position(revision, replica.events().gone().revision()).toBuffer());
      }
      registered = replica.model().tagged(Kind.QUERY, frame.tag());
      decoded = registered.decode(frame.payload());
    } catch (RuntimeException e) {
      OutOfMemory.rethrowFrom(e);
      throw invalid(e);
    }
    if (decoded instanceof OperatorCalls.Browse browse) {
      decoded = new OperatorCalls.Browse(browse.get(), timers);
    }
    return handle(registered, state, decoded, budget).atRevision(revision);
  }

  private Rejected invalid(RuntimeException cause) {
    String note = isLatest ? "" : "; the earlier model answers until all members are upgraded";
    return new Rejected(
        Rejected.Reason.INVALID_COMMAND,
        format(
            "the query is invalid (%s%s): correct it, or upgrade all members before you send it",
            cause.getMessage(), note),
        null);
  }

  private Reply handle(Registered<S> registered, S state, Object decoded, ReadBudget budget) {
    try {
      return Reply.of(
          registered,
          registered.handler().handle(state, decoded, null),
          ModelCapability.FORMAT_VERSION);
    } catch (CommandRefusedException refused) {
      return Reply.encoded(refused.toReply());
    } catch (InvalidData e) {
      return Reply.encoded(DataRefusals.of(registered, e).toReply());
    } catch (Exception e) {
      OutOfMemory.rethrowFrom(e);
      String message =
          format("the handler of %s threw %s at log index %d", registered, Thrown.name(e), index);
      if (!budget.isExhausted() && !replica.isProbed()) {
        replica.failures().reportQuery(registered.toString(), message, e);
      }
      return Reply.encoded(Replies.queryFailed(message));
    }
  }
}
