package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.TypedStateMachine;

class Balances implements TypedStateMachine<Deposit, Long> {
  private JsonObject balances = new JsonObject();

  @Override
  public Long apply(Deposit deposit, long index) {
    long balance = balances.getLong(deposit.account(), 0L) + deposit.amount();
    balances.put(deposit.account(), balance);
    return balance;
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return writer.write(balances.toBuffer()); // copies the state
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return reader.load(state -> balances = state.toJsonObject());
  }
}
