package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.Member;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.OperationMessages.Duty;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Starts, awaits and cancels operations. A drain goes to the {@link NodeDuties} of its node, and
 * the others are {@linkplain RecordedOperations recorded}. Confined to the host's context.
 */
final class OperationCalls {
  private static final int BEGIN_TIMEOUTS = 10;

  private final HostParts parts;
  private final RecordedOperations recorded;
  private final NodeDuties duties;
  private final Set<Wait> waits = new LinkedHashSet<>();

  OperationCalls(HostParts parts, RecordedOperations recorded, NodeDuties duties) {
    this.duties = duties;
    this.recorded = recorded;
    this.parts = parts;
  }

  Future<DrainReport> begin(Kind kind, DrainOptions options) {
    options.validate();
    if (kind == Kind.REBALANCE && options.getNodeId() != null) {
      throw new IllegalArgumentException(
          format(
              "nodeId is '%s', but a rebalance concerns all nodes: remove it",
              options.getNodeId()));
    }
    if (kind != Kind.REBALANCE && options.getReplicaCount() > 0) {
      throw new IllegalArgumentException(
          format(
              "replicaCount is %d, but only a rebalance adds replicas: remove it",
              options.getReplicaCount()));
    }
    String nodeId = options.getNodeId() == null ? parts.nodeId() : options.getNodeId();
    requireKnown(nodeId);
    if (kind == Kind.DRAIN || parts.endpoint().isOlder(nodeId)) {
      requireUp(nodeId);
    }
    Duty duty = new Duty(kind, nodeId, options.isDryRun());
    long timeoutMs = BEGIN_TIMEOUTS * TimeUnit.NANOSECONDS.toMillis(parts.electionTimeoutNanos());
    Future<DrainReport> begun =
        kind == Kind.DRAIN
            ? parts.calls().call(nodeId, HostProtocol.BEGIN, duty, timeoutMs)
            : recorded.begin(duty, options.getReplicaCount());
    return begun.compose(report -> await(report, options));
  }

  private Future<DrainReport> await(DrainReport first, DrainOptions options) {
    return options.isDryRun() || options.getWaitMs() == 0
        ? Future.succeededFuture(first)
        : new Wait(first, options.getWaitMs()).start();
  }

  static String name(DrainReport report) {
    return report.kind() == Kind.REBALANCE
        ? "rebalance"
        : report.kind().name().toLowerCase(Locale.ROOT) + " of " + report.nodeId();
  }

  private List<String> nodesUp() {
    return parts.nodes().all().stream()
        .map(Member::getNodeId)
        .filter(parts.liveness()::isUp)
        .toList();
  }

  Future<Void> undrain(String nodeId) {
    requireKnown(nodeId);
    if (!parts.liveness().isUp(nodeId)
        && !parts.roster().excludes(nodeId)
        && !duties.hasPausedDecommission(nodeId)) {
      requireUp(nodeId);
    }
    return cancel(Kind.DRAIN, nodeId);
  }

  /** Cancels an operation on every node that is up. */
  Future<Void> cancel(Kind kind, String nodeId) {
    return Future.join(
            nodesUp().stream()
                .map(node -> parts.calls().call(node, HostProtocol.CANCEL, new Duty(kind, nodeId)))
                .toList())
        .mapEmpty();
  }

  void requireKnown(String nodeId) {
    if (parts.nodes().get(GroupIdentity.requireId("nodeId", nodeId)) == null) {
      throw new IllegalArgumentException(
          format(
              "node '%s' is not known to %s; expected one of %s",
              nodeId,
              parts.nodeId(),
              parts.nodes().all().stream().map(Member::getNodeId).toList()));
    }
  }

  void requireUp(String nodeId) {
    if (parts.endpoint().isOlder(nodeId)) {
      throw new Rejected(
          Rejected.Reason.VERSION_UNSUPPORTED,
          nodeId + " does not run a RaftHost: upgrade it first",
          null);
    }
    if (!parts.liveness().isUp(nodeId)) {
      throw new Rejected(
          Rejected.Reason.NODE_UNAVAILABLE,
          nodeId + " is down: start it, or decommission it if it is lost",
          null);
    }
  }

  /** Fails the calls that wait; their operations continue. */
  void close() {
    for (Wait wait : List.copyOf(waits)) {
      wait.end(
          new Unknown(
              Unknown.Reason.NODE_STOPPED,
              format(
                  "%s was closed before the %s had finished; it continues",
                  parts.nodeId(), name(wait.last)),
              null));
    }
  }

  /** Polls an operation until it has finished, also across a restart of its node. */
  private final class Wait {
    private final Promise<DrainReport> result = Promise.promise();
    private final long waitMs;

    private DrainReport last;
    private RaftScheduler.Timer deadline;

    Wait(DrainReport first, long waitMs) {
      this.last = first;
      this.waitMs = waitMs;
    }

    Future<DrainReport> start() {
      waits.add(this);
      deadline = parts.scheduler().schedule(TimeUnit.MILLISECONDS.toNanos(waitMs), this::expire);
      next();
      return result.future();
    }

    private void next() {
      if (last.finished()) {
        end(null);
      } else if (waits.contains(this)) {
        parts.scheduler().schedule(parts.electionTimeoutNanos() / 4, this::poll);
      }
    }

    private void poll() {
      Future<Optional<DrainReport>> report =
          last.kind() == Kind.DRAIN
              ? parts
                  .calls()
                  .call(last.nodeId(), HostProtocol.REPORT, new Duty(Kind.DRAIN, last.nodeId()))
              : recorded.poll(last);
      report.onComplete(
          (reply, cause) -> {
            if (cause == null && reply.isPresent()) {
              last = reply.get();
            } else if (cause == null) {
              end(
                  new Rejected(
                      Rejected.Reason.MEMBERSHIP_ENDED,
                      format("the %s was cancelled", name(last)),
                      null));
            }
            next();
          });
    }

    private void expire() {
      String problem =
          last.steps().stream()
              .filter(step -> step.problem() != null)
              .findFirst()
              .map(step -> format(" (group '%s': %s)", step.groupId(), step.problem()))
              .orElse("");
      end(
          new Unknown(
              Unknown.Reason.DEADLINE,
              format(
                  "the %s has not finished within waitMs = %d, and continues with %d steps left%s: follow it in the status of %s",
                  name(last),
                  waitMs,
                  last.remaining(),
                  problem,
                  parts.liveness().isUp(last.nodeId()) ? last.nodeId() : parts.nodeId()),
              null));
    }

    void end(RaftException failure) {
      if (waits.remove(this)) {
        deadline.cancel();
        result.complete(failure == null ? last : null, failure);
      }
    }
  }
}
