package io.vertxraft.peer.impl;

import io.vertxraft.peer.PeerTransportOptions;

/** The options that all transports have. */
final class PlainOptions extends PeerTransportOptions<PlainOptions> {
  @Override
  protected PlainOptions self() {
    return this;
  }
}
