package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.Membership;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.Progress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Base class of the commands that change the membership. */
abstract class MembershipChangeCommand extends ActionCommand {
  /** How long a group may be without a reachable leader before the outcome counts as unknown. */
  private static final int LEADERLESS_SECONDS_MAX = 30;

  private static final long POLL_MS = 500;

  @Option(
      names = "--expected-version",
      paramLabel = "N",
      defaultValue = "-1",
      description = "Refuse unless the membership has this version (default: any).")
  private long expectedVersion;

  @Option(
      names = "--silence-limit",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description =
          "Abort if a new member is unreachable or makes no progress for this long;"
              + " 0: never (default: ${DEFAULT-VALUE}).")
  private long silenceLimitSeconds;

  /** Returns the parameters that describe the change. */
  abstract JsonObject change();

  @Override
  final String action() {
    return "members";
  }

  @Override
  final JsonObject parameters() {
    return change()
        .put("expectedVersion", expectedVersion)
        .put("silenceLimitMs", 1_000 * silenceLimitSeconds);
  }

  @Override
  final boolean isPreviewed() {
    return true;
  }

  @Override
  final String concern(JsonObject effect) {
    return effect.getInteger("toleratesAfter", 0) < effect.getInteger("toleratesBefore", 0)
        ? "This lowers the fault tolerance."
        : null;
  }

  @Override
  final String progress(ConsoleClient console) {
    JsonObject change = console.peek("state").getJsonObject("change");
    return change == null ? waitsFor(console.peek("members")) : change.getString("text");
  }

  private static String waitsFor(JsonObject members) {
    String waitsFor = members.getString("waitsFor");
    return waitsFor == null ? null : "waiting for " + waitsFor;
  }

  /** The leader completes a change without the member that began it, so its end can be observed. */
  @Override
  final JsonObject recover(ConsoleClient console, ConsoleException lost, Progress progress) {
    long heardNanos = System.nanoTime();
    while (!console.isOutOfTime()
        && ConsoleClient.secondsSince(heardNanos) < LEADERLESS_SECONDS_MAX) {
      JsonObject members = leadersView(console);
      if (members != null && !isInProgress(new Membership(members))) {
        return outcome(new Membership(members), lost);
      }
      if (members != null) {
        heardNanos = System.nanoTime();
      }
      progress.update(
          () ->
              members == null ? "the console was lost; looking for the leader" : waitsFor(members));
      ConsoleClient.pause(POLL_MS);
    }
    throw lost;
  }

  /** A move has a single entry, which only the next members show until it is committed. */
  private boolean isInProgress(Membership now) {
    return now.isChanging()
        || (hasMoved(now.getNextVoters(), now.getNextLearners())
            && !hasMoved(now.getVoters(), now.getLearners()));
  }

  private boolean hasMoved(List<Member> voters, List<Member> learners) {
    return hasAll(Stream.concat(voters.stream(), learners.stream()).toList(), list("move"));
  }

  /** Returns the membership, or null if no endpoint has it from a leader. */
  private static JsonObject leadersView(ConsoleClient console) {
    try {
      console.reselect(null);
      JsonObject members = console.get("members", Map.of());
      // Only a leader knows which members answer.
      return members.getJsonArray("answering", new JsonArray()).isEmpty() ? null : members;
    } catch (ConsoleException e) {
      return null;
    }
  }

  private JsonObject outcome(Membership now, ConsoleException lost) {
    List<String> all =
        Stream.concat(now.getVoters().stream(), now.getLearners().stream())
            .map(Member::getNodeId)
            .toList();
    boolean done =
        hasAll(now.getVoters(), list("add"))
            && hasAll(now.getLearners(), list("learners"))
            && hasMoved(now.getVoters(), now.getLearners())
            && list("remove").stream().noneMatch(all::contains)
            && (!change().getBoolean("complete", false)
                || all.size() == list("add").size() + list("learners").size());
    if (!done) {
      throw new ConsoleException(
          ExitCodes.UNREACHABLE,
          format(
              "the console was lost, and the change has not taken effect: the members are %s%s. It is safe to repeat the command",
              PlainText.text(String.join(", ", all)),
              now.getLastChange() == null ? "" : "; " + PlainText.text(now.getLastChange())),
          lost);
    }
    return new JsonObject()
        .put("action", action())
        .put("outcome", "DONE")
        .put(
            "text",
            list("move").isEmpty()
                ? "The change is complete. The members are " + String.join(", ", all) + "."
                : "The move is complete. Correct the address in the option members of all nodes.");
  }

  private List<String> list(String parameter) {
    return Arrays.stream(change().getString(parameter, "").split("[,;\\s]+"))
        .filter(text -> !text.isEmpty())
        .toList();
  }

  private static boolean hasAll(List<Member> members, List<String> wanted) {
    return wanted.stream()
        .map(Member::parse)
        .allMatch(
            one ->
                members.stream()
                    .anyMatch(
                        member ->
                            member.getNodeId().equals(one.getNodeId())
                                && member.getHost().equals(one.getHost())
                                && member.getPort() == one.getPort()));
  }
}
