package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.spi.PeerResolver;

/** Validates {@link RaftOptions#getAddressPattern()}. */
final class AddressPattern {
  private AddressPattern() {}

  /** Checks a pattern, which may be null, and that there is no resolver beside it. */
  static void check(String pattern, PeerResolver resolver) {
    if (pattern == null) {
      return;
    }
    if (resolver != null) {
      throw new IllegalArgumentException(
          format("addressPattern '%s' conflicts with peerResolver: set only one of them", pattern));
    }
    try {
      Member.parse("n1=" + pattern.replace(PeerResolver.ID, "n1"));
    } catch (IllegalArgumentException e) {
      throw wrong(pattern, e);
    }
    if (!pattern.substring(0, pattern.lastIndexOf(':')).contains(PeerResolver.ID)) {
      throw wrong(pattern, null);
    }
  }

  private static IllegalArgumentException wrong(String pattern, Throwable cause) {
    return new IllegalArgumentException(
        format(
            "addressPattern is '%s'; expected host:port with %s in the host, such as %s.raft:7100",
            pattern, PeerResolver.ID, PeerResolver.ID),
        cause);
  }
}
