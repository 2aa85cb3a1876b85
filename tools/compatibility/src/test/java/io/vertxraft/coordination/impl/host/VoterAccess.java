package io.vertxraft.coordination.impl.host;

import io.vertx.core.Future;
import io.vertxraft.coordination.CoordinationOptions;

/** Lets the compatibility tests run a voter without a client. */
public final class VoterAccess {
  private VoterAccess() {}

  public static Future<?> startAndStop(CoordinationOptions options) {
    options
        .getClient()
        .setKeyCertOptions(options.getTransport().getKeyCertOptions())
        .setTrustOptions(options.getTransport().getTrustOptions());
    Voter voter = new Voter(options.validate());
    return voter.started().eventually(voter::close);
  }
}
