package io.vertxraft.console.impl.text;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the conditions of members. */
public final class Conditions {
  private Conditions() {}

  /** Returns a table cell, such as {@code Down 42 s}. */
  public static String label(MemberVerdict member) {
    String since = member.silenceMs() < 0 ? "" : " " + Words.duration(member.silenceMs());
    return switch (member.condition()) {
      case UP -> "Up";
      case RECOVERING -> "Recovering";
      case CATCHING_UP -> "Catching up";
      case BEHIND -> "Behind";
      case DISK_FULL -> "Low disk space";
      case WITNESS_FULL -> "Log full";
      case DATA_LOST -> "Data lost";
      case FAILED -> "Failed";
      case STARTING -> "Starting";
      case STOPPING -> "Stopping";
      case WAITING -> "Waiting";
      case REMOVED -> "Removed";
      case DOWN -> "Down" + since;
      case UNREACHABLE -> "Unreachable" + since;
      case NEVER_CONNECTED -> "Never connected";
      case OTHER_GROUP -> "Other group";
      case UNKNOWN -> "Unknown";
    };
  }

  /** Returns a clause with the details, such as {@code n3 is down (connection refused, 42 s)}. */
  public static String describe(MemberVerdict member) {
    String detail = member.detail() == null ? null : Words.plain(member.detail());
    String since = member.silenceMs() < 0 ? null : Words.duration(member.silenceMs());
    String id = member.nodeId();
    return switch (member.condition()) {
      case DOWN -> format("%s is down (%s%s)", id, detail, since == null ? "" : ", " + since);
      case UNREACHABLE ->
          detail == null
              ? format("%s has been unreachable for %s", id, since)
              : format("%s is unreachable (%s)", id, detail);
      default -> id + " " + predicate(member, false) + (detail == null ? "" : " (" + detail + ")");
    };
  }

  /**
   * Returns one clause per condition, such as {@code n2 and n3 are down; n4 is catching up}.
   *
   * @param detailed whether to add a detail that the members with a condition share
   */
  public static String summarize(List<MemberVerdict> members, boolean detailed) {
    Map<String, List<MemberVerdict>> alike = new LinkedHashMap<>();
    members.forEach(
        m -> alike.computeIfAbsent(m.condition().name(), k -> new ArrayList<>()).add(m));
    List<String> clauses = new ArrayList<>();
    for (List<MemberVerdict> group : alike.values()) {
      MemberVerdict first = group.get(0);
      boolean shared =
          detailed
              && first.detail() != null
              && group.stream().allMatch(m -> first.detail().equals(m.detail()));
      clauses.add(
          detailed && group.size() == 1
              ? describe(first)
              : format(
                  "%s %s%s",
                  Words.list(group.stream().map(MemberVerdict::nodeId).toList()),
                  predicate(first, group.size() > 1),
                  shared ? " (" + Words.plain(first.detail()) + ")" : ""));
    }
    return String.join("; ", clauses);
  }

  /**
   * Returns what an operator should do about a member.
   *
   * @param place its id, with its address if that is known
   */
  public static String remedy(MemberVerdict member, String place, boolean hasLeader) {
    String id = member.nodeId();
    return switch (member.condition()) {
      case DOWN -> format("Start %s, or replace it.", place);
      case UNREACHABLE, NEVER_CONNECTED ->
          format("Check that %s is running, and check the network.", place);
      case OTHER_GROUP ->
          format("Check the address and the directory of %s with 'raftctl storage info'.", place);
      case STOPPING -> format("Wait until %s has restarted before stopping another member.", id);
      case DISK_FULL -> format("Free disk space on %s.", id);
      case WITNESS_FULL ->
          format("Start or replace the data member that is behind, or give %s more space.", id);
      case FAILED -> format("Fix the cause in the log of %s, then restart it.", id);
      case BEHIND -> format("Check the disk and the network of %s.", id);
      case DATA_LOST ->
          hasLeader
              ? format("Keep the other members running until %s has caught up.", id)
              : format(
                  "Mount the original directory of %s, or start other members that have data. If a majority is lost for good, follow \"Recovery from quorum loss\" in the manual.",
                  id);
      case REMOVED, WAITING -> format("Check the member list and the directory of %s.", id);
      case UP, RECOVERING, CATCHING_UP, STARTING, UNKNOWN ->
          format("Wait until %s is in sync before stopping another member.", id);
    };
  }

  private static String predicate(MemberVerdict member, boolean plural) {
    String is = plural ? "are " : "is ";
    String has = plural ? "have " : "has ";
    return switch (member.condition()) {
      case UP -> is + "up";
      case RECOVERING -> is + (plural ? "replaying their logs" : "replaying its log");
      case CATCHING_UP -> is + "catching up";
      case BEHIND -> is + "behind the leader";
      case DISK_FULL -> has + "low disk space";
      case WITNESS_FULL -> has + "a full log";
      case DATA_LOST -> has + "lost data";
      case FAILED -> has + "failed";
      case STARTING -> is + "starting";
      case STOPPING -> is + "shutting down";
      case WAITING -> is + "waiting to join";
      case REMOVED -> has + "been removed";
      case DOWN -> is + "down";
      case UNREACHABLE -> is + "unreachable";
      case NEVER_CONNECTED -> has + "never connected";
      case OTHER_GROUP -> has + "the data of another group";
      case UNKNOWN -> is + "in an unknown state";
    };
  }
}
