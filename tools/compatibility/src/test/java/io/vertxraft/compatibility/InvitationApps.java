package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.eventually;
import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.compatibility.Invitations.Announce;
import io.vertxraft.compatibility.Invitations.Delivered;
import io.vertxraft.compatibility.Invitations.Describe;
import io.vertxraft.compatibility.Invitations.Invitation;
import io.vertxraft.compatibility.Invitations.Invite;
import io.vertxraft.compatibility.Invitations.Letter;
import io.vertxraft.compatibility.Invitations.Mail;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Members of {@link Invitations}. The snapshot and the log each have:
 *
 * <ul>
 *   <li>a plain key, a scoped key, and a key whose write was refused;
 *   <li>a task that has ended, one that has failed, one that waits for its second attempt, and one
 *       that has had no worker;
 *   <li>a row that has expired, one with a distant deadline, one with none, and one that becomes
 *       overdue after the recording.
 * </ul>
 */
final class InvitationApps extends Applications {
  static final List<String> PARTS = List.of("snapshot", "log");
  static final String WAITING = "raft.tasks";
  static final String FAILED = "raft.tasks.failed";

  private static final Instant DISTANT = Instant.parse("2300-02-03T04:05:06.789Z");
  private static final Duration RECORDING_MAX = Duration.ofMinutes(2);

  InvitationApps() {
    super("services/", Invitations.MODEL);
  }

  /** Returns the keyed writes of the snapshot or the log. The last one is refused. */
  static List<Idempotent<Long>> keyedWrites(String part) {
    Invite distant = new Invite(part + "-distant", new Invitation(DISTANT, true, 2, List.of("☃")));
    Invite permanent = new Invite(part + "-permanent", new Invitation(null, false, 0, List.of()));
    return List.of(
        Idempotent.of(part + "-plain", distant),
        Idempotent.of("Zoë", part + "-scoped", permanent).retainedFor(Duration.ofDays(30)),
        Idempotent.of(part + "-refused", distant));
  }

  @Override
  JsonArray write() throws Exception {
    WorkerOptions patient =
        new WorkerOptions().setBackoffMsMax(Sessions.KEPT_MS).setBackoffMs(Sessions.KEPT_MS);
    for (RaftApp<?> app : apps.values()) {
      app.worker(Letter.class, patient, task -> Future.failedFuture("the post is closed"));
      app.worker(
          Mail.class,
          new WorkerOptions().setAttemptsMax(1),
          task ->
              task.value().bounces()
                  ? Future.failedFuture("no such mailbox")
                  : Future.succeededFuture(new Delivered(task.value().id(), task.id())));
    }
    AppClient client = connect();
    Instant soon = Instant.now().plus(RECORDING_MAX);
    JsonObject inSnapshot = writePart(client, 0, soon);
    snapshot();
    JsonObject inLog = writePart(client, 1, soon);
    assertThat(Instant.now().plus(RECORDING_MAX.dividedBy(2)))
        .as("rows may expire before the members have stopped; use an idle machine")
        .isBefore(soon);
    return JsonArray.of(inSnapshot, inLog);
  }

  private JsonObject writePart(AppClient client, int number, Instant soon) {
    String part = PARTS.get(number);
    keyedWrites(part).forEach(write -> outcome(client, write));
    result(client.apply(new Invite(part + "-overdue", new Invitation(soon, null, null, null))));
    Invitation expired = new Invitation(Instant.EPOCH, null, null, null);
    result(client.apply(new Invite(part + "-expired", expired)));
    result(client.apply(new Announce(part)));
    eventually(
        () -> {
          assertThat(describe("n1"))
              .noneMatch(line -> line.contains("-expired "))
              .anyMatch(line -> line.startsWith("receipt " + part + "-mail "));
          assertThat(rows("n1", FAILED)).hasSize(number + 1);
          assertThat(rows("n1", WAITING))
              .filteredOn(row -> row.contains("the post is closed"))
              .hasSize(number + 1);
        });
    JsonObject permanent = JsonObject.of("until", null, "guests", 1);
    return applyInSession(
        "invite", JsonObject.of("id", part + "-session", "invitation", permanent));
  }

  /** Returns the reply or the refusal of a write. */
  static String outcome(AppClient client, Idempotent<Long> write) {
    return Calls.retried(
        () -> {
          try {
            return "reply " + result(client.apply(write));
          } catch (CommandRefusedException e) {
            return e.kind() + ": " + e.getMessage();
          }
        });
  }

  List<String> describe(String id) {
    return Calls.retried(() -> result(apps.get(id).read(new Describe())));
  }

  /** Returns the key and the value of each row of a container, as the console shows them. */
  List<String> rows(String id, String container) {
    JsonObject page = http(id).operate("rows/read", JsonObject.of("container", container));
    return objects(page, "rows").stream()
        .map(row -> row.getString("key") + " " + row.getString("value"))
        .toList();
  }

  @Override
  boolean hasStableChecksum() {
    return false;
  }

  /** Omits the rows whose presence depends on the time of day. */
  @Override
  JsonObject readData(String id) {
    JsonObject outcomes = new JsonObject();
    for (String part : PARTS) {
      keyedWrites(part).forEach(write -> outcomes.put(write.key(), outcome(apps.get(id), write)));
    }
    List<String> state = describe(id).stream().filter(line -> !line.contains("-overdue ")).toList();
    return JsonObject.of("state", new JsonArray(state), "keys", outcomes)
        .put("waiting", new JsonArray(rows(id, WAITING)))
        .put("failed", new JsonArray(rows(id, FAILED)));
  }
}
