package io.vertxraft.coordinator;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.coordination.console.CoordinationConsole;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.server.impl.ServerApplication;
import io.vertxraft.server.impl.http.HttpServices;

/** The coordinator's state machine, console tab and metrics. It has no data routes. */
record CoordinatorApplication(RaftOptions raft) implements ServerApplication {
  private static final long MIB = 1024 * 1024;

  @Override
  public StateMachine createStateMachine() {
    return Voter.stateMachine(raft);
  }

  @Override
  public void extendConsole(RaftConsoleBuilder console, HttpServices services) {
    CoordinationConsole.addTo(console);
    StateMetrics.start(services);
  }

  @Override
  public String heapWarning(long heapBytesMax) {
    long stateBytesMax = Limits.DEFAULT.stateBytesMax();
    // The JVM reports up to a tenth less than -Xmx.
    return heapBytesMax >= 2 * stateBytesMax * 9 / 10
        ? null
        : format(
            "the heap is %d MiB, but by default the state may grow to %d MiB: start with -Xmx%dm, or"
                + " lower the limit with 'raftctl coordination limits'",
            heapBytesMax / MIB, stateBytesMax / MIB, 2 * stateBytesMax / MIB);
  }
}
