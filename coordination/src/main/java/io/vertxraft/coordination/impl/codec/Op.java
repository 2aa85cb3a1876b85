package io.vertxraft.coordination.impl.codec;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.JobOutcome;
import io.vertxraft.coordination.impl.format.Capability;
import java.util.List;

/**
 * An operation that changes the state. Except for {@link Hello} and the {@link Administrative}
 * ones, it needs a session that has sent {@link Hello}, and acts in that session's cluster.
 */
public sealed interface Op {
  /** Writes the kind and the fields. */
  void write(Out out);

  /**
   * Checks the sizes and ranges of the fields, on the client and again on the voters.
   *
   * @throws CoordinationException naming the field, its value and the limit
   */
  default void check() {}

  /** Returns whether the reply may contain the value of an entry. */
  default boolean returnsValue() {
    return false;
  }

  /** Returns the format version that the group must have. */
  default int formatVersion() {
    return Capability.FIRST_FORMAT;
  }

  /** An operation that format version 1 has added. */
  sealed interface OfFormat1 extends Op {
    @Override
    default int formatVersion() {
      return Capability.FURTHER_OPERATIONS.formatVersion();
    }
  }

  /** An operation on shared data, which has the same meaning in any session of the cluster. */
  sealed interface Data extends Op {}

  /** An operator's command, which needs no session. */
  sealed interface Administrative extends Op {}

  static Op read(In in) {
    return read(in.u8(), in);
  }

  private static Op read(int kind, In in) {
    return switch (kind) {
      case 1 -> new Hello(in.text(), in.text(), in.text(), in.flag());
      case 2 ->
          new Lock(in.constant(LockKind.values()), in.text(), in.number(), in.flag(), in.number());
      case 3 -> new Cancel(in.number());
      case 4 -> new Unlock(in.number());
      case 5 -> new Add(in.text(), in.number());
      case 6 -> new CompareAndSet(in.text(), in.number(), in.number());
      case 7 ->
          new Put(in.text(), in.bytes(), in.bytes(), in.number(), Condition.read(in), in.flag());
      case 8 -> new Remove(in.text(), in.bytes(), Condition.read(in), in.flag());
      case 9 -> new Clear(in.text());
      case 10 -> new NodeInfo(in.bytes());
      case 11 -> new Register(Registration.readAll(in));
      case 12 -> new Unregister(Registration.readAll(in));
      case 13 -> new Claim(in.text(), in.upTo(Long.MAX_VALUE), in.flag(), in.flag());
      case 14 -> new Done(in.text(), in.number());
      case 15 -> new Release(in.text(), in.constant(LockKind.values()), in.text(), in.number());
      case 16 -> new SetLimits(Limits.read(in));
      case 17 -> new BumpRevision(in.number());
      case 18 -> new ForgetJob(in.text(), in.text());
      case 19 -> new Raise(in.number(), in.number());
      case 20 ->
          new Bound(
              in.flag(),
              in.optionalText(),
              in.constant(LockKind.values()),
              in.number(),
              readMapWrite(in));
      case 21 -> new SetQuota(in.text(), in.optionalText(), in.upTo(Long.MAX_VALUE));
      case 22 -> new ForgetCluster(in.text());
      case 23 ->
          new StartRun(
              new Claim(in.text(), in.upTo(Long.MAX_VALUE), in.flag(), in.flag()),
              in.text(),
              in.flag());
      case 24 ->
          new FinishRun(
              in.text(),
              in.number(),
              in.constant(JobOutcome.values()),
              in.flag(),
              in.optionalText());
      case 25 -> new RequestRun(in.text(), in.text(), in.upTo(Long.MAX_VALUE));
      case 26 -> new EndRun(in.text(), in.text(), in.number());
      default -> throw in.malformed("unknown operation " + kind);
    };
  }

  private static Data readMapWrite(In in) {
    int kind = in.u8();
    if (kind < 7 || kind > 9) {
      throw in.malformed("operation " + kind + " is no write to a map");
    }
    return (Data) read(kind, in);
  }

  /**
   * Starts a session, and ends an older one of the same node. Replies OK with the revision.
   *
   * @param clustered whether the node is a member of a Vert.x cluster; only those cause events
   */
  record Hello(String cluster, String nodeId, String nodeName, boolean clustered) implements Op {
    @Override
    public void write(Out out) {
      out.u8(1).text(cluster).text(nodeId).text(nodeName).flag(clustered);
    }

    @Override
    public void check() {
      Protocol.checkName("clusterName", cluster);
      Protocol.checkName("node id", nodeId);
      Protocol.checkName("nodeName", nodeName);
    }
  }

  /**
   * Requests a lock. Replies GRANTED with the token, QUEUED, or BUSY if it may not wait.
   *
   * @param request identifies the request within its session
   */
  record Lock(LockKind kind, String name, long request, boolean waits, long lockDelayMs)
      implements Op {
    @Override
    public void write(Out out) {
      out.u8(2).constant(kind).text(name).number(request).flag(waits).number(lockDelayMs);
    }

    @Override
    public void check() {
      Protocol.checkName(kind.word() + " name", name);
      Protocol.checkDuration("lockDelayMs", lockDelayMs);
    }
  }

  /** Leaves a lock's queue. Replies OK, or GRANTED with the token if the grant came first. */
  record Cancel(long request) implements Op {
    @Override
    public void write(Out out) {
      out.u8(3).number(request);
    }
  }

  /** Frees a grant or a place in a queue. Replies OK, or UNMET if the request has neither. */
  record Unlock(long request) implements Op {
    @Override
    public void write(Out out) {
      out.u8(4).number(request);
    }
  }

  /** Adds to a counter. Replies OK with the new and the previous value. */
  record Add(String name, long delta) implements Data {
    @Override
    public void write(Out out) {
      out.u8(5).text(name).number(delta);
    }

    @Override
    public void check() {
      Protocol.checkName("counter name", name);
    }
  }

  /** Sets a counter that has the expected value. Replies OK or UNMET, with both values. */
  record CompareAndSet(String name, long expected, long value) implements Data {
    @Override
    public void write(Out out) {
      out.u8(6).text(name).number(expected).number(value);
    }

    @Override
    public void check() {
      Protocol.checkName("counter name", name);
    }
  }

  /**
   * Writes an entry. Replies OK with the new version, or UNMET; both with the previous version (0
   * for none), and with the previous value if {@code returnsValue}.
   *
   * @param ttlMs 0 for an entry that does not expire
   */
  record Put(
      String map, Bytes key, Bytes value, long ttlMs, Condition condition, boolean returnsValue)
      implements Data {
    @Override
    public void write(Out out) {
      condition.write(out.u8(7).text(map).bytes(key).bytes(value).number(ttlMs));
      out.flag(returnsValue);
    }

    @Override
    public void check() {
      Protocol.checkKey(map, key);
      Protocol.checkValue(map, key, value);
      Protocol.checkValue(map, key, condition.value());
      Protocol.checkDuration("ttlMs", ttlMs);
    }
  }

  /** Removes an entry. Replies like {@link Put}; UNMET also if there is no entry. */
  record Remove(String map, Bytes key, Condition condition, boolean returnsValue) implements Data {
    @Override
    public void write(Out out) {
      condition.write(out.u8(8).text(map).bytes(key));
      out.flag(returnsValue);
    }

    @Override
    public void check() {
      Protocol.checkKey(map, key);
      Protocol.checkValue(map, key, condition.value());
    }
  }

  /** Removes all entries of a map. Replies OK with their number. */
  record Clear(String map) implements Data {
    @Override
    public void write(Out out) {
      out.u8(9).text(map);
    }

    @Override
    public void check() {
      Protocol.checkName("map name", map);
    }
  }

  /** Sets the opaque description of the session's node. Replies OK with the revision. */
  record NodeInfo(Bytes info) implements Op {
    @Override
    public void write(Out out) {
      out.u8(10).bytes(info);
    }

    @Override
    public void check() {
      if (info.length() > Protocol.NODE_INFO_BYTES_MAX) {
        throw Protocol.tooLarge(
            format(
                "node info of %d bytes exceeds %d", info.length(), Protocol.NODE_INFO_BYTES_MAX));
      }
    }
  }

  /** Adds consumers of the session's node, all or none. Replies OK with the revision. */
  record Register(List<Registration> registrations) implements Op {
    @Override
    public void write(Out out) {
      out.u8(11).list(registrations, Registration::write);
    }

    @Override
    public void check() {
      checkAll(registrations);
    }
  }

  /** Removes consumers of the session's node. Replies OK with the revision. */
  record Unregister(List<Registration> registrations) implements Op {
    @Override
    public void write(Out out) {
      out.u8(12).list(registrations, Registration::write);
    }

    @Override
    public void check() {
      checkAll(registrations);
    }
  }

  private static void checkAll(List<Registration> registrations) {
    if (registrations.size() > Protocol.REGISTRATIONS_MAX) {
      throw Protocol.tooLarge(
          format("%d registrations exceed %d", registrations.size(), Protocol.REGISTRATIONS_MAX));
    }
    registrations.forEach(registration -> Protocol.checkName("address", registration.address()));
  }

  /**
   * Claims the run of a job that is due at a wall-clock time. Replies GRANTED with the token, BUSY
   * while a run is in progress, or UNMET if this run or a later one is done.
   *
   * @param catchUp whether the run was due before the node scheduled the job. A job that the group
   *     does not know yet then starts after that time
   */
  record Claim(String job, long dueMs, boolean atMostOnce, boolean catchUp) implements Op {
    @Override
    public void write(Out out) {
      out.u8(13).text(job).number(dueMs).flag(atMostOnce).flag(catchUp);
    }

    @Override
    public void check() {
      Protocol.checkName("job name", job);
    }
  }

  /** Completes the run with this token. Replies OK, or UNMET if the session does not have it. */
  record Done(String job, long token) implements Op {
    @Override
    public void write(Out out) {
      out.u8(14).text(job).number(token);
    }
  }

  /**
   * Revokes a lock. Replies REVOKING with the token: the lock passes on when its holder
   * acknowledges or its session ends. Replies OK if it ends a lock delay, and UNMET otherwise.
   *
   * @param token the grant to revoke, or 0 for any
   */
  record Release(String cluster, LockKind kind, String name, long token) implements Administrative {
    @Override
    public void write(Out out) {
      out.u8(15).text(cluster).constant(kind).text(name).number(token);
    }
  }

  /** Changes the limits; a field of 0 keeps its value. Replies OK with the revision. */
  record SetLimits(Limits limits) implements Administrative {
    @Override
    public void write(Out out) {
      limits.write(out.u8(16));
    }

    @Override
    public void check() {
      if (limits.stateBytesMax() < 0 || limits.waitersMax() < 0) {
        throw new CoordinationException(
            Reason.INVALID,
            format(
                "stateBytesMax is %d and waitersMax is %d; neither may be negative",
                limits.stateBytesMax(), limits.waitersMax()));
      }
    }
  }

  /** Raises the revision by an amount. Replies OK with the new revision. */
  record BumpRevision(long amount) implements Administrative {
    @Override
    public void write(Out out) {
      out.u8(17).number(amount);
    }
  }

  /** Deletes the history of a job. Replies OK, BUSY during a run, or UNMET if there is none. */
  record ForgetJob(String cluster, String job) implements Administrative {
    @Override
    public void write(Out out) {
      out.u8(18).text(cluster).text(job);
    }
  }

  /**
   * Keeps the revision above those of any history that the group has lost. Replies OK with the
   * revision.
   *
   * @param seen the highest revision that the node has ever seen
   * @param wallMs the node's clock; 0 only to read the revision
   */
  record Raise(long seen, long wallMs) implements Administrative, OfFormat1 {
    @Override
    public void write(Out out) {
      out.u8(19).number(seen).number(wallMs);
    }
  }

  /**
   * A write to a map that depends on its session, and replies like it.
   *
   * @param ephemeral whether the entry ends with the session
   * @param lock null, or a lock that must be held with {@code token}; otherwise the write is
   *     refused with LOCK_LOST
   */
  record Bound(boolean ephemeral, String lock, LockKind kind, long token, Data change)
      implements Data, OfFormat1 {
    @Override
    public void write(Out out) {
      change.write(out.u8(20).flag(ephemeral).optionalText(lock).constant(kind).number(token));
    }

    @Override
    public void check() {
      change.check();
    }

    @Override
    public boolean returnsValue() {
      return change.returnsValue();
    }
  }

  /**
   * Limits the size of a map, or of all maps and counters of a cluster if {@code map} is null. 0
   * removes the limit. Replies OK with the revision.
   */
  record SetQuota(String cluster, String map, long bytesMax) implements Administrative, OfFormat1 {
    @Override
    public void write(Out out) {
      out.u8(21).text(cluster).optionalText(map).number(bytesMax);
    }

    @Override
    public void check() {
      Protocol.checkName("clusterName", cluster);
      Protocol.checkName("map name", map == null ? "" : map);
    }
  }

  /**
   * Deletes a part of a cluster's data. Replies QUEUED if more is left, OK if nothing is, and BUSY
   * if the cluster has a node.
   */
  record ForgetCluster(String cluster) implements Administrative, OfFormat1 {
    @Override
    public void write(Out out) {
      out.u8(22).text(cluster);
    }
  }

  /**
   * Claims a requested run, else the one that is due, else an interrupted one. Replies like {@link
   * Claim}; a grant has the {@link Views.Run} as its bytes.
   *
   * @param claim its due time is 0 if the node knows of no run that is due
   * @param schedule if it differs from the stored one, the job catches up as little as a new one.
   *     If that skips a time, UNMET has the former schedule as its bytes
   * @param first whether the node has just started the job; later claims replace no schedule
   */
  record StartRun(Claim claim, String schedule, boolean first) implements OfFormat1 {
    @Override
    public void write(Out out) {
      out.u8(23).text(claim.job).number(claim.dueMs).flag(claim.atMostOnce).flag(claim.catchUp);
      out.text(schedule).flag(first);
    }

    @Override
    public void check() {
      claim.check();
      Protocol.checkName("schedule", schedule);
    }
  }

  /**
   * Gives up the claim with this token. Replies like {@link Done}.
   *
   * @param started whether the task was called; if not, even a run that is at most once is still
   *     owed after an interruption
   * @param failure may be null
   */
  record FinishRun(String job, long token, JobOutcome outcome, boolean started, String failure)
      implements OfFormat1 {
    @Override
    public void write(Out out) {
      out.u8(24).text(job).number(token).constant(outcome).flag(started).optionalText(failure);
    }

    @Override
    public void check() {
      Protocol.checkName("failure", failure == null ? "" : failure);
    }
  }

  /** Requests an extra run, for a wall-clock time. Replies OK, or UNMET for an unknown job. */
  record RequestRun(String cluster, String job, long wallMs)
      implements Administrative, Data, OfFormat1 {
    @Override
    public void write(Out out) {
      out.u8(25).text(cluster).text(job).number(wallMs);
    }

    @Override
    public void check() {
      Protocol.checkName("job name", job);
    }
  }

  /**
   * Tells a run to stop for good. Replies REVOKING with the token: the claim ends when its node
   * acknowledges or its session ends. Replies UNMET if there is no such run.
   *
   * @param token the run to end, or 0 for any
   */
  record EndRun(String cluster, String job, long token) implements Administrative, OfFormat1 {
    @Override
    public void write(Out out) {
      out.u8(26).text(cluster).text(job).number(token);
    }
  }
}
