package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.GroupInfo;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftHost;
import io.vertxraft.runtime.host.listing.GroupCensus;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.OperationMessages.Swept;
import io.vertxraft.runtime.host.wire.OperationMessages.SwitchMode;
import io.vertxraft.runtime.hosting.ReplicaView;

/** Executes {@link RaftHost#setReadOnly}. Confined to the host's context. */
public final class HostReadOnly {
  /** A sweep misses, or fails for, a group whose leadership moves meanwhile. */
  private static final int SWEEPS_MAX = 3;

  private final HostParts parts;
  private final GroupCensus census;
  private final ReplicaSweep sweep;

  HostReadOnly(HostParts parts, GroupCensus census) {
    this.parts = parts;
    this.census = census;
    this.sweep = new ReplicaSweep(parts);
  }

  public Future<Swept> batch(SwitchMode request) {
    boolean enabled = request.isReadOnly();
    return sweep.batch(
        request.after(), view -> mayDiffer(view, enabled), node -> node.setReadOnly(enabled));
  }

  /** Only a ready leader has certainly applied the last switch. */
  private static boolean mayDiffer(ReplicaView view, boolean enabled) {
    return view.readOnly() != enabled || view.leaderId() == null || (view.leads() && !view.ready());
  }

  Future<Void> set(boolean enabled) {
    return set(enabled, SWEEPS_MAX);
  }

  private Future<Void> set(boolean enabled, int sweeps) {
    return sweep
        .run(HostProtocol.SWITCH_MODE, after -> new SwitchMode(enabled, after))
        .compose(
            failures ->
                failures.isEmpty()
                    ? census.take().map(all -> missed(all, enabled))
                    : Future.succeededFuture(failures.get(0)))
        .compose(
            missed -> {
              if (missed == null) {
                return Future.succeededFuture();
              }
              return sweeps > 1
                  ? pause().compose(over -> set(enabled, sweeps - 1))
                  : incomplete(missed);
            });
  }

  /** Waits about as long as a leadership transfer takes. */
  private Future<Void> pause() {
    Promise<Void> over = Promise.promise();
    parts.scheduler().schedule(parts.electionTimeoutNanos() / 4, over::complete);
    return over.future();
  }

  /** Returns why a group may be in the other mode, such as a stopped one, or null. */
  private static String missed(GroupCensus.Result all, boolean enabled) {
    for (GroupInfo group : all.groups()) {
      if (group.leaderId() == null || !group.quorum().leaderReady()) {
        return format("group '%s' has no leader", group.groupId());
      } else if (group.quorum().readOnly() != enabled) {
        return format("group '%s' is in the other mode", group.groupId());
      }
    }
    return all.unreachable().isEmpty() ? null : all.unreachable().get(0) + " does not answer";
  }

  private static <T> Future<T> incomplete(String cause) {
    return Future.failedFuture(
        new Unknown(
            Unknown.Reason.FORWARD_LOST,
            format(
                "not every group may have switched (%s): list the read-only groups, or retry",
                cause),
            null));
  }
}
