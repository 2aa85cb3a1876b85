package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;

/**
 * The predicted effect of an action on a group.
 *
 * @param text a one-sentence description
 * @param membersBefore the current number of voters
 * @param membersAfter the number of voters afterwards
 * @param majorityBefore the current quorum size
 * @param majorityAfter the quorum size afterwards
 * @param toleratesBefore how many in-sync voters may fail now; negative without a quorum
 * @param toleratesAfter how many may fail afterwards
 * @param refusal the reason for refusing the action, or null if it may run
 * @param leaderId the only member whose console can run the action, or null
 */
public record ActionEffect(
    String text,
    int membersBefore,
    int membersAfter,
    int majorityBefore,
    int majorityAfter,
    int toleratesBefore,
    int toleratesAfter,
    String refusal,
    String leaderId) {

  /**
   * Returns the effect of an action that does not change the voters.
   *
   * @param does the start of the description: what the action does
   * @param lost the members that will be unavailable afterwards
   * @param costs the end of the description: the action's side effects, or null
   */
  public static ActionEffect of(
      ClusterView view, String does, Collection<String> lost, String costs) {
    int before = tolerates(view, List.of());
    int after = tolerates(view, lost);
    String text =
        format(
            "%s; quorum stays %d of %d; fault tolerance %s → %s",
            does, view.majority(), view.verdict().tally().voters(), words(before), words(after));
    return new ActionEffect(
        costs == null ? text : text + "; " + costs,
        view.members().size(),
        view.members().size(),
        view.majority(),
        view.majority(),
        before,
        after,
        null,
        null);
  }

  private static int tolerates(ClusterView view, Collection<String> lost) {
    return WhatIf.without(view, lost).faultToleranceNow();
  }

  private static String words(int tolerates) {
    return tolerates < 0 ? "no quorum" : String.valueOf(tolerates);
  }

  /** Returns a copy that refuses the action for the given reason. */
  public ActionEffect refused(String why) {
    return onlyAt(leaderId, why);
  }

  /** Returns a copy that refuses the action here and refers the caller to another console. */
  public ActionEffect onlyAt(String leader, String why) {
    return new ActionEffect(
        text,
        membersBefore,
        membersAfter,
        majorityBefore,
        majorityAfter,
        toleratesBefore,
        toleratesAfter,
        why,
        leader);
  }

  /** Returns a refused copy if the action would lose the quorum, otherwise this effect. */
  public ActionEffect refusedWithoutMajority() {
    return toleratesBefore >= 0 && toleratesAfter < 0
        ? refused(
            format(
                "the group would lose its quorum: %d of %d voters are required",
                majorityAfter, membersAfter))
        : this;
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("text", text)
        .put("majorityBefore", majorityBefore)
        .put("majorityAfter", majorityAfter)
        .put("membersBefore", membersBefore)
        .put("membersAfter", membersAfter)
        .put("toleratesBefore", toleratesBefore)
        .put("toleratesAfter", toleratesAfter)
        .put("refusal", refusal);
  }
}
