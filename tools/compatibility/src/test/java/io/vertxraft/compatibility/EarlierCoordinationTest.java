package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.eventually;
import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Consistency;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.impl.client.Administration;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.protocol.IndexGap;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts coordinators and an embedded voter on directories that earlier releases wrote. */
class EarlierCoordinationTest {
  private final Coordinators cluster = new Coordinators();
  @TempDir Path directory;

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#selectedSinceHosts")
  void locks_maps_jobs_and_sessions_continue(EarlierRelease release) throws Exception {
    cluster.open(release.file(cluster.file("members.zip")), directory);

    JsonObject recorded = cluster.assertContent(release);

    long revision = recorded.getLong("revision");
    Cluster.objects(recorded, "sessions").forEach(open -> Sessions.close(cluster.node(), open));
    for (String part : Coordinators.PARTS) {
      eventually(
          () -> {
            JsonObject passedOn = cluster.holder(part + "-contended");
            assertThat(passedOn.getString("holder")).isEqualTo("standby");
            assertThat(Long.parseLong(passedOn.getString("token"))).isGreaterThan(revision);
            assertThat(cluster.holder(part + "-delayed").getString("state"))
                .isEqualTo("lock delay");
          });
      assertThat(cluster.keys(part))
          .as("ephemeral entries end with their session")
          .doesNotContain("of-node");
    }
    assertEmbeddedVoterContinues(revision);
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#selectedSinceHosts")
  void a_restored_snapshot_continues_above_every_token(EarlierRelease release) throws Exception {
    cluster.restore(release.file(cluster.file("members.zip")), directory);
    long issued = release.json(cluster.file("members.json")).getLong("revision");

    Coordination client = cluster.connect(cluster.options("later"));
    try {
      long token = result(client.lock("snapshot-released", 120_000)).fencingToken();
      assertThat(token).isGreaterThan(issued + IndexGap.INDEXES_MIN / 2);
      assertThat(result(client.counter("snapshot").get())).isEqualTo(-40);
    } finally {
      result(client.close());
    }
  }

  private void assertEmbeddedVoterContinues(long revision) throws Exception {
    Coordination client = cluster.embedVoter();
    try {
      RaftNode voter = result(client.voter());
      assertThat(result(voter.status()).getSnapshots().getLastIndex()).isPositive();

      long token = result(client.lock("snapshot-released", 120_000)).fencingToken();
      assertThat(token).isGreaterThan(revision);
      assertThat(result(client.counter("snapshot").incrementAndGet())).isEqualTo(961);
      assertThat(result(Coordinators.map(client, "snapshot").get("größe ☃"))).isEqualTo("second");
      long version = result(Coordinators.map(client, "log").put("later", "again"));
      assertThat(version).isGreaterThan(token);
      Administration local = new Administration(voter);
      eventually(
          () ->
              assertThat(
                      result(local.read(Consistency.LOCAL, new Query.Summary(), null)).revision())
                  .isEqualTo(version));
    } finally {
      cluster.closeVoter(client);
    }
  }
}
