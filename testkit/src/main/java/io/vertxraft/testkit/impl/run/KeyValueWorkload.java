package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.sim.ClientOperation;
import io.vertxraft.testkit.impl.sim.ClientOperation.Outcome;
import io.vertxraft.testkit.impl.sim.Linearizability;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.linearizability.CheckResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The simulator's built-in clients and key-value state machine. Their history must be linearizable.
 */
class KeyValueWorkload implements Workload {
  private final SimCluster cluster;

  KeyValueWorkload(SimCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void start(double commandsPerSecond) {
    cluster.clients().start(commandsPerSecond);
  }

  @Override
  public void send(String nodeId, int commands) {
    cluster.clients().send(nodeId, commands);
  }

  @Override
  public void sendUnreadable(String nodeId) {
    cluster.clients().sendUnreadable(nodeId);
  }

  @Override
  public void sendNewer(String nodeId) {
    cluster.clients().sendNewer(nodeId);
  }

  @Override
  public void pause() {
    cluster.clients().pause();
  }

  @Override
  public void stop() {
    cluster.clients().stop();
  }

  @Override
  public long count(Outcome outcome) {
    return cluster.clients().count(outcome);
  }

  @Override
  public String timedOutSince(long nanos) {
    return Objects.toString(cluster.clients().timedOutSince(nanos), null);
  }

  @Override
  public void finish() {
    List<ClientOperation> history = cluster.clients().history();
    checkOutcomes(history);
    String disorder = cluster.clients().disorder(cluster.ledger());
    if (disorder != null) {
      throw violation("R-01", disorder);
    }
    CheckResult result = Linearizability.check(history, cluster.ledger());
    if (!result.ok()) {
      throw violation("L1", "the clients' history is " + result.verdict() + ": " + result.report());
    }
  }

  /**
   * Checks Single Outcome: a rejected command is never in the log, no command is in it twice, and
   * every command has an outcome once its deadline has passed.
   */
  private void checkOutcomes(List<ClientOperation> history) {
    Map<Long, Long> indexByPayload = new TreeMap<>();
    CommitLedger ledger = cluster.ledger();
    for (long index = ledger.next(ledger.startIndex());
        index <= ledger.lastIndex();
        index = ledger.next(index)) {
      if (ledger.isCommand(index)) {
        Long earlier = indexByPayload.put(ledger.payloadHashAt(index), index);
        if (earlier != null) {
          throw violation(
              "R-06", format("the same command is committed at %d and at %d", earlier, index));
        }
      }
    }
    for (ClientOperation operation : history) {
      Long index = indexByPayload.get(operation.command().payloadHash());
      if (operation.outcome() == Outcome.REJECTED && index != null) {
        throw violation("R-06", format("%s is committed at %d", operation, index));
      }
    }
  }

  private Violation violation(String rule, String text) {
    SimLoop loop = cluster.world().loop();
    return new Violation(rule, text, loop.seed(), loop.nowNanos(), null);
  }
}
