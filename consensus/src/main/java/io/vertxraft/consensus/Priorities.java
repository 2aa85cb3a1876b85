package io.vertxraft.consensus;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;

/**
 * Election priorities. A member delays its campaign by one election timeout for each distinct
 * higher priority among the voters, so that preferred members campaign first but cannot block an
 * election. Priority 0 never campaigns. A member with a full disk, or a failed or isolated state
 * machine, campaigns after all others. So does a witness, whatever its priority.
 */
final class Priorities {
  static final int DEFAULT = 1;

  private final CoreSettings settings;
  private final MembershipLog memberships;
  private final Witnesses witnesses;

  /** Null unless this member belongs to a host. */
  private NodeLiveness host;

  Priorities(CoreSettings settings, MembershipLog memberships, Witnesses witnesses) {
    this.witnesses = witnesses;
    this.settings = settings;
    this.memberships = memberships;
  }

  void follow(NodeLiveness nodes) {
    host = nodes;
  }

  /** Returns a member's priority from the host, the options, or the configuration in force. */
  int of(String nodeId) {
    if (witnesses.contains(nodeId)) {
      return DEFAULT;
    }
    Integer set = settings.priorities().get(nodeId);
    MembershipEntry.Member member = set == null ? memberships.inForce().member(nodeId) : null;
    int known = set != null ? set : member == null ? DEFAULT : member.priority();
    return host == null ? known : host.priority(nodeId, known);
  }

  /** Returns whether this member's priority allows it to lead. A group's only member always may. */
  boolean mayLead() {
    Configuration logged = memberships.configuration();
    return of(settings.nodeId()) > 0 || (logged != null && logged.members().size() == 1);
  }

  /** Returns how many election timeouts this member waits before it campaigns. */
  int timeoutsToWait(Configuration configuration, boolean diskLow) {
    int own = of(settings.nodeId());
    return (int)
        configuration.members().stream()
            .filter(id -> configuration.isVoter(id) && !id.equals(settings.nodeId()))
            .filter(id -> !witnesses.contains(id))
            .mapToInt(this::of)
            .filter(other -> (diskLow || witnesses.isLocal()) ? other > 0 : other > own)
            .distinct()
            .count();
  }
}
