package io.vertxraft.compatibility;

import io.vertxraft.coordinator.CoordinatorAccess;
import io.vertxraft.examples.kv.KvAccess;
import io.vertxraft.server.impl.ServerApplication;
import io.vertxraft.server.impl.cli.Program;
import io.vertxraft.server.impl.witness.WitnessProgram;
import java.util.Map;

/** The servers whose flags and variables are tested. */
final class Variables {
  static final Map<String, Program<? extends ServerApplication>> SERVERS =
      Map.of(
          "raft-kv",
          KvAccess.program(),
          "raft-coordinator",
          CoordinatorAccess.program(),
          "raft-witness",
          new WitnessProgram());

  private Variables() {}
}
