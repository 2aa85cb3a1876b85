package io.vertxraft.examples.endurance.group;

import io.vertx.core.json.JsonObject;
import io.vertxraft.examples.endurance.load.Answer;
import java.io.IOException;
import java.util.List;

/** Judges whether the members' states have stayed equal. */
final class Replicas {
  private Replicas() {}

  /**
   * Searches the members' logs, which also show an alarm that has ended or a member that was
   * killed.
   *
   * @throws Violation if a member has ever raised the divergence alarm
   */
  static void requireNoAlarm(List<MemberProcess> members) throws IOException {
    for (MemberProcess member : members) {
      String line = member.logged("STATE_DIVERGED");
      if (line != null) {
        throw new Violation(member + " has diverged: " + line);
      }
    }
  }

  /**
   * Returns whether a replica check has verified every member.
   *
   * @throws Violation if it has found a difference
   */
  static boolean allAgree(Answer check) {
    if (!check.isDone()) {
      return false;
    }
    boolean all = true;
    for (Object replica : check.json().getJsonObject("result").getJsonArray("replicas")) {
      String verdict = ((JsonObject) replica).getString("verdict");
      if (verdict.equals("DIVERGED") || verdict.equals("DISPUTED")) {
        throw new Violation("the members' states differ: " + check.json().getValue("result"));
      }
      all &= verdict.equals("AGREES");
    }
    return all;
  }
}
