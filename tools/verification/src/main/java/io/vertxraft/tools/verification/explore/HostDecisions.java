package io.vertxraft.tools.verification.explore;

import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.node.ReplicaControl.Standing;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;

/**
 * The rules by which a host deletes and creates replicas. They are the host's own methods, which
 * are called by reflection because they are not public.
 */
final class HostDecisions {
  private static final String PACKAGE = "io.vertxraft.runtime.host.";
  private static final long IDENTITY = 1;

  private HostDecisions() {}

  /** Returns the answer of a replica to an audit. */
  static HostCall.Proof proof(RaftCore core) {
    Standing own = standing(core);
    return new HostCall.Proof(own.leaderTerm(), own.committedIndex(), members(own.committed()));
  }

  /** Returns the members of a configuration, without those that have left. */
  static List<String> members(MembershipEntry configuration) {
    return configuration.members().stream()
        .filter(member -> !configuration.hasLeft(member))
        .map(MembershipEntry.Member::id)
        .toList();
  }

  static boolean provesRemoval(HostCall.Proof proof, RaftCore core, Tenancy tenancy) {
    Object held =
        create(
            "model.Holding$Held",
            IDENTITY,
            null,
            false,
            proof.leaderTerm(),
            null,
            proof.index(),
            proof.members(),
            List.of(),
            false,
            false,
            Lineage.NONE);
    return ask(
        "lifecycle.ReplicaAudit",
        "provesRemoval",
        null,
        held,
        core.nodeId(),
        tenancy.admission(),
        standing(core));
  }

  /** Returns whether a member would request a replica for a node that has none. */
  static boolean requests(RaftCore core, String nodeId) {
    Standing own = standing(core);
    return own.leaderTerm() != 0
        && ask("lifecycle.ReplicaJoins", "stays", null, own.committed(), nodeId);
  }

  /** Returns whether a node without a replica obeys a request for one. */
  static boolean admits(HostCall.Join join, Tenancy tenancy) {
    Object tombstone =
        create("model.Tombstone", IDENTITY, tenancy.removal(), null, false, LogHistory.UNKNOWN);
    return !ask("model.Tombstone", "outdates", tombstone, IDENTITY, join.admission());
  }

  private static Standing standing(RaftCore core) {
    MembershipLog log = core.log().memberships();
    return new Standing(
        IDENTITY,
        core.isLeader() && core.hasCommitted() ? core.term() : 0,
        core.log().lastTerm(),
        log.committedIndex(core.commitIndex()),
        log.at(core.commitIndex()),
        log.index(),
        log.inForce(),
        core.histories().own());
  }

  private static Object create(String type, Object... components) {
    try {
      Constructor<?> constructor =
          Arrays.stream(Class.forName(PACKAGE + type).getDeclaredConstructors())
              .filter(each -> each.getParameterCount() == components.length)
              .findFirst()
              .orElseThrow(NoSuchMethodException::new);
      constructor.setAccessible(true);
      return constructor.newInstance(components);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create the host's " + type, e);
    }
  }

  private static boolean ask(String type, String name, Object target, Object... arguments) {
    try {
      Method method =
          Arrays.stream(Class.forName(PACKAGE + type).getDeclaredMethods())
              .filter(each -> each.getName().equals(name))
              .findFirst()
              .orElseThrow(NoSuchMethodException::new);
      method.setAccessible(true);
      return (Boolean) method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot call the host's " + type + "." + name, e);
    }
  }
}
