package io.vertxraft.runtime.identity;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.context.MemberContext;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Keeps track of nodes that belong to another group of the same name. Their messages are dropped
 * and reported, and have no effect on the traffic with this group's own member of the same id.
 * Confined to the node's context.
 *
 * <p>Startup fails, as for a wrong directory, only if the node has met no member of its own group,
 * and another group claims both it and a majority of its configured members.
 */
public final class ForeignGroups {
  /** The remedy for a wrong directory, which may be the only copy of another group's data. */
  static final String MOVE_AWAY =
      "start that node with the right directory, or move the wrong one away, keep it, and start"
          + " with an empty one";

  /** The id of an unsolicited message; no request uses it. */
  private static final long UNASKED = 0;

  /** Election timeouts for which a foreign node counts as active after its last message. */
  private static final int ACTIVE_TIMEOUTS = 2;

  /** Bounds the memory that foreign traffic can take. */
  private static final int NODES_MAX = 64;

  /** The foreign node of one id. */
  private static final class Foreigner {
    private long identity;
    private long heardAt;
    private long toldAt;

    /** Whether it has answered a request, which shows that it is at the member's address. */
    private boolean hasAnswered;

    /**
     * Whether this group's own member of that id has been heard since the foreign node appeared.
     */
    private boolean isBesideMember;
  }

  private final MemberContext parts;
  private final RaftCore core;
  private final MemberIdentity identity;
  private final Map<String, Foreigner> foreigners = new TreeMap<>();

  public ForeignGroups(MemberContext parts, MemberIdentity identity) {
    this.parts = parts;
    this.core = parts.core();
    this.identity = identity;
  }

  /** Records a message from this node's own group. */
  void heardOwn(String from) {
    Foreigner foreigner = foreigners.isEmpty() ? null : foreigners.get(from);
    if (foreigner != null && isActive(foreigner)) {
      foreigner.isBesideMember = true;
    } else if (foreigner != null) {
      foreigners.remove(from);
    }
  }

  /**
   * Records a message from another group. Notifies the sender, at most once per heartbeat interval,
   * if the sender is a leader or if this node leads a member of that id.
   */
  void heardForeign(String from, Origin sender, Message message) {
    long now = parts.scheduler().nanoTime();
    long pause = TimeUnit.MILLISECONDS.toNanos(parts.options().getHeartbeatIntervalMs());
    Foreigner foreigner = foreigners.get(from);
    if (foreigner == null) {
      if (foreigners.size() >= NODES_MAX) {
        return;
      }
      foreigner = new Foreigner();
      foreigner.toldAt = now - pause;
      foreigners.put(from, foreigner);
    }
    foreigner.hasAnswered =
        message instanceof IntroductionReply
            || (foreigner.hasAnswered
                && foreigner.identity == sender.groupId()
                && isActive(foreigner));
    foreigner.identity = sender.groupId();
    foreigner.heardAt = now;
    if (now - foreigner.toldAt < pause) {
      return;
    }
    if (core.isLeader()
        && core.configuration().isMember(from)
        && identity.origin().groupId() != 0) {
      foreigner.toldAt = now;
      MembershipEntry claim = core.log().memberships().at(core.commitIndex());
      parts
          .peers()
          .send(
              from,
              new IntroductionRequest(UNASKED, true, 0, false, claim, strays(sender.groupId())));
    } else if (MemberIdentity.isOfLeader(message)) {
      // The origin of any reply shows that leader that this node is not its member.
      foreigner.toldAt = now;
      parts.peers().send(from, core.introduce(UNASKED, from, 0));
    }
  }

  /** Returns the ids under which nodes of the given foreign group have recently replied. */
  private List<String> strays(long group) {
    return foreigners.entrySet().stream()
        .filter(entry -> entry.getValue().identity == group)
        .filter(entry -> entry.getValue().hasAnswered && isActive(entry.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean isActive(Foreigner foreigner) {
    long timeout = parts.electionTimeoutNanos();
    return parts.scheduler().nanoTime() - foreigner.heardAt <= ACTIVE_TIMEOUTS * timeout;
  }

  /** Returns why a node cannot be added with its current data, or null. */
  public String obstacle(String node) {
    Foreigner foreigner = foreigners.get(node);
    return foreigner == null
            || foreigner.isBesideMember
            || !isActive(foreigner)
            || isReplaceable(foreigner)
        ? null
        : format(
            "%s has data of another group of this name (identity %s): move its directory away and keep it",
            node, Origin.text(foreigner.identity));
  }

  /** A host deletes a replica that a forced recovery has left behind, once it is stopped. */
  private boolean isReplaceable(Foreigner foreigner) {
    return parts.shared().isHosted() && identity.ancestry().leftBehind(foreigner.identity);
  }

  /** Returns why a member's messages are dropped, or null. */
  String trouble(String member) {
    Foreigner foreigner = foreigners.get(member);
    if (foreigner == null || foreigner.isBesideMember) {
      return null;
    }
    if (identity.ancestry().leftBehind(foreigner.identity)) {
      return format(
          "its storage directory predates a forced recovery, in which %s: %s",
          identity.ancestry().words(),
          isReplaceable(foreigner)
              ? "copy what is still needed, then stop its replica, which deletes it"
              : "move it away, keep it for the writes that the recovery lost, and restart the node");
    }
    return format(
        "its storage directory belongs to another group '%s' (identity %s, here %s): correct the"
            + " address if that is another deployment; otherwise check which directory is the wrong one, and %s",
        parts.options().getGroupId(), Origin.text(foreigner.identity), ownIdentity(), MOVE_AWAY);
  }

  private String ownIdentity() {
    long own = identity.origin().groupId();
    return Origin.text(own == 0 ? core.log().memberships().inForce().groupId() : own);
  }

  /** Returns the alarm text for each foreign node by id, and forgets inactive nodes. */
  Map<String, String> alarms() {
    Map<String, String> alarms = new TreeMap<>();
    for (Iterator<Map.Entry<String, Foreigner>> all = foreigners.entrySet().iterator();
        all.hasNext(); ) {
      Map.Entry<String, Foreigner> entry = all.next();
      String id = entry.getKey();
      Foreigner foreigner = entry.getValue();
      if (core.configuration().isMember(id)
          && !foreigner.isBesideMember
          && missesTraffic(foreigner)) {
        alarms.put(id, id + " is ignored: " + trouble(id));
      } else if (isActive(foreigner)) {
        alarms.put(
            id,
            format(
                "%s of another group '%s' (identity %s, here %s) sends messages to %s, which ignores"
                    + " them: correct the address in that group, and give each deployment its own"
                    + " clusterId",
                id,
                parts.options().getGroupId(),
                Origin.text(foreigner.identity),
                ownIdentity(),
                core.nodeId()));
      } else {
        all.remove();
      }
    }
    return alarms;
  }

  /**
   * Followers exchange no messages, so a follower with a leader expects none from a silent node.
   */
  private boolean missesTraffic(Foreigner foreigner) {
    return isActive(foreigner) || core.isLeader() || core.leaderId() == null;
  }

  /**
   * Returns the error message for a node whose directory belongs to another group than its peers.
   */
  String wrongDirectory(long claimant) {
    String group = parts.options().getGroupId();
    String others =
        String.join(
            " and ",
            foreigners.entrySet().stream()
                .filter(entry -> entry.getValue().identity == claimant)
                .map(Map.Entry::getKey)
                .toList());
    return format(
        "the storage directory of '%s' belongs to another group '%s' (identity %s) than %s, whose"
            + " group '%s' has identity %s; nothing was changed in it: %s",
        core.nodeId(), group, ownIdentity(), others, group, Origin.text(claimant), MOVE_AWAY);
  }
}
