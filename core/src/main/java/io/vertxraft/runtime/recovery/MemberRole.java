package io.vertxraft.runtime.recovery;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.util.List;

/**
 * Keeps a data member from running in the place of a witness, and a witness in that of a data
 * member. The options, the directory and the group's configuration must all agree with the state
 * machine.
 */
public final class MemberRole {
  private MemberRole() {}

  /** Checks the options and the directory before the start, and records a new witness. */
  static Future<Void> settle(
      RaftOptions options, boolean isWitness, GroupStorage storage, MemberMetadata metadata) {
    String id = options.getNodeId();
    RecoveredLog log = storage.recovered();
    List<SnapshotManifest> snapshots = storage.snapshots().list();
    boolean wasWitness =
        metadata.isWitness() || snapshots.stream().anyMatch(each -> !each.hasState());
    boolean isUsed =
        wasWitness || log.lastIndex() > 0 || log.hardState().term() > 0 || !snapshots.isEmpty();
    if (isUsed && wasWitness != isWitness) {
      throw mismatch(
          id,
          isWitness,
          "its directory is that of",
          "to change the role, replace the member by one with another id and directory");
    }
    if (options.getMembers().stream()
        .anyMatch(each -> each.getNodeId().equals(id) && each.isWitness() != isWitness)) {
      throw mismatch(
          id,
          isWitness,
          "the option members lists it as",
          "correct the id, or the list, in which a witness is id=host:port/witness");
    }
    return isWitness && !metadata.isWitness() ? metadata.witness() : Future.succeededFuture();
  }

  /**
   * Returns the failure of a member that its group has in the other role, or null. An older entry
   * counts only if it names this directory, because the id may have had the other role then.
   */
  public static StorageException conflict(RaftCore core, Message message) {
    boolean isCurrent = message instanceof InstallSnapshot;
    MembershipEntry entry =
        message instanceof InstallSnapshot offer
            ? offer.members()
            : core.log().memberships().inForce();
    boolean isWitness = core.witnesses().isLocal();
    boolean hasWitness = isCurrent ? entry.hasWitness() : core.log().memberships().hasWitness();
    MembershipEntry.Member self = isWitness || hasWitness ? entry.member(core.nodeId()) : null;
    if (self == null
        || self.witness() == isWitness
        || self.arrival() == MembershipEntry.Arrival.NEW) {
      return null;
    }
    return isCurrent || self.incarnation() == core.handshake().incarnation()
        ? mismatch(
            core.nodeId(),
            isWitness,
            "its group has it as",
            "correct the id, or start it in that role with an empty directory")
        : null;
  }

  private static StorageException mismatch(
      String id, boolean isWitness, String evidence, String remedy) {
    return new StorageException(
        StorageException.Kind.WRONG_OWNER,
        format(
            "%s is started as %s, but %s %s: %s",
            id, role(isWitness), evidence, role(!isWitness), remedy));
  }

  private static String role(boolean isWitness) {
    return isWitness ? "a witness" : "a data member";
  }
}
