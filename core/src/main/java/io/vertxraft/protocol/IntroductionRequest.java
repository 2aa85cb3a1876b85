package io.vertxraft.protocol;

import java.util.List;

/**
 * A member that comes up tells the others, and asks what they know of it before it votes: its disk
 * may be a new one, or an older copy.
 *
 * @param requestId correlates the answer
 * @param founded whether the member has, or knows of, anything that its group has committed
 * @param lastIndex index of its last entry
 * @param contradicts whether it has found that its log and that of the receiver come from different
 *     histories
 * @param claim the committed membership of the sender's group, if the sender leads it and has found
 *     that the receiver, which is one of those members, belongs to another group; otherwise {@link
 *     MembershipEntry#UNKNOWN}
 * @param strays with a claim: the members at whose addresses the receiver's group has lately
 *     answered the sender
 */
public record IntroductionRequest(
    long requestId,
    boolean founded,
    long lastIndex,
    boolean contradicts,
    MembershipEntry claim,
    List<String> strays)
    implements PeerRpc {
  /** Makes the list immutable. */
  public IntroductionRequest {
    strays = List.copyOf(strays);
  }

  /** Creates a request without a claim. */
  public IntroductionRequest(long requestId, boolean founded, long lastIndex, boolean contradicts) {
    this(requestId, founded, lastIndex, contradicts, MembershipEntry.UNKNOWN, List.of());
  }
}
