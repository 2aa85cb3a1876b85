package io.vertxraft.examples.guide;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.TypedStateMachine;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;
import java.util.zip.CRC32C;

class Accounts implements TypedStateMachine<Accounts.Payment, Long> {
  // The first release had (account, amount, memo). The second added fee; the third removed memo.
  @JsonIgnoreProperties("memo")
  record Payment(
      String account, long amount, @JsonInclude(JsonInclude.Include.NON_NULL) Long fee) {}

  private JsonObject balances = new JsonObject();

  @Override
  public int applicationVersion() {
    return 1;
  }

  @Override
  public int requiredVersion(Payment payment) {
    return payment.fee() == null ? 0 : 1;
  }

  @Override
  public Long apply(Payment payment, long index) {
    long balance = query(payment) + payment.amount() - (payment.fee() == null ? 0 : payment.fee());
    balances.put(payment.account(), balance);
    return balance;
  }

  @Override
  public Long query(Payment payment) {
    return balances.getLong(payment.account(), 0L);
  }

  @Override
  public Future<Long> stateChecksum() {
    CRC32C crc = new CRC32C(); // small enough to hash at once; sorted, so that equal states agree
    crc.update(new TreeMap<>(balances.getMap()).toString().getBytes(StandardCharsets.UTF_8));
    return Future.succeededFuture(crc.getValue());
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return writer.write(balances.toBuffer());
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return reader.load(state -> balances = state.toJsonObject());
  }
}
