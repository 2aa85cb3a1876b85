package io.vertxraft.runtime.identity;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.Histories.Conflict;
import io.vertxraft.runtime.context.MemberContext;
import java.util.Map;

/** Describes a conflict between the committed entries of two members, and its remedies. */
final class ConflictTexts {
  private static final String CAUSE =
      "as after a restore from two backups or from volume snapshots";

  private ConflictTexts() {}

  /** Returns why a peer is ignored. */
  static String ofPeer(MemberContext parts, Conflict conflict) {
    return format(
        "its log and the local log have different entries from index %d on, %s; it has committed up"
            + " to index %d, and %s up to %d: check which directory is the wrong one, and %s",
        conflict.forkIndex(),
        CAUSE,
        conflict.markIndex(),
        parts.core().nodeId(),
        parts.core().histories().markIndex(),
        ForeignGroups.MOVE_AWAY);
  }

  /** Returns why this member stops, while a quorum follows the leader of another history. */
  static String ofOwn(MemberContext parts, Map.Entry<String, Conflict> leader) {
    String group = parts.options().getGroupId();
    String rejoin =
        parts.shared().isHosted()
            ? "move the node's directory away, keep it, and start the node with an empty one. If only the registry is affected, run `raftctl nodes rebuild-registry` on this node instead"
            : "move the directory away, keep it, and start with an empty one";
    return format(
        "the storage directory of '%s' has different entries from that of %s, which leads group"
            + " '%s', %s. It is unchanged, and holds the entries %d to %d, which the group"
            + " lacks; it knows those up to %d to be committed."
            + " Either it is from a history that was abandoned, or the other members were"
            + " rolled back and it has the only copy of those writes. To save those that are not compacted, run `raftctl"
            + " storage dump DIR --group %3$s --from %5$d --count %9$d --payload`, or continue the group from this directory"
            + " as after a quorum loss. To rejoin without them, %s",
        parts.core().nodeId(),
        leader.getKey(),
        group,
        CAUSE,
        leader.getValue().forkIndex(),
        parts.core().log().lastIndex(),
        parts.core().histories().markIndex(),
        rejoin,
        Math.max(1, parts.core().log().lastIndex() - leader.getValue().forkIndex() + 1));
  }
}
