package io.vertxraft.protocol;

import java.util.List;

/**
 * The reply in the startup handshake: the sender's knowledge of the requester and of the group.
 *
 * @param requestId the id of the request
 * @param founded whether the sender has evidence that the group exists
 * @param term the sender's term
 * @param heldIndex index of the last entry that the requester acknowledged to the sender as
 *     durable; 0 if none is known
 * @param heldTerm term of that entry
 * @param leads whether the sender is the leader of its term
 * @param ancestry the former identities of the sender's group, which may include the requester's
 * @param commitIndex the sender's commit index; 0 for none
 * @param commitTerm term of that entry
 * @param terms the most recent terms in the sender's log, oldest first; read only if the history is
 *     unknown
 * @param history the sender's log; {@link LogHistory#UNKNOWN} if omitted
 * @param members the sender's configuration; {@link MembershipEntry#UNKNOWN} if its log has none
 * @param counts whether the sender is a voter with an intact log; false if omitted
 */
public record IntroductionReply(
    long requestId,
    boolean founded,
    long term,
    long heldIndex,
    long heldTerm,
    boolean leads,
    MembershipEntry.Ancestry ancestry,
    long commitIndex,
    long commitTerm,
    List<TermStart> terms,
    LogHistory history,
    MembershipEntry members,
    boolean counts)
    implements PeerRpc {
  /** Makes the list immutable. */
  public IntroductionReply {
    terms = List.copyOf(terms);
  }

  /** Creates a reply without history or members. */
  public IntroductionReply(
      long requestId,
      boolean founded,
      long term,
      long heldIndex,
      long heldTerm,
      boolean leads,
      MembershipEntry.Ancestry ancestry,
      long commitIndex,
      long commitTerm,
      List<TermStart> terms) {
    this(
        requestId,
        founded,
        term,
        heldIndex,
        heldTerm,
        leads,
        ancestry,
        commitIndex,
        commitTerm,
        terms,
        LogHistory.UNKNOWN,
        MembershipEntry.UNKNOWN,
        false);
  }

  /** Creates a reply without commit index, terms or ancestry. */
  public IntroductionReply(
      long requestId, boolean founded, long term, long heldIndex, long heldTerm, boolean leads) {
    this(
        requestId,
        founded,
        term,
        heldIndex,
        heldTerm,
        leads,
        MembershipEntry.Ancestry.NONE,
        0,
        0,
        List.of());
  }
}
