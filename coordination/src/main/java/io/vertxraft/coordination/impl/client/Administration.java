package io.vertxraft.coordination.impl.client;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.format.Capability;
import java.util.List;

/**
 * An operator's view of a group, through a {@link RaftNode} or a {@link RaftClient}. It needs no
 * hello, and is thread-safe. Refusals fail with a {@link CoordinationException}.
 */
public final class Administration {
  private final RaftCommands group;

  public Administration(RaftCommands group) {
    this.group = group;
  }

  /**
   * The result of {@link #release}.
   *
   * @param holder the lock as it was found; null if it was free
   * @param status REVOKING if the holder has been asked to release it, OK if a lock delay was
   *     ended, UNMET if it was free or has changed hands meanwhile; null for a dry run
   */
  public record Released(Views.Holder holder, Reply.Status status) {}

  /** Reads the page at a cursor, or the first page if that is null. */
  public <T> Future<Page<T>> read(Consistency consistency, Query<T> query, Bytes cursor) {
    return group.read(consistency, query.encode(cursor)).map(bytes -> Page.decode(query, bytes));
  }

  /** Reads all pages; see {@link Page#all}. */
  public <T> Future<Page<T>> readAll(Consistency consistency, Query<T> query) {
    return Page.all(cursor -> read(consistency, query, cursor));
  }

  public Future<Views.Summary> summary() {
    return read(Consistency.LINEARIZABLE, new Query.Summary(), null).map(Page::first);
  }

  /**
   * Revokes the current grant of a lock. A holder that is connected releases it within a round
   * trip, a singleton or leader after it has stopped, and an unreachable holder with its session.
   */
  public Future<Released> release(String cluster, LockKind kind, String name, boolean dryRun) {
    return readAll(Consistency.LINEARIZABLE, new Query.Holders(cluster, name))
        .compose(
            page -> {
              Views.Holder holder =
                  page.items().stream().filter(one -> one.kind() == kind).findAny().orElse(null);
              if (dryRun || holder == null) {
                return Future.succeededFuture(
                    new Released(holder, dryRun ? null : Reply.Status.UNMET));
              }
              return apply(new Op.Release(cluster, kind, name, holder.token()))
                  .map(reply -> new Released(holder, reply.status()));
            });
  }

  /** Changes the limits, of which 0 keeps the current value, and returns those now in force. */
  public Future<Limits> setLimits(long stateBytesMax, long waitersMax) {
    return apply(new Op.SetLimits(new Limits(stateBytesMax, waitersMax)))
        .compose(done -> summary())
        .map(Views.Summary::limits);
  }

  /** Raises the revision by an amount, and returns the new one. */
  public Future<Long> bumpRevision(long amount) {
    return apply(new Op.BumpRevision(amount)).map(Reply::value);
  }

  /** Deletes a job's history; see {@link Op.ForgetJob}. */
  public Future<Reply.Status> forgetJob(String cluster, String job) {
    return apply(new Op.ForgetJob(cluster, job)).map(Reply::status);
  }

  /** Requests an extra run of a job; see {@link Op.RequestRun}. */
  public Future<Reply.Status> runNow(String cluster, String job, long wallMs) {
    return apply(new Op.RequestRun(cluster, job, wallMs)).map(Reply::status);
  }

  /** Tells the run of a job to stop; see {@link Op.EndRun}. */
  public Future<Reply.Status> endRun(String cluster, String job, long token) {
    return apply(new Op.EndRun(cluster, job, token)).map(Reply::status);
  }

  /** See {@link Op.SetQuota}. */
  public Future<Void> setQuota(String cluster, String map, long bytesMax) {
    return apply(new Op.SetQuota(cluster, map, bytesMax)).mapEmpty();
  }

  /**
   * Deletes the maps, counters, jobs and quotas of a cluster. Returns OK, or BUSY if it has a node.
   */
  public Future<Reply.Status> forgetCluster(String cluster) {
    Promise<Reply.Status> done = Promise.promise();
    forgetRest(new Op.ForgetCluster(cluster), done);
    return done.future();
  }

  private void forgetRest(Op.ForgetCluster op, Promise<Reply.Status> done) {
    apply(op)
        .onComplete(
            reply -> {
              if (reply.status() == Reply.Status.QUEUED) {
                forgetRest(op, done);
              } else {
                done.complete(reply.status());
              }
            },
            done::fail);
  }

  /** A voter of an earlier release stops at an operation that it does not know. */
  private Future<Reply> apply(Op.Administrative op) {
    return op.formatVersion() == Capability.FIRST_FORMAT
        ? send(op)
        : send(new Op.SetLimits(new Limits(0, 0)))
            .compose(
                unchanged ->
                    unchanged.previous() < op.formatVersion()
                        ? Future.failedFuture(Protocol.notFinalized())
                        : send(op));
  }

  private Future<Reply> send(Op.Administrative op) {
    return group
        .apply(Protocol.encode(List.of(op)))
        .map(answer -> Protocol.decodeReplies(answer).get(0))
        .compose(
            reply ->
                reply.refusal() == null
                    ? Future.succeededFuture(reply)
                    : Future.failedFuture(reply.refusal()));
  }
}
