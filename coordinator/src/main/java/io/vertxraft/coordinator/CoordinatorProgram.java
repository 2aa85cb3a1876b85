package io.vertxraft.coordinator;

import io.vertxraft.OverflowPolicy;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.server.impl.cli.GivenOptions;
import io.vertxraft.server.impl.cli.Program;
import io.vertxraft.server.impl.config.ServerOptions;

/**
 * The coordinator's command line: the flags of every server, with the settings that a voter needs.
 */
final class CoordinatorProgram implements Program<CoordinatorApplication> {
  @Override
  public String name() {
    return "raft-coordinator";
  }

  @Override
  public String description() {
    return "Runs one voter of a group that keeps locks, maps, jobs and Vert.x cluster membership.";
  }

  @Override
  public boolean servesClientsByDefault() {
    return true;
  }

  @Override
  public CoordinatorApplication configure(ServerOptions options, GivenOptions given) {
    if (!options.peers().isServeClients()) {
      throw new IllegalArgumentException(
          "--serve-clients is off, so no application could use this voter: remove the flag");
    }
    options.raft().getSessions().setOverflowPolicy(OverflowPolicy.REJECT);
    options
        .peers()
        .setClientLimits(Voter.transportOptions(options.peers(), options.raft()).getClientLimits());
    return new CoordinatorApplication(options.raft());
  }
}
