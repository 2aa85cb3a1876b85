package io.vertxraft.testkit.impl.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Changes of members, one as it should be and some that break a rule in their last line. */
class BrokenMembersTest {
  private static final List<String> OLD = List.of("n1", "n2", "n3");
  private static final List<String> NEW = List.of("n1", "n4", "n5");

  private final TraceScript group = TraceScript.group("n1", "n2", "n3");

  /** n1 leads term 1, and its first entry is committed. */
  private TraceScript led() {
    group.elects("n1", "n2").replicates("n1", "n2", 0);
    return group.tick("n1", member -> member.commit(1));
  }

  private static JsonArray members(long index, List<String> voters, List<String> outgoing) {
    return TraceScript.entry(index, 1, "members " + index)
        .add(
            new JsonObject()
                .put("voters", new JsonArray(voters))
                .put("outgoing", new JsonArray(outgoing)));
  }

  private TraceScript says(long index, List<String> voters, List<String> outgoing) {
    return group.step("n1", "propose", m -> m.append(members(index, voters, outgoing)));
  }

  @Test
  void members_change_by_way_of_both_halves() {
    led();
    SpecReport report = says(2, NEW, OLD).isLegal();

    assertThat(report.count(SpecAction.CLIENT_REQUEST)).isEqualTo(1);
  }

  @Test
  void two_voters_replaced_at_once() {
    led();
    says(2, OLD, List.of());
    group.turn("n1").persisted("n1").replicates("n1", "n2", 1);
    group.tick("n1", member -> member.commit(2));
    says(3, NEW, List.of()).breaks(SpecRule.QUORUMS_OVERLAP);
  }

  @Test
  void the_next_step_before_the_last_is_committed() {
    led();
    says(2, NEW, OLD);
    says(3, NEW, List.of()).breaks(SpecRule.ONE_CHANGE_AT_A_TIME);
  }

  @Test
  void a_commit_without_the_new_half() {
    led();
    says(2, NEW, OLD);
    group.turn("n1").persisted("n1").replicates("n1", "n2", 1);
    group.tick("n1", member -> member.commit(2)).breaks(SpecRule.COMMIT_QUORUM);
  }
}
