package io.vertxraft.runtime.feed;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.Changes;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.WaitingQueries;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.feed.FeedSource.Page;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Holds the long polls of watches until the state machine has matching events. After a batch with
 * commands, all polls are checked in one task on the state machine's context, and equal polls share
 * one call. Confined to the node's context.
 */
final class Watches implements WaitingQueries.Watched {
  private final MemberContext parts;
  private final Applier applier;

  /** All pending polls. Each is also unchecked, idle, or being checked. */
  private final Set<Poll> polls = new LinkedHashSet<>();

  private final Set<Poll> unchecked = new LinkedHashSet<>();

  /** The polls that have no events up to {@link #stateIndex}. */
  private final Set<Poll> idle = new LinkedHashSet<>();

  /** The index of the state, and of its last change, at the latest run. */
  private long stateIndex;

  private long changedIndex;
  private int remotePolls;

  /** The arguments of a state machine call. The hash avoids reading the query in each check. */
  private record Request(int queryHash, long fromIndex, int bytesMax, Buffer query) {
    @Override
    public int hashCode() {
      return 31 * queryHash + Long.hashCode(fromIndex);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Request request
          && fromIndex == request.fromIndex
          && bytesMax == request.bytesMax
          && query.equals(request.query);
    }
  }

  /** One request for the next page of a watch. */
  static final class Poll {
    private final Promise<Page<Change>> promise;
    private final Buffer query;
    private final int queryHash;
    private final long fromIndex;
    private final int bytesMax;

    /** Whether the reader can fail over to another member. */
    private final boolean isRemote;

    private long nextIndex;
    private RaftScheduler.Timer timer;

    Poll(
        Promise<Page<Change>> promise,
        Buffer query,
        long fromIndex,
        int bytesMax,
        boolean isRemote) {
      this.promise = promise;
      this.query = query;
      this.queryHash = query.hashCode();
      this.fromIndex = fromIndex;
      this.bytesMax = bytesMax;
      this.isRemote = isRemote;
      this.nextIndex = fromIndex;
    }
  }

  Watches(MemberContext parts, Applier applier) {
    this.parts = parts;
    this.applier = applier;
    applier.queries().include(this);
  }

  @Override
  public boolean isEmpty() {
    return polls.isEmpty();
  }

  /** Completes a poll with the next events, or with an empty page after {@code waitMs}. */
  void add(Poll poll, long waitMs) {
    if (parts.core().eligibility().isIsolated()) {
      poll.promise.tryFail(Rejections.isolated(parts.core()));
      return;
    }
    if (polls.size() >= parts.options().getWatchesMax()) {
      poll.promise.tryFail(
          new Rejected(
              Rejected.Reason.OVERLOADED,
              format(
                  "too many watches on %s (watchesMax=%d); retry with backoff, or raise the limit",
                  parts.options().getNodeId(), parts.options().getWatchesMax()),
              null));
      return;
    }
    polls.add(poll);
    remotePolls += poll.isRemote ? 1 : 0;
    long commitIndex = parts.core().commitIndex();
    poll.timer =
        parts
            .scheduler()
            .schedule(TimeUnit.MILLISECONDS.toNanos(waitMs), () -> expired(poll, commitIndex));
    checkSoon(poll);
  }

  private void checkSoon(Poll poll) {
    unchecked.add(poll);
    applier.scheduleQueries();
  }

  /** Checks the polls that may have events; call only between batches. */
  @Override
  public void run(long newStateIndex) {
    if (applier.changedIndex() != changedIndex && !idle.isEmpty()) {
      idle.forEach(this::advance);
      unchecked.addAll(idle);
      idle.clear();
    }
    changedIndex = applier.changedIndex();
    stateIndex = newStateIndex;
    if (unchecked.isEmpty()) {
      return;
    }
    List<Poll> due = new ArrayList<>();
    List<Request> requests = new ArrayList<>();
    for (Poll poll : unchecked) {
      if (poll.nextIndex > changedIndex) {
        idle.add(poll);
      } else {
        due.add(poll);
        requests.add(new Request(poll.queryHash, poll.nextIndex, poll.bytesMax, poll.query));
      }
    }
    unchecked.clear();
    if (!due.isEmpty()) {
      parts.stateMachineContext().call(() -> check(due, requests, newStateIndex));
    }
  }

  private void advance(Poll idlePoll) {
    idlePoll.nextIndex = Math.max(idlePoll.nextIndex, stateIndex + 1);
  }

  /** Runs on the state machine's context, whose state includes the entries up to an index. */
  private void check(List<Poll> due, List<Request> requests, long index) {
    Map<Request, Future<Page<Change>>> shared = new HashMap<>();
    List<Future<Page<Change>>> pages = new ArrayList<>(due.size());
    for (Request request : requests) {
      pages.add(shared.computeIfAbsent(request, distinct -> fetch(distinct, index)));
    }
    parts
        .scheduler()
        .execute(
            () -> {
              for (int i = 0; i < due.size(); i++) {
                checked(due.get(i), pages.get(i));
              }
            });
  }

  private Future<Page<Change>> fetch(Request request, long index) {
    try {
      Changes changes =
          Objects.requireNonNull(
              parts
                  .stateMachine()
                  .changes(request.query(), request.fromIndex(), request.bytesMax()),
              "StateMachine.changes returned null");
      return Future.succeededFuture(page(changes, request.fromIndex(), index));
    } catch (Throwable t) {
      return Future.failedFuture(t);
    }
  }

  private static Page<Change> page(Changes changes, long fromIndex, long index) {
    if (changes.isGone()) {
      return new Page<>(List.of(), FeedSource.STATE);
    }
    long last = fromIndex;
    for (Change event : changes.events()) {
      if (event.index() < last || event.index() > index) {
        throw new IllegalStateException(
            format(
                "StateMachine.changes returned an event of index %d, where %d to %d is possible:"
                    + " return the events from fromIndex on, in log order",
                event.index(), last, index));
      }
      last = event.index();
    }
    return new Page<>(changes.events(), (changes.isPartial() ? last : index) + 1);
  }

  private void checked(Poll poll, AsyncResult<Page<Change>> result) {
    if (!polls.contains(poll)) {
      return;
    }
    Page<Change> page = result.result();
    if (page == null || !page.items().isEmpty() || page.nextIndex() == FeedSource.STATE) {
      remove(poll).complete(page, result.cause());
      return;
    }
    poll.nextIndex = page.nextIndex();
    if (poll.nextIndex > changedIndex) {
      idle.add(poll);
    } else {
      checkSoon(poll);
    }
  }

  /**
   * Ends a poll without events.
   *
   * @param commitIndex the commit index when the poll began
   */
  private void expired(Poll poll, long commitIndex) {
    if (idle.contains(poll)) {
      advance(poll);
    }
    if (poll.isRemote && poll.nextIndex == poll.fromIndex && poll.fromIndex <= commitIndex) {
      // An empty page would keep the reader at a member whose state machine has stalled.
      remove(poll)
          .tryFail(
              new Rejected(
                  Rejected.Reason.RECOVERING,
                  format(
                      "the state machine of %s has not reached index %d: use another member",
                      parts.options().getNodeId(), poll.fromIndex),
                  null));
    } else {
      remove(poll).tryComplete(new Page<>(List.of(), poll.nextIndex));
    }
  }

  /** Rejects the polls that this member can no longer serve. */
  void turnEnded() {
    if (!polls.isEmpty() && parts.core().eligibility().isIsolated()) {
      Rejected isolated = Rejections.isolated(parts.core());
      abort(promise -> promise.tryFail(isolated));
    } else if (remotePolls > 0 && parts.core().leaderId() == null) {
      Rejected leaderless = Rejections.notLeader(parts);
      for (Poll poll : List.copyOf(polls)) {
        if (poll.isRemote) {
          remove(poll).tryFail(leaderless);
        }
      }
    }
  }

  /** Removes all polls, and passes their promises to {@code end}. */
  void abort(Consumer<Promise<?>> end) {
    List.copyOf(polls).forEach(poll -> end.accept(remove(poll)));
  }

  private Promise<Page<Change>> remove(Poll poll) {
    polls.remove(poll);
    unchecked.remove(poll);
    idle.remove(poll);
    remotePolls -= poll.isRemote ? 1 : 0;
    poll.timer.cancel();
    return poll.promise;
  }
}
