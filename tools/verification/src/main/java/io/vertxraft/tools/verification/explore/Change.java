package io.vertxraft.tools.verification.explore;

import io.vertxraft.consensus.MembershipRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A membership request in short form: {@code +b} makes b a voter, {@code ~b} makes it a learner and
 * {@code -b} removes it. {@code +d-c} replaces c by d. {@code cancel} cancels the current change.
 */
record Change(String text) {
  boolean isCancel() {
    return text.equals("cancel");
  }

  MembershipRequest request(long id) {
    List<MembershipRequest.Member> members = new ArrayList<>();
    Set<String> removed = new TreeSet<>();
    for (int at = 0; at < text.length(); at += 2) {
      String node = text.substring(at + 1, at + 2);
      if (text.charAt(at) == '-') {
        removed.add(node);
      } else {
        members.add(
            new MembershipRequest.Member(
                node, node, 1, 1, text.charAt(at) == '+', Scope.isWitness(node)));
      }
    }
    return new MembershipRequest(id, -1, 0, false, members, removed);
  }

  @Override
  public String toString() {
    return text;
  }
}
