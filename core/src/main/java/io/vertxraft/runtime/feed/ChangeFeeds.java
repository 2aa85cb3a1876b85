package io.vertxraft.runtime.feed;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.LogCompactedException;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.StateUpdate;
import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.apply.ApplicationVersions;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.IneffectiveCommands;
import io.vertxraft.runtime.apply.SessionTable;
import io.vertxraft.runtime.apply.WaitingQueries;
import io.vertxraft.runtime.command.CommandBodies;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.feed.FeedSource.Page;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.read.PendingReads;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.StorageException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves applied entries to change feeds, one page per subscriber at a time, from the cache if
 * possible. An idle subscriber costs nothing and does not delay compaction, so it loses the entries
 * that are compacted before it reads them. Watches are passed to {@link Watches}. Confined to the
 * node's context, except for {@link #open} and {@link #serve(ClientRequest)}.
 */
public final class ChangeFeeds {
  /** The long-poll duration for a client that specifies no timeout. */
  private static final long WAIT_MS = 1_000;

  private final RaftScheduler scheduler;
  private final PendingReads reads;
  private final StateTransfers transfers;
  private final Set<Wanted<?>> loading = new LinkedHashSet<>();
  private Set<Wanted<?>> waiting = new LinkedHashSet<>();
  private MemberContext parts;
  private Supplier<SessionTable> sessions;
  private WaitingQueries queries;

  /** Null until the first member is attached. */
  private Watches watches;

  private Consumer<Throwable> storageFailed;
  private boolean ended;
  private RaftException failure;

  /** Why the member is outside its group; null while it is not. */
  private RaftException exclusion;

  /** Why the log was last discarded, or null. Each discard has its own instance. */
  private volatile RaftException discardCause;

  private long seenIndex = -1;
  private long seenFirst;

  public ChangeFeeds(RaftScheduler scheduler, PendingReads reads) {
    this.scheduler = scheduler;
    this.reads = reads;
    this.transfers = new StateTransfers(scheduler, query -> open().state(query));
  }

  /** Starts serving a member's log. */
  public void attach(MemberContext newParts, Applier applier) {
    parts = newParts;
    sessions = applier::sessions;
    queries = applier.queries();
    watches = new Watches(newParts, applier);
    storageFailed = newParts::storageFailed;
  }

  /** Fails the feeds because the log is discarded, which invalidates their positions. */
  public void detach(RaftException cause) {
    parts = null;
    transfers.clear();
    seenIndex = -1;
    exclusion = null;
    discardCause = cause;

    interrupt(cause);
  }

  /**
   * Fails feeds while the member receives no entries because it is outside its group.
   *
   * @param reason null when the member has been added again
   */
  public void exclude(RaftException reason) {
    exclusion = reason;
    if (reason != null) {
      interrupt(reason);
    }
  }

  private void interrupt(RaftException cause) {
    List<Wanted<?>> interrupted = new ArrayList<>(waiting);
    interrupted.addAll(loading);
    waiting.clear();
    loading.clear();
    interrupted.forEach(wanted -> wanted.promise.tryFail(cause));
    if (watches != null) {
      watches.abort(promise -> promise.tryFail(cause));
    }
  }

  /** A pending request of a feed. */
  private abstract class Wanted<T> {
    final Promise<T> promise = Promise.promise();

    /** Identifies the log that the reader's position refers to. */
    RaftException discardSeen = discardCause;

    /** Serves the request or queues it; called only while a log is attached. */
    abstract void fetch();
  }

  /** Returns a source for one local feed, bound to the current log; may be called on any thread. */
  public FeedSource open() {
    RaftException discardAtOpening = discardCause;
    return new FeedSource() {
      @Override
      public Future<Page<Command>> read(long fromIndex) {
        return ask(new Batch(fromIndex));
      }

      @Override
      public Future<StateUpdate> state(Buffer query) {
        return ask(new State(Consistency.LOCAL, query));
      }

      @Override
      public Future<StateUpdate> latestState(Buffer query) {
        return ask(new State(Consistency.LINEARIZABLE, query));
      }

      @Override
      public Future<Page<Change>> changes(Buffer query, long fromIndex) {
        return ask(new Events(query, fromIndex, null));
      }

      private <T> Future<T> ask(Wanted<T> wanted) {
        wanted.discardSeen = discardAtOpening;
        scheduler.execute(() -> fetch(wanted));
        return wanted.promise.future();
      }
    };
  }

  private void fetch(Wanted<?> wanted) {
    if (ended) {
      end(wanted.promise);
    } else if (wanted.discardSeen != discardCause) {
      wanted.promise.tryFail(discardCause);
    } else if (exclusion != null) {
      wanted.promise.tryFail(exclusion);
    } else if (parts == null) {
      waiting.add(wanted);
    } else if (parts.core().witnesses().isLocal()) {
      wanted.promise.tryFail(Rejections.notLeader(parts));
    } else {
      wanted.fetch();
    }
  }

  /** Retries the waiting requests if the applied index or the start of the log has moved. */
  public void turnEnded() {
    if (parts != null && parts.core().eligibility().isIsolated()) {
      // The held states may have diverged too.
      transfers.clear();
    }
    if (parts != null) {
      watches.turnEnded();
    }
    if (waiting.isEmpty()) {
      return;
    }
    long index = readableIndex();
    long first = parts.core().log().firstIndex();
    if (index == seenIndex && first == seenFirst) {
      return;
    }
    seenIndex = index;
    seenFirst = first;
    Set<Wanted<?>> due = waiting;
    waiting = new LinkedHashSet<>();
    due.forEach(this::fetch);
  }

  /**
   * Ends all feeds.
   *
   * @param cause why the node failed, or null if it was closed
   */
  public void end(RaftException cause) {
    // Closing a failed node must not hide the failure from a feed that is paused.
    if (!ended) {
      ended = true;
      transfers.clear();
      failure = cause;
    }
    waiting.forEach(wanted -> end(wanted.promise));
    waiting.clear();
    loading.forEach(wanted -> end(wanted.promise));
    loading.clear();
    if (watches != null) {
      watches.abort(this::end);
    }
  }

  private void end(Promise<?> promise) {
    if (failure == null) {
      promise.tryComplete();
    } else {
      promise.tryFail(failure);
    }
  }

  /**
   * Returns the last index that feeds may read, or 0 until recovery has finished. Before the member
   * has heard from a leader, the tail of its log may come from a deposed one.
   */
  private long readableIndex() {
    RaftCore core = parts.core();
    return core.isRecovered() ? Math.min(core.appliedIndex(), core.log().lastIndex()) : 0;
  }

  // --- state ------------------------------------------------------------------------------------

  /** A request for the state, which is retried until the member can answer it. */
  private final class State extends Wanted<StateUpdate> {
    private final Consistency consistency;
    private final Buffer query;

    State(Consistency consistency, Buffer query) {
      this.consistency = consistency;
      this.query = query;
    }

    @Override
    void fetch() {
      if (readableIndex() == 0) {
        waiting.add(this);
        return;
      }
      reads
          .state(consistency, query)
          .onComplete(
              done -> {
                if (done.cause() instanceof Rejected rejected && passes(rejected)) {
                  scheduler.execute(this::fetchLater);
                } else {
                  promise.handle(done);
                }
              });
    }

    /** Returns whether a rejection is transient: the member is starting, busy or stopping. */
    private boolean passes(Rejected rejected) {
      return switch (rejected.reason()) {
        case NOT_LEADER, RECOVERING, OVERLOADED, SHUTTING_DOWN -> true;
        case TIMEOUT -> consistency.equals(Consistency.LINEARIZABLE);
        default -> false;
      };
    }

    private void fetchLater() {
      if (parts == null) {
        ChangeFeeds.this.fetch(this);
        return;
      }
      long pauseMs = parts.options().getHeartbeatIntervalMs();
      scheduler.schedule(
          TimeUnit.MILLISECONDS.toNanos(pauseMs), () -> ChangeFeeds.this.fetch(this));
    }
  }

  // --- events -----------------------------------------------------------------------------------

  /** A watch's request for the events from an index on. */
  private final class Events extends Wanted<Page<Change>> {
    private final Watches.Poll poll;
    private final long waitMs;

    /**
     * Creates a request.
     *
     * @param remote the client's request, or null for a local watch
     */
    Events(Buffer query, long fromIndex, ClientRequest remote) {
      int bytesMax = remote == null ? FeedSource.PAGE_BYTES_MAX : StateTransfers.chunkBytes(remote);
      this.poll = new Watches.Poll(promise, query, fromIndex, bytesMax, remote != null);
      this.waitMs = remote == null ? WAIT_MS : waitMs(remote);
    }

    @Override
    void fetch() {
      if (readableIndex() == 0) {
        waiting.add(this);
      } else {
        watches.add(poll, waitMs);
      }
    }
  }

  // --- commands ---------------------------------------------------------------------------------

  /** A request for the commands from an index on. */
  private final class Batch extends Wanted<Page<Command>> {
    private long nextIndex;

    Batch(long fromIndex) {
      this.nextIndex = fromIndex;
    }

    @Override
    void fetch() {
      LogView log = parts.core().log();
      long last = readableIndex();
      if (nextIndex < log.firstIndex()) {
        promise.fail(goneBefore(nextIndex, log.firstIndex()));
      } else if (nextIndex > last) {
        waiting.add(this);
      } else {
        int countMax = parts.options().getAppendEntriesMax();
        int bytesMax = parts.options().getAppendBytesMax();
        long to = Math.min(last, nextIndex + countMax - 1);
        List<LogEntry> cached = log.cachedFrom(nextIndex, (int) (to - nextIndex + 1), bytesMax);
        if (cached.isEmpty()) {
          load(Math.min(to, log.durableIndex()), bytesMax);
        } else {
          give(cached);
        }
      }
    }

    /** Reads from storage; entries evicted from the cache are durable. */
    private void load(long to, int bytesMax) {
      loading.add(this);
      parts
          .storage()
          .read(nextIndex, to, bytesMax)
          .onComplete(
              done -> {
                if (!loading.remove(this)) {
                  return;
                }
                if (done.succeeded()) {
                  give(done.result());
                } else if (nextIndex < parts.core().log().firstIndex()) {
                  promise.fail(goneBefore(nextIndex, parts.core().log().firstIndex()));
                } else {
                  promise.fail(done.cause());
                  if (done.cause() instanceof StorageException) {
                    storageFailed.accept(done.cause());
                  }
                }
              });
    }

    private void give(List<LogEntry> entries) {
      IneffectiveCommands known = sessions.get().ineffective();
      int bytesMax = parts.options().getAppendBytesMax();
      List<Command> commands = new ArrayList<>(entries.size());
      long inflated = 0;
      for (LogEntry entry : entries) {
        if (entry.type() == EntryType.COMMAND) {
          // Omit a command that an operator has skipped.
          if (known.hadEffect(entry.index())) {
            commands.add(new Command(entry));
          }
        } else if (entry.type() == EntryType.ENVELOPE) {
          Envelope envelope = Envelope.of(entry);
          if (inflated > bytesMax || !isKnown(known, entry.index(), envelope)) {
            break;
          }
          if (known.hadEffect(entry.index())) {
            inflated += addCommands(commands, entry, envelope);
          }
        }
        nextIndex = entry.index() + 1;
      }
      if (!commands.isEmpty()) {
        ApplicationVersions versions = sessions.get().versions();
        commands.replaceAll(
            command -> command.withApplicationVersion(versions.at(command.index())));
        promise.complete(new Page<>(commands, nextIndex));
      } else if (nextIndex <= entries.get(entries.size() - 1).index()) {
        promise.fail(goneBefore(nextIndex, known.knownFrom()));
      } else {
        // Continue in a separate task, because the log may have a long run without commands.
        scheduler.execute(() -> ChangeFeeds.this.fetch(this));
      }
    }
  }

  private LogCompactedException goneBefore(long wantedIndex, long firstIndex) {
    return new LogCompactedException(parts.options().getNodeId(), wantedIndex, firstIndex);
  }

  /** Returns whether it is known if the entry took effect; a plain command always does. */
  private static boolean isKnown(IneffectiveCommands ineffective, long index, Envelope envelope) {
    return envelope.kind() != Envelope.Kind.COMMAND
        || (envelope.sessionId() == 0 && !envelope.isEvaluated())
        || index >= ineffective.knownFrom();
  }

  /** Adds an entry's commands and returns their size, which may exceed that of a deflated entry. */
  private static long addCommands(List<Command> commands, LogEntry entry, Envelope envelope) {
    long bytes = 0;
    if (envelope.kind() == Envelope.Kind.COMMAND) {
      for (CommandBodies.Part part : CommandBodies.commandsOf(envelope)) {
        commands.add(
            new Command(entry, part.bytes(), part.from(), part.length(), envelope.sessionId()));
        bytes += part.length();
      }
    }
    return bytes;
  }

  // --- log inspection and remote feeds ----------------------------------------------------------

  /**
   * Reads a page of the local log, including uncommitted entries.
   *
   * @return the entries, or none if the log ends before {@code fromIndex}; fails with {@link
   *     LogCompactedException} if they have been compacted
   */
  public Future<List<LogEntry>> page(long fromIndex, int entriesMax, int bytesMax) {
    if (fromIndex < 1 || entriesMax < 1 || bytesMax < 1) {
      return Future.failedFuture(
          new IllegalArgumentException(
              format(
                  "fromIndex %d, entriesMax %d and bytesMax %d must be at least 1",
                  fromIndex, entriesMax, bytesMax)));
    }
    LogView log = parts.core().log();
    long last = Math.min(log.lastIndex(), fromIndex + entriesMax - 1);
    if (fromIndex < log.firstIndex()) {
      return Future.failedFuture(goneBefore(fromIndex, log.firstIndex()));
    }
    List<LogEntry> cached =
        fromIndex > last
            ? List.of()
            : log.cachedFrom(fromIndex, (int) (last - fromIndex + 1), bytesMax);
    long durable = Math.min(last, log.durableIndex());
    if (!cached.isEmpty() || fromIndex > durable) {
      return Future.succeededFuture(cached);
    }
    return parts
        .storage()
        .read(fromIndex, durable, bytesMax)
        .recover(
            cause ->
                Future.failedFuture(
                    fromIndex < log.firstIndex()
                        ? goneBefore(fromIndex, log.firstIndex())
                        : cause));
  }

  /**
   * Serves a remote feed's long poll, which returns an empty page after half the client's timeout.
   * A member that knows no leader rejects the request, because it may be lagging.
   */
  public Future<Buffer> serve(ClientRequest request) {
    Promise<Buffer> answer = Promise.promise();
    scheduler.execute(() -> serve(request, answer));
    return answer.future();
  }

  private void serve(ClientRequest request, Promise<Buffer> answer) {
    // A transfer that has begun needs no leader.
    Buffer chunk = transfers.resume(request);
    if (chunk != null) {
      answer.complete(chunk);
      return;
    }
    if (ended || parts == null || parts.core().leaderId() == null) {
      answer.fail(
          failure != null
              ? failure
              : new Rejected(
                  Rejected.Reason.NOT_LEADER, "this member knows no leader, or is closed", null));
      return;
    }
    if (CurrentMembers.isRemoved(parts.options(), parts.core())) {
      answer.fail(Rejections.notLeader(parts));
      return;
    }
    if (request.kind() == ClientRequest.Kind.WATCH) {
      serveWatch(request).onComplete(answer);
      return;
    }
    if (request.sequence() == 0) {
      transfers
          .begin(parts.options().getNodeId(), request, parts.core().log().firstIndex() - 1)
          .compose(found -> orClosed(found, Function.identity()))
          .onComplete(answer);
      return;
    }
    Batch batch = new Batch(request.sequence());
    fetch(batch);
    if (waiting.contains(batch)) {
      RaftScheduler.Timer timer =
          scheduler.schedule(
              TimeUnit.MILLISECONDS.toNanos(waitMs(request)), () -> giveNothing(batch));
      batch.promise.future().onComplete(done -> timer.cancel());
    }
    batch
        .promise
        .future()
        .compose(page -> orClosed(page, found -> FeedCodec.commands(found, request.acknowledged())))
        .recover(
            cause ->
                cause instanceof LogCompactedException gone
                    ? Future.succeededFuture(FeedCodec.gone(gone))
                    : Future.failedFuture(cause))
        .onComplete(answer);
  }

  private Future<Buffer> serveWatch(ClientRequest request) {
    String nodeId = parts.options().getNodeId();
    if (readableIndex() == 0) {
      return Future.failedFuture(Rejections.recovering(parts, "is still replaying its log"));
    }
    if (request.sequence() == FeedSource.STATE) {
      return queries
          .redacted("query", readableIndex(), reads.state(Consistency.LINEARIZABLE, request.body()))
          .map(state -> transfers.answer(nodeId, request, state));
    }
    Events events = new Events(request.body(), request.sequence(), request);
    fetch(events);
    int bytesMax = StateTransfers.chunkBytes(request);
    return queries
        .redacted("changes", readableIndex(), events.promise.future())
        .compose(page -> orClosed(page, found -> FeedCodec.events(found, bytesMax)));
  }

  private static long waitMs(ClientRequest request) {
    return request.timeoutMs() == 0 ? WAIT_MS : request.timeoutMs() / 2;
  }

  private static <T> Future<Buffer> orClosed(T found, Function<T, Buffer> encoder) {
    return found == null
        ? Future.failedFuture(
            new Rejected(Rejected.Reason.SHUTTING_DOWN, "the member was closed", null))
        : Future.succeededFuture(encoder.apply(found));
  }

  private void giveNothing(Batch batch) {
    // A request that is reading from storage completes on its own.
    if (waiting.remove(batch)) {
      batch.promise.complete(new Page<>(List.of(), batch.nextIndex));
    }
  }
}
