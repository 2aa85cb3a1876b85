package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.InvitationApps.FAILED;
import static io.vertxraft.compatibility.InvitationApps.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftApp;
import io.vertxraft.compatibility.Invitations.Delivered;
import io.vertxraft.compatibility.Invitations.Invite;
import io.vertxraft.compatibility.Invitations.Mail;
import io.vertxraft.compatibility.Invitations.Visit;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Continues the idempotency keys, tasks and expiry in directories that earlier releases wrote. */
class EarlierServicesTest {
  private static final String RELEASES = "io.vertxraft.compatibility.EarlierRelease#sinceServices";

  private final InvitationApps cluster = new InvitationApps();
  @TempDir Path directory;

  @AfterEach
  void stop() {
    cluster.close();
  }

  private JsonObject open(EarlierRelease release) throws Exception {
    cluster.open(release.file(cluster.file("members.zip")), directory);
    // The members have new ports, as a copy has.
    RaftNode member = cluster.apps.get("n2").node();
    Calls.eventually(() -> assertThat(Calls.result(member.status()).isReadOnly()).isTrue());
    Calls.retried(() -> Calls.result(member.setReadOnly(false).map(true)));
    return cluster.assertContent(release);
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void keys_keep_their_outcomes_and_their_writes(EarlierRelease release) throws Exception {
    open(release);

    for (String part : InvitationApps.PARTS) {
      for (Idempotent<Long> used : InvitationApps.keyedWrites(part)) {
        Idempotent<Long> other =
            new Idempotent<>(used.key(), new Invite("other", null), used.retention());
        assertThat(InvitationApps.outcome(cluster.apps.get("n2"), other))
            .startsWith(Idempotent.KEY_REUSED);
      }
    }
    cluster.snapshot();
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void waiting_and_retried_tasks_run_with_their_ids(EarlierRelease release) throws Exception {
    JsonObject recorded = open(release);
    String tasks = recorded.getJsonArray("waiting").encode() + recorded.getJsonArray("failed");

    for (RaftApp<?> app : cluster.apps.values()) {
      app.worker(Visit.class, t -> Future.succeededFuture(new Delivered(t.value().id(), t.id())));
      app.worker(Mail.class, t -> Future.succeededFuture(new Delivered(t.value().id(), t.id())));
    }
    cluster
        .http("n2")
        .operate("rows/retry-tasks", JsonObject.of("container", FAILED, "tag", "mail"));

    Calls.eventually(
        () -> {
          List<String> receipts =
              cluster.describe("n2").stream()
                  .filter(line -> line.matches("receipt .*-(visit|bounce) .*"))
                  .toList();
          assertThat(receipts)
              .hasSize(4)
              .allSatisfy(line -> assertThat(tasks).contains(line.split(" ", -1)[2]));
        });
    assertThat(cluster.rows("n2", FAILED)).isEmpty();
    assertThat(cluster.rows("n2", WAITING)).hasSize(2).allMatch(row -> row.contains("letter:"));
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void only_the_overdue_rows_expire_once_that_is_confirmed(EarlierRelease release)
      throws Exception {
    JsonObject recorded = open(release);
    RaftApp<?> app = cluster.apps.get("n2");
    assertThat(Calls.retried(() -> Calls.result(app.countOverdueRows()))).isPositive();

    Calls.retried(() -> Calls.result(app.confirmExpiry()));

    Calls.eventually(
        () ->
            assertThat(cluster.describe("n2")).isEqualTo(recorded.getJsonArray("state").getList()));
  }
}
