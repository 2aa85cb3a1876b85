package io.vertxraft.coordination.impl.codec;

import io.vertxraft.coordination.JobOutcome;
import java.util.List;

/** The items that queries return. Fields named {@code sinceMs} are in log time. */
public final class Views {
  private Views() {}

  /**
   * An entry of a map.
   *
   * @param value empty if only keys were requested
   */
  public record Entry(Bytes key, Bytes value, long version) {
    public void write(Out out) {
      out.bytes(key).bytes(value).number(version);
    }

    static Entry read(In in) {
      return new Entry(in.bytes(), in.bytes(), in.number());
    }
  }

  /**
   * A node with a session.
   *
   * @param info what {@link Op.NodeInfo} has set, or null
   * @param revision the revision at which the session started
   */
  public record Node(
      String cluster,
      String nodeId,
      String nodeName,
      long sessionId,
      boolean clustered,
      Bytes info,
      long revision,
      long sinceMs) {
    public void write(Out out) {
      out.text(cluster).text(nodeId).text(nodeName).number(sessionId).flag(clustered);
      out.optionalBytes(info).number(revision).number(sinceMs);
    }

    static Node read(In in) {
      return new Node(
          in.text(),
          in.text(),
          in.text(),
          in.number(),
          in.flag(),
          in.optionalBytes(),
          in.number(),
          in.number());
    }
  }

  /** A consumer of an event bus address. */
  public record Subscriber(String nodeId, long seq) {
    public void write(Out out) {
      out.text(nodeId).number(seq);
    }

    static Subscriber read(In in) {
      return new Subscriber(in.text(), in.number());
    }
  }

  /**
   * A lock that is not free.
   *
   * @param nodeId null during a lock delay, like {@code nodeName}
   * @param revoking whether an operator has asked the holder to release it
   */
  public record Holder(
      String cluster,
      LockKind kind,
      String name,
      String nodeId,
      String nodeName,
      long token,
      long sinceMs,
      long waiting,
      boolean revoking) {
    public void write(Out out) {
      out.text(cluster).constant(kind).text(name).optionalText(nodeId).optionalText(nodeName);
      out.number(token).number(sinceMs).number(waiting).flag(revoking);
    }

    public static Holder read(In in) {
      return new Holder(
          in.text(),
          in.constant(LockKind.values()),
          in.text(),
          in.optionalText(),
          in.optionalText(),
          in.number(),
          in.number(),
          in.number(),
          in.flag());
    }
  }

  /** The size of a map that is not empty; {@code bytes} counts keys and values. */
  public record MapSize(String cluster, String name, long entries, long bytes) {
    public void write(Out out) {
      out.text(cluster).text(name).number(entries).number(bytes);
    }

    static MapSize read(In in) {
      return new MapSize(in.text(), in.text(), in.number(), in.number());
    }
  }

  /**
   * A job.
   *
   * @param doneMs the wall-clock time up to which no run is owed
   * @param claimedMs the wall-clock due time of the last claimed run, or 0
   * @param nodeId the node that is running it, or null, like {@code nodeName}
   */
  public record Job(
      String cluster,
      String name,
      long doneMs,
      long claimedMs,
      String nodeId,
      String nodeName,
      long token,
      long sinceMs) {
    public void write(Out out) {
      out.text(cluster).text(name).number(doneMs).number(claimedMs);
      out.optionalText(nodeId).optionalText(nodeName).number(token).number(sinceMs);
    }

    static Job read(In in) {
      return new Job(
          in.text(),
          in.text(),
          in.number(),
          in.number(),
          in.optionalText(),
          in.optionalText(),
          in.number(),
          in.number());
    }
  }

  /** A lock that a session holds. */
  public record Grant(long request, long token, boolean revoking) {
    public void write(Out out) {
      out.number(request).number(token).flag(revoking);
    }

    static Grant read(In in) {
      return new Grant(in.number(), in.number(), in.flag());
    }
  }

  /**
   * The totals of the state.
   *
   * @param electionTimeoutMs the setting of the voter that answered
   */
  public record Summary(
      long revision,
      long stateBytes,
      long records,
      long nodes,
      Limits limits,
      long electionTimeoutMs) {
    public void write(Out out) {
      limits.write(out.number(revision).number(stateBytes).number(records).number(nodes));
      out.number(electionTimeoutMs);
    }

    static Summary read(In in) {
      return new Summary(
          in.number(), in.number(), in.number(), in.number(), Limits.read(in), in.number());
    }
  }

  /** The answer to {@link Query.History}. */
  public record History(int formatVersion, boolean skipped) {
    public void write(Out out) {
      out.u8(formatVersion).flag(skipped);
    }

    static History read(In in) {
      return new History(in.u8(), in.flag());
    }
  }

  /** A counter, or a quota, whose name is null for a whole cluster. */
  public record Amount(String cluster, String name, long value) {
    public void write(Out out) {
      out.text(cluster).optionalText(name).number(value);
    }

    static Amount read(In in) {
      return new Amount(in.text(), in.optionalText(), in.number());
    }
  }

  /**
   * A run of a job.
   *
   * @param timeMs the wall-clock time at which it was due or requested
   * @param durationMs 0 while it is in progress
   * @param failure may be null
   */
  public record Run(
      long timeMs,
      boolean requested,
      long token,
      String nodeName,
      JobOutcome outcome,
      long durationMs,
      String failure) {
    public Run with(JobOutcome newOutcome, long newDurationMs, String newFailure) {
      return new Run(timeMs, requested, token, nodeName, newOutcome, newDurationMs, newFailure);
    }

    public void write(Out out) {
      out.number(timeMs).flag(requested).number(token).text(nodeName).constant(outcome);
      out.number(durationMs).optionalText(failure);
    }

    public static Run read(In in) {
      return new Run(
          in.number(),
          in.flag(),
          in.number(),
          in.text(),
          in.constant(JobOutcome.values()),
          in.number(),
          in.optionalText());
    }
  }

  /**
   * The last runs of a job, newest first.
   *
   * @param schedule the expression and the zone; empty if no node has stored them
   * @param requestedMs the wall-clock time of a request that is waiting, or 0
   */
  public record Runs(
      String cluster, String job, String schedule, long requestedMs, List<Run> runs) {
    public void write(Out out) {
      out.text(cluster).text(job).text(schedule).number(requestedMs).list(runs, Run::write);
    }

    static Runs read(In in) {
      return new Runs(
          in.text(), in.text(), in.text(), in.number(), in.list(Protocol.JOB_RUNS_MAX, Run::read));
    }
  }

  /**
   * A node, and the number of entries that end with its session.
   *
   * @param maps the first {@link #MAPS_MAX} of the maps that have such entries
   */
  public record Owner(Node node, long entries, List<String> maps) {
    public static final int MAPS_MAX = 10;

    public void write(Out out) {
      node.write(out);
      out.number(entries).list(maps, (map, same) -> same.text(map));
    }

    static Owner read(In in) {
      return new Owner(Node.read(in), in.number(), in.list(MAPS_MAX, In::text));
    }
  }

  /**
   * An entry of a map.
   *
   * @param nodeName the node with whose session it ends, or null
   */
  public record OwnedEntry(Entry entry, String nodeName) {
    public void write(Out out) {
      entry.write(out);
      out.optionalText(nodeName);
    }

    static OwnedEntry read(In in) {
      return new OwnedEntry(Entry.read(in), in.optionalText());
    }
  }
}
