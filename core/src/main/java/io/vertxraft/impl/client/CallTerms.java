package io.vertxraft.impl.client;

import io.vertxraft.spi.ClientRequest;

/**
 * What a session states about a command, for the leader's admission. It travels in {@link
 * ClientRequest#consistency}, which every channel carries, and which no release reads otherwise for
 * a command: the timeout in decimal, and a plus sign for an overflow.
 *
 * <p>A client that states it may get the reply of an earlier attempt. It must therefore take a
 * reply as proof that its session was alive at the first attempt only.
 *
 * @param timeoutMs the time that remains for all attempts, or 0 if it is not known
 * @param overflows whether the client has just rejected calls that the leader will never see
 */
public record CallTerms(long timeoutMs, boolean overflows) {
  public static final CallTerms UNKNOWN = new CallTerms(0, false);

  private static final int CHARS_MAX = 11;

  /** Returns a copy of a command request that states these terms. */
  ClientRequest addTo(ClientRequest request) {
    String digits = Long.toString(Math.min(timeoutMs, Integer.MAX_VALUE));
    return new ClientRequest(
        request.kind(),
        request.sessionId(),
        request.sequence(),
        request.acknowledged(),
        overflows ? digits + '+' : digits,
        request.timeoutMs(),
        request.body(),
        request.after(),
        request.term(),
        request.group());
  }

  /** Returns the terms of a request; {@link #UNKNOWN} if it has none, or malformed ones. */
  public static CallTerms of(ClientRequest request) {
    String text = request.consistency();
    if (request.sessionId() == 0 || text.isEmpty() || text.length() > CHARS_MAX) {
      return UNKNOWN;
    }
    boolean overflows = text.endsWith("+");
    try {
      long timeoutMs = Long.parseLong(text, 0, text.length() - (overflows ? 1 : 0), 10);
      return timeoutMs > 0 ? new CallTerms(timeoutMs, overflows) : UNKNOWN;
    } catch (NumberFormatException malformed) {
      return UNKNOWN;
    }
  }
}
