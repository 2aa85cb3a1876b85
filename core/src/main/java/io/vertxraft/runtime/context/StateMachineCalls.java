package io.vertxraft.runtime.context;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Changes;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.runtime.meters.BusyThread;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Wraps the application's state machine to detect slow calls. The calls run on the state machine's
 * context, and are inspected from the node's.
 */
public final class StateMachineCalls extends DelegatingStateMachine {
  /** The kinds of call that delay others, each with its threshold. */
  private enum Kind {
    APPLY(5, "StateMachine.apply has not finished the commands from index %d on"),
    QUERY(5, "StateMachine.query has not answered a query after index %d"),
    CHANGES(5, "StateMachine.changes has not returned after index %d"),
    EVALUATE(5, "%2$s has not returned on the leader, after index %1$d"),
    SAVE(5, "StateMachine.saveSnapshot has not returned at index %d"),
    LOAD(
        30,
        "StateMachine.loadSnapshot has not finished loading the snapshot that ends at"
            + " index %d");

    private final long longestNanos;
    private final String words;

    Kind(int longestSeconds, String words) {
      this.longestNanos = TimeUnit.SECONDS.toNanos(longestSeconds);
      this.words = words;
    }
  }

  /** One call, compared by identity. */
  public static final class Call {
    private final Kind kind;
    private final long index;
    private final long since;

    /** Null once the method has returned, even if its future is still incomplete. */
    private volatile BusyThread thread = new BusyThread();

    /** The thread's location when the call was first described. */
    private String place;

    /** Names what an evaluation is running. */
    private volatile Supplier<String> subject = () -> "";

    private Call(Kind kind, long index, long since) {
      this.kind = kind;
      this.index = index;
      this.since = since;
    }

    /** Returns the call's start time. */
    public long since() {
      return since;
    }

    /** Describes the unfinished call and its location; called on the node's context. */
    public String words() {
      if (place == null) {
        place = BusyThread.describe(thread);
      }
      return String.format(Locale.ROOT, kind.words, index, subject.get()) + place;
    }

    private boolean isSlow(long now) {
      return now - since >= kind.longestNanos;
    }
  }

  private final LongSupplier nanoTime;

  /** The fast path for the usual case of one call at a time. */
  private final AtomicReference<Call> first = new AtomicReference<>();

  private final Set<Call> others = ConcurrentHashMap.newKeySet();

  /** The last index passed to the state machine; written on its context. */
  private volatile long lastIndex;

  /** The future of the latest batch; confined to the state machine's context. */
  private Future<?> applied = Future.succeededFuture();

  public StateMachineCalls(StateMachine stateMachine, LongSupplier nanoTime) {
    super(stateMachine);
    this.nanoTime = nanoTime;
  }

  /** Returns the oldest call that exceeds its threshold, or null; may be called on any thread. */
  public Call slowest(long now) {
    Call slowest = first.get();
    if (slowest != null && !slowest.isSlow(now)) {
      slowest = null;
    }
    for (Call call : others) {
      if (call.isSlow(now) && (slowest == null || isBefore(call, slowest))) {
        slowest = call;
      }
    }
    return slowest;
  }

  /** Returns the future of the latest batch, or null if the state machine returned null. */
  public Future<?> applied() {
    return applied;
  }

  /** Orders calls deterministically, regardless of the set's iteration order. */
  private static boolean isBefore(Call call, Call other) {
    long difference = call.since - other.since;
    return difference < 0 || (difference == 0 && call.kind.compareTo(other.kind) < 0);
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    Call call = begin(Kind.APPLY, batch.get(0).index());
    lastIndex = batch.get(batch.size() - 1).index();
    Future<List<Buffer>> replies = null;
    try {
      replies = super.apply(batch);
      applied = replies;
      return replies;
    } finally {
      endWith(call, replies);
    }
  }

  /** Timed only until the method returns, because no other call waits for the future. */
  @Override
  public Future<Buffer> query(Buffer query) {
    return timeQuery(() -> super.query(query));
  }

  /** Runs a query's handler on the calling thread, which may be any, and times it as a query. */
  public <T> T timeQuery(Supplier<T> handler) {
    Call call = begin(Kind.QUERY, lastIndex);
    try {
      return handler.get();
    } finally {
      end(call);
    }
  }

  @Override
  public Changes changes(Buffer query, long fromIndex, int bytesMax) {
    Call call = begin(Kind.CHANGES, lastIndex);
    try {
      return super.changes(query, fromIndex, bytesMax);
    } finally {
      end(call);
    }
  }

  /** Runs a batch of evaluations. */
  public void evaluate(Supplier<String> subject, Runnable batch) {
    Call call = begin(Kind.EVALUATE, lastIndex);
    call.subject = subject;
    try {
      batch.run();
    } finally {
      end(call);
    }
  }

  /** Timed only until the method returns, because writing the snapshot delays no other call. */
  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    Call call = begin(Kind.SAVE, writer.lastIndex());
    try {
      return super.saveSnapshot(writer);
    } finally {
      end(call);
    }
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    Call call = begin(Kind.LOAD, reader.lastIndex());
    lastIndex = reader.lastIndex();
    Future<Void> loaded = null;
    try {
      loaded = super.loadSnapshot(reader);
      return loaded;
    } finally {
      endWith(call, loaded);
    }
  }

  private Call begin(Kind kind, long index) {
    Call call = new Call(kind, index, nanoTime.getAsLong());
    if (!first.compareAndSet(null, call)) {
      others.add(call);
    }
    return call;
  }

  private void endWith(Call call, Future<?> result) {
    call.thread = null;
    if (result == null || result.isComplete()) {
      end(call);
    } else {
      result.onComplete(done -> end(call));
    }
  }

  private void end(Call call) {
    if (!first.compareAndSet(call, null)) {
      others.remove(call);
    }
  }
}
