package io.vertxraft.coordination.console;

import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.coordination.impl.console.StateTables;

/**
 * Adds the tab "Coordination" to the console of a voter. {@code raftctl coordination} uses the same
 * tables and actions.
 *
 * <pre>{@code
 * coordination.voter().map(node -> CoordinationConsole.addTo(RaftConsole.builder(vertx, node)).build());
 * }</pre>
 */
public final class CoordinationConsole {
  private CoordinationConsole() {}

  /**
   * Adds the tables of holders, nodes, maps, jobs and totals. Their actions exist only if the
   * builder {@linkplain RaftConsoleBuilder#enableActions enables actions}.
   *
   * @return the builder
   */
  public static RaftConsoleBuilder addTo(RaftConsoleBuilder console) {
    StateTables.all().forEach(table -> console.table("Coordination", table));
    return console;
  }
}
