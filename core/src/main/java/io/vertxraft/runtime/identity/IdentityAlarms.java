package io.vertxraft.runtime.identity;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.events.Alarms;
import io.vertxraft.runtime.peers.CurrentMembers;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Raises the alarms of other groups that use this group's name, and of directories that the group
 * cannot rely on. Confined to the node's context.
 */
final class IdentityAlarms {
  private static final int LOOKS_WHILE_EMPTY = 4;

  private final MemberContext parts;
  private final RaftCore core;
  private final Alarms alarms;
  private final StartupHandshake handshake;
  private Set<String> reportedStrangers = Set.of();
  private int looksWhileForgotten;

  IdentityAlarms(MemberContext parts, StartupHandshake handshake) {
    this.parts = parts;
    this.core = parts.core();
    this.alarms = parts.alarms();
    this.handshake = handshake;
  }

  void check() {
    checkStrangers();
    checkDirectory();
    checkBindings();
  }

  private void checkStrangers() {
    long now = parts.scheduler().nanoTime();
    Map<String, String> texts = handshake.alarms();
    for (String id : reportedStrangers) {
      if (!texts.containsKey(id)) {
        alarms.clear(
            RaftAlarm.OTHER_GROUP,
            id,
            () -> "no more messages from another group arrive under the id " + id);
      }
    }
    texts.forEach((id, text) -> alarms.raise(RaftAlarm.OTHER_GROUP, id, now, text));
    reportedStrangers = texts.keySet();
    alarms.report(
        RaftAlarm.SPLIT_BRAIN, handshake.splitBrain(), "the other group is no longer heard");
  }

  private void checkDirectory() {
    boolean hasForgotten =
        core.handshake().hasForgotten()
            && CurrentMembers.state(parts.options(), core) != NodeState.WAITING;
    // On its first start, a member may learn of its group just before it receives an entry.
    looksWhileForgotten = hasForgotten ? Math.min(looksWhileForgotten + 1, LOOKS_WHILE_EMPTY) : 0;
    boolean isSure =
        hasForgotten && (looksWhileForgotten == LOOKS_WHILE_EMPTY || !core.handshake().isNew());
    if (isSure) {
      alarms.raise(
          RaftAlarm.DISK_FORGOT,
          format(
              "the storage directory of %s is empty or outdated, but its group has data: it"
                  + " does not vote until the leader has caught it up; %s",
              core.nodeId(),
              Objects.requireNonNullElse(
                  parts.addresses().ignoredLeader(),
                  "no action is needed while a quorum of the other members is running")));
    } else if (!hasForgotten) {
      alarms.clear(RaftAlarm.DISK_FORGOT, null, () -> core.nodeId() + " has caught up");
    }
  }

  private void checkBindings() {
    boolean isUnbound =
        core.handshake().incarnation() != 0
            && !core.bootstrap().awaitsFirstEntry()
            // A node that has joined later is only replaying the entries of such a time.
            && !core.bootstrap().knowsOfGroup()
            && !core.log().memberships().inForce().isBound();
    if (isUnbound) {
      alarms.raise(
          RaftAlarm.MEMBERS_UNBOUND,
          "the group has not recorded the storage directories of its voters, so the loss of one disk"
              + " can lose acknowledged writes: run all members at the same time, on this release,"
              + " and replace no disk until this alarm has ended");
    } else {
      alarms.clear(
          RaftAlarm.MEMBERS_UNBOUND, null, () -> "all voters are bound to their directories");
    }
  }
}
