package io.vertxraft.runtime.host.registry;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.model.IdStatus;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.Registration.Phase;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.RegistryMessages.Applied;
import io.vertxraft.runtime.host.wire.RegistryMessages.Apply;
import io.vertxraft.runtime.host.wire.RegistryOperation;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Serves {@link RegistryClient}s from this host's replica of the registry. Confined to the host's
 * context.
 */
public final class RegistryServer {
  private final HostParts parts;
  private final LifecycleCalls calls;

  RegistryServer(HostParts parts, LifecycleCalls calls) {
    this.parts = parts;
    this.calls = calls;
  }

  /** Returns the running replica of the present registry, or null. */
  Replica replica() {
    Replica own = parts.replicas().get(Roster.REGISTRY);
    return own != null && own.node() != null && own.identity() == parts.roster().registry()
        ? own
        : null;
  }

  /** Returns the state of {@link #replica()}. */
  RegistryState state() {
    return (RegistryState) replica().node().stateMachine();
  }

  public Future<Applied> serve(Apply request) {
    Replica own = replica();
    if (own == null || own.identity() != request.registry()) {
      throw LifecycleErrors.rejected(
          Rejected.Reason.NOT_LEADER, parts.nodeId() + " runs no replica of it");
    }
    RegistryState state = state();
    if (!state.roster().exists()) {
      return begin(own).compose(begun -> serve(request));
    }
    List<RegistryOperation> operations = request.operations();
    Future<List<Optional<IdStatus>>> results =
        own.view().ready()
                && state.roster().version() >= request.version()
                && operations.stream().allMatch(state::knows)
            ? Future.succeededFuture(operations.stream().map(state::result).toList())
            : commit(own, operations)
                .map(reply -> RegistryOperation.decodeResults(new JsonArray(reply)));
    return results.map(
        done -> {
          Roster roster = state.roster();
          Future<Void> unused = parts.cluster().adopt(roster);
          return new Applied(
              done,
              members(own),
              roster.version() > request.version() ? roster : Roster.NONE,
              lineage(own, operations, done));
        });
  }

  /** Returns the registry's terms if the caller needs them; see {@link FollowedHistory}. */
  private static Lineage lineage(
      Replica own, List<RegistryOperation> operations, List<Optional<IdStatus>> results) {
    if (operations.stream().noneMatch(RegistryOperation.Enrol.class::isInstance)
        && results.stream().flatMap(Optional::stream).noneMatch(id -> id.phase() == Phase.ENDED)) {
      return Lineage.NONE;
    }
    ReplicaView view = own.view();
    // Only a ready leader's last term is certainly committed.
    if (!view.ready()) {
      throw LifecycleErrors.rejected(Rejected.Reason.NOT_LEADER, "its leader is changing");
    }
    return view.lineage();
  }

  private static List<String> members(Replica own) {
    return Stream.of(own.view().configuration(), own.view().committed())
        .flatMap(entry -> entry.members().stream())
        .map(MembershipEntry.Member::id)
        .distinct()
        .toList();
  }

  private Future<Buffer> commit(Replica own, List<RegistryOperation> operations) {
    return calls.here(own.node().apply(RegistryOperation.encode(operations).toBuffer()));
  }

  /** Commits the roster that all nodes have accepted. The state ignores a repetition. */
  private Future<Buffer> begin(Replica own) {
    if (parts.roster().version() < Roster.ACCEPTED) {
      throw LifecycleErrors.rejected(Rejected.Reason.NOT_LEADER, "it is starting");
    }
    return commit(own, List.of(new RegistryOperation.Begin(parts.roster())));
  }
}
