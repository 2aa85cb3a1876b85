package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.eventually;
import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.SnapshotOutcome;
import java.util.List;

/**
 * Two key-value servers and the witness n3. Only n1 and the witness have the log after the
 * snapshot, because n2 was stopped.
 */
final class WitnessedGroup extends KeyValueGroup {
  static final String WITNESS = "n3";

  WitnessedGroup() {
    super("witness/");
  }

  @Override
  boolean isWitness(String id) {
    return id.equals(WITNESS);
  }

  @Override
  List<String> recordedIds() {
    return INITIAL_MEMBERS;
  }

  private RaftNode witness() {
    return servers.get(WITNESS).node();
  }

  @Override
  void afterSnapshot() {
    eventually(
        () ->
            assertThat(result(witness().snapshot()).getOutcome()).isEqualTo(SnapshotOutcome.TAKEN));
    stop(List.of("n2"));
  }

  @Override
  JsonObject readData(String id) throws Exception {
    return super.readData(id)
        .put("witnessIncarnation", result(witness().status()).getIncarnation());
  }
}
