package io.vertxraft.protocol;

import java.util.List;

/**
 * The request in the startup handshake. A starting member queries its peers before it votes,
 * because its disk may be new or restored from an older copy.
 *
 * @param requestId correlates the reply
 * @param founded whether the sender has evidence that the group exists
 * @param lastIndex unused and 0
 * @param contradicts whether the sender has found that its log and the receiver's have different
 *     histories
 * @param claim the committed membership of the sender's group, if the sender leads it and has found
 *     that the receiver, which is one of those members, belongs to another group; otherwise {@link
 *     MembershipEntry#UNKNOWN}
 * @param strays with a claim, the members at whose addresses the receiver's group has recently
 *     answered the sender
 * @param history the sender's log; {@link LogHistory#UNKNOWN} if omitted
 * @param minTerm the receiver answers only once it is durably in this term or a later one
 * @param awaitsEntries whether the sender votes for nobody until it has the receiver's entries
 */
public record IntroductionRequest(
    long requestId,
    boolean founded,
    long lastIndex,
    boolean contradicts,
    MembershipEntry claim,
    List<String> strays,
    LogHistory history,
    long minTerm,
    boolean awaitsEntries)
    implements PeerRpc {
  /** Makes the list immutable. */
  public IntroductionRequest {
    strays = List.copyOf(strays);
  }

  /** Creates a request without a history. */
  public IntroductionRequest(
      long requestId,
      boolean founded,
      long lastIndex,
      boolean contradicts,
      MembershipEntry claim,
      List<String> strays) {
    this(requestId, founded, lastIndex, contradicts, claim, strays, LogHistory.UNKNOWN, 0, false);
  }

  /** Creates a request without a claim. */
  public IntroductionRequest(long requestId, boolean founded, long lastIndex, boolean contradicts) {
    this(requestId, founded, lastIndex, contradicts, MembershipEntry.UNKNOWN, List.of());
  }
}
