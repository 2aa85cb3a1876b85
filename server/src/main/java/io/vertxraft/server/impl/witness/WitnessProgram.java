package io.vertxraft.server.impl.witness;

import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.server.impl.ServerApplication;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.cli.GivenOptions;
import io.vertxraft.server.impl.cli.NumberFlag;
import io.vertxraft.server.impl.cli.Program;
import io.vertxraft.server.impl.cli.TextFlags;
import io.vertxraft.server.impl.config.ServerOptions;
import io.vertxraft.spi.GroupIdentity;
import picocli.CommandLine.Model.CommandSpec;

/** The command line of {@code raft-witness}, which serves the group of any application. */
public final class WitnessProgram implements Program<ServerApplication> {
  private static final String GROUP_ID = "--group-id";
  private static final NumberFlag LOG_BYTES_MAX =
      new NumberFlag(
          "--witness-log-bytes-max",
          "Log that the witness retains for data members that are behind. At the limit, writes that need the witness fail.",
          RaftOptions.DEFAULT_WITNESS_LOG_BYTES_MAX,
          1,
          NumberFlag.LIMIT);

  /** Creates the command line. */
  public WitnessProgram() {}

  /** Starts the witness; returns once it serves, and leaves it running. */
  public static void main(String[] arguments) {
    ServerMain.launch(new WitnessProgram(), arguments);
  }

  @Override
  public String name() {
    return "raft-witness";
  }

  @Override
  public String description() {
    return "Runs a witness: a voter that stores the log of a group, but not its state.";
  }

  @Override
  public String exampleMembers() {
    return "n1=127.0.0.1:7101/witness,n2=127.0.0.1:7102,n3=127.0.0.1:7103";
  }

  /** Clients that try a witness are told the leader. */
  @Override
  public boolean servesClientsByDefault() {
    return true;
  }

  @Override
  public void addFlags(CommandSpec spec) {
    TextFlags.add(
        spec,
        GROUP_ID,
        "<id>",
        false,
        "The group, as its data members name it. Default: "
            + RaftOptions.DEFAULT_GROUP_ID
            + ". Allowed: 1 to 64 characters of A-Z a-z 0-9 . _ -");
    LOG_BYTES_MAX.addTo(spec);
  }

  @Override
  public ServerApplication configure(ServerOptions options, GivenOptions given) {
    String groupId = given.text(GROUP_ID, RaftOptions.DEFAULT_GROUP_ID).strip();
    options
        .raft()
        .setGroupId(GroupIdentity.requireId(GROUP_ID, groupId))
        .setWitnessLogBytesMax(LOG_BYTES_MAX.valueIn(given));
    return new Witness();
  }

  private static final class Witness implements ServerApplication {
    @Override
    public StateMachine createStateMachine() {
      return StateMachine.witness();
    }

    @Override
    public boolean isWitness() {
      return true;
    }
  }
}
