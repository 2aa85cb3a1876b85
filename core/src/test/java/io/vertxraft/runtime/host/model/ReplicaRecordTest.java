package io.vertxraft.runtime.host.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.ThreadingModel;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.lifecycle.ReplicaAudit;
import io.vertxraft.runtime.node.ReplicaControl;
import io.vertxraft.spi.GroupCatalog;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The stored formats of replicas and tombstones, and the rule that deletes a removed replica. */
class ReplicaRecordTest {
  private static final List<Member> NODES =
      List.of(new Member("n1", "alpha", 7001), new Member("n2", "::1", 7002, 5));
  private static final GroupCharter CHARTER =
      GroupCharter.of(42, NODES, new JsonObject().put("applyTimeoutMs", 100))
          .with("n1", 11)
          .with("n2", Long.MAX_VALUE);

  private static List<String> golden() throws IOException {
    try (InputStream in = ReplicaRecordTest.class.getResourceAsStream("replica-records-1.jsonl")) {
      return new String(in.readAllBytes(), UTF_8).lines().toList();
    }
  }

  private static ReplicaRecord decode(String json, String nodeId, long incarnation) {
    return ReplicaRecord.of(
        new GroupCatalog.Replica("g", incarnation, json.getBytes(UTF_8)), nodeId);
  }

  @Test
  void recordsAndTombstonesMatchTheGoldenFile() throws IOException {
    List<ReplicaRecord> records =
        List.of(
            ReplicaRecord.prepared(CHARTER, 7),
            ReplicaRecord.founder(CHARTER),
            ReplicaRecord.joiner(CHARTER, 43, 9, NODES));
    List<Tombstone> tombstones =
        List.of(
            new Tombstone(42, 17, ThreadingModel.EVENT_LOOP, false, LogHistory.UNKNOWN),
            new Tombstone(
                42, Tombstone.DESTROYED, ThreadingModel.WORKER, false, LogHistory.UNKNOWN));
    List<String> golden = golden();

    assertThat(
            Stream.concat(
                    records.stream().map(ReplicaRecord::encode),
                    tombstones.stream().map(Tombstone::encode))
                .map(bytes -> new String(bytes, UTF_8)))
        .containsExactlyElementsOf(golden);
    assertThat(golden.subList(0, 3).stream().map(line -> decode(line, "n2", 1)))
        .containsExactlyElementsOf(records);
    assertThat(golden.subList(3, 5).stream().map(line -> Tombstone.decode(line.getBytes(UTF_8))))
        .containsExactlyElementsOf(tombstones);
  }

  @Test
  void aNewerFormatIsRefused() {
    assertThatThrownBy(() -> decode("{\"version\":2}", "n1", 1))
        .hasMessageContaining("format version 2");
    assertThatThrownBy(() -> Tombstone.decode("{\"version\":2}".getBytes(UTF_8)))
        .hasMessageContaining("format version 2");
  }

  private static boolean proves(long index, long leaderTerm, String... members) {
    Holding.Held proof =
        new Holding.Held(
            42,
            CHARTER,
            false,
            leaderTerm,
            null,
            index,
            List.of(members),
            List.of(),
            false,
            false,
            Lineage.NONE);
    MembershipEntry listed = CHARTER.firstEntry();
    // The replica was admitted at index 10; its log has a configuration at 20, and ends in term 3.
    ReplicaControl.Standing own =
        new ReplicaControl.Standing(42, 0, 3, 10, listed, 20, listed, LogHistory.UNKNOWN);
    return ReplicaAudit.provesRemoval(proof, "n1", 10, own);
  }

  @Test
  void onlyANewerConfigurationWithoutTheReplicaProvesItsRemoval() {
    assertThat(proves(20, 0, "n2")).isTrue();
    assertThat(proves(30, 0, "n1", "n2")).as("still listed").isFalse();
    assertThat(proves(30, 0)).as("no configuration").isFalse();
    assertThat(proves(15, 3, "n2")).as("may have been added again").isFalse();
    assertThat(proves(15, 4, "n2")).as("its own entry is obsolete").isTrue();
    assertThat(proves(10, 4, "n2")).as("not after its admission").isFalse();
  }

  @Test
  void aReplicaWhoseLogIsNotOpenBelievesOnlyALeader() {
    LongPredicate proves =
        leaderTerm ->
            ReplicaAudit.provesRemoval(
                new Holding.Held(
                    42,
                    CHARTER,
                    false,
                    leaderTerm,
                    null,
                    30,
                    List.of("n2"),
                    List.of(),
                    false,
                    false,
                    Lineage.NONE),
                "n1",
                10,
                ReplicaControl.Standing.NONE);
    assertThat(proves.test(0)).isFalse();
    assertThat(proves.test(4)).isTrue();
  }
}
