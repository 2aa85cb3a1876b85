package io.vertxraft.runtime.host.registry;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.link.KnownCluster;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.Replica;
import java.util.List;
import java.util.stream.Stream;

/**
 * Serves {@link RegistryClient}s from this host's replica of the registry. Confined to the host's
 * context.
 */
final class RegistryServer {
  private final HostParts parts;
  private final LifecycleCalls calls;

  RegistryServer(HostParts parts, LifecycleCalls calls) {
    this.parts = parts;
    this.calls = calls;

    parts.calls().handle(RegistryClient.KIND, (from, request) -> serve(request));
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

  private Future<JsonObject> serve(JsonObject request) {
    Replica own = replica();
    if (own == null || own.identity() != request.getLong("registry")) {
      throw LifecycleErrors.rejected(
          Rejected.Reason.NOT_LEADER, parts.nodeId() + " runs no replica of it");
    }
    RegistryState state = state();
    long version = request.getLong("version");
    List<JsonObject> ops = JsonLists.objects(request.getJsonArray("ops"), op -> op);
    // An operation of a later release must not enter the log.
    ops.forEach(RegistryState.Operation::of);
    if (!state.roster().exists()) {
      return begin(own).compose(begun -> serve(request));
    }

    Future<JsonArray> results =
        own.view().ready()
                && state.roster().version() >= version
                && ops.stream().allMatch(state::knows)
            ? Future.succeededFuture(new JsonArray(ops.stream().map(state::result).toList()))
            : calls.here(own.node().apply(new JsonArray(ops).toBuffer())).map(JsonArray::new);
    return results.map(
        done -> {
          Roster roster = state.roster();
          JsonObject reply =
              JsonObject.of(
                  "results",
                  done,
                  "members",
                  new JsonArray(
                      Stream.of(own.view().configuration(), own.view().committed())
                          .flatMap(entry -> entry.members().stream())
                          .map(MembershipEntry.Member::id)
                          .distinct()
                          .toList()));
          return roster.version() > version
              ? reply.put(KnownCluster.ROSTER, roster.toJson())
              : reply;
        });
  }

  /** Commits the roster that all nodes have accepted. The state ignores a repetition. */
  private Future<Buffer> begin(Replica own) {
    if (parts.roster().version() < Roster.ACCEPTED) {
      throw LifecycleErrors.rejected(Rejected.Reason.NOT_LEADER, "it is starting");
    }
    JsonObject op =
        RegistryState.Operation.BEGIN.with(
            JsonObject.of(KnownCluster.ROSTER, parts.roster().toJson()));
    return calls.here(own.node().apply(JsonArray.of(op).toBuffer()));
  }
}
