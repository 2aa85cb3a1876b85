package io.vertxraft.coordination.impl.state;

import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Views;

/** The immutable value of a record; its type follows from the {@link Key.Table}. */
sealed interface Item {
  /** The due time of an item that has none. */
  long NEVER = Long.MAX_VALUE;

  void write(Out out);

  /** Returns the session that the item ends with, or 0. */
  default long sessionId() {
    return 0;
  }

  /** Returns the log time at which the item expires. */
  default long dueMs() {
    return NEVER;
  }

  /** Returns the revision that orders items with the same due time. */
  default long revision() {
    return 0;
  }

  static Item read(Key.Table table, In in) {
    return switch (table) {
      case NODE ->
          new Node(in.number(), in.text(), in.flag(), in.optionalBytes(), in.number(), in.number());
      case SUBSCRIBER -> new Subscriber(in.number(), in.number());
      case LOCK ->
          new Lock(
              in.number(),
              in.number(),
              in.number(),
              in.number(),
              in.number(),
              in.number(),
              in.flag());
      case WAITER -> new Waiter(in.number(), in.number(), in.number());
      case GAP -> new Gap(in.number(), in.number());
      case GARBAGE -> new Garbage(in.number(), in.number(), in.number());
      case COUNTER, QUOTA, GENERATION -> new Counter(in.number());
      case MAP -> new MapSize(in.number(), in.number());
      case ENTRY, LATER_ENTRY ->
          new Entry(in.bytes(), in.number(), in.number(), in.hasMore() ? in.number() : 0);
      case JOB ->
          new Job(
              in.number(),
              in.number(),
              in.number(),
              in.number(),
              in.number(),
              in.flag(),
              JobDetails.read(in));
    };
  }

  /** A grant or a place in a queue. */
  sealed interface Request extends Item {
    long request();
  }

  record Node(
      long sessionId, String name, boolean clustered, Bytes info, long revision, long sinceMs)
      implements Item {
    @Override
    public void write(Out out) {
      out.number(sessionId).text(name).flag(clustered).optionalBytes(info);
      out.number(revision).number(sinceMs);
    }

    Views.Node view(Key key) {
      return new Views.Node(
          key.cluster(), key.name(), name, sessionId, clustered, info, revision, sinceMs);
    }
  }

  record Subscriber(long sessionId, long seq) implements Item {
    @Override
    public void write(Out out) {
      out.number(sessionId).number(seq);
    }
  }

  /**
   * A lock that is held, or closed for its delay since {@code sinceMs} if it has no session.
   *
   * @param revision the fencing token
   */
  record Lock(
      long sessionId,
      long request,
      long revision,
      long sinceMs,
      long lockDelayMs,
      long waiting,
      boolean revoking)
      implements Request {
    @Override
    public void write(Out out) {
      out.number(sessionId).number(request).number(revision).number(sinceMs);
      out.number(lockDelayMs).number(waiting).flag(revoking);
    }

    @Override
    public long dueMs() {
      return sessionId == 0 ? sinceMs + lockDelayMs : NEVER;
    }

    Lock with(long nowWaiting, boolean nowRevoking) {
      return new Lock(sessionId, request, revision, sinceMs, lockDelayMs, nowWaiting, nowRevoking);
    }

    Views.Grant grant() {
      return new Views.Grant(request, revision, revoking);
    }
  }

  record Waiter(long sessionId, long request, long lockDelayMs) implements Request {
    @Override
    public void write(Out out) {
      out.number(sessionId).number(request).number(lockDelayMs);
    }
  }

  record Counter(long value) implements Item {
    @Override
    public void write(Out out) {
      out.number(value);
    }
  }

  record MapSize(long entries, long bytes) implements Item {
    @Override
    public void write(Out out) {
      out.number(entries).number(bytes);
    }
  }

  /** An entry of a map, whose version is {@code revision}. */
  record Entry(Bytes value, long revision, long dueMs, long sessionId) implements Item {
    @Override
    public void write(Out out) {
      out.bytes(value).number(revision).number(dueMs);
      if (sessionId != 0) {
        out.number(sessionId);
      }
    }
  }

  /** A job, which is running if it has a session; see {@link Views.Job}. */
  record Job(
      long sessionId,
      long doneMs,
      long claimedMs,
      long token,
      long sinceMs,
      boolean atMostOnce,
      JobDetails details)
      implements Item {
    @Override
    public void write(Out out) {
      out.number(sessionId).number(doneMs).number(claimedMs).number(token).number(sinceMs);
      details.write(out.flag(atMostOnce));
    }

    Job with(JobDetails other) {
      return new Job(sessionId, doneMs, claimedMs, token, sinceMs, atMostOnce, other);
    }

    boolean owes(long timeMs) {
      return timeMs > doneMs && timeMs >= claimedMs;
    }

    /** Returns the run of the last claim, or null if that was made in format version 0. */
    Views.Run run() {
      return details.runs().stream().filter(run -> run.token() == token).findAny().orElse(null);
    }
  }

  /** The group has never had a revision strictly between these two. */
  record Gap(long from, long to) implements Item {
    @Override
    public void write(Out out) {
      out.number(from).number(to);
    }
  }

  /** A cleared generation of a map, whose next entries are deleted at {@code dueMs}. */
  record Garbage(long generation, long revision, long dueMs) implements Item {
    @Override
    public void write(Out out) {
      out.number(generation).number(revision).number(dueMs);
    }
  }
}
