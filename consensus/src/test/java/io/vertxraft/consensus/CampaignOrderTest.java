package io.vertxraft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Who campaigns first when a leader's process has ended. */
class CampaignOrderTest {
  private static final Configuration VOTERS =
      Configuration.of(Set.of("n1", "n2", "n3", "n4", "n5"));

  private static int before(String nodeId, long term) {
    return new CampaignOrder("group", term).before(VOTERS, nodeId, "n3");
  }

  @Test
  void noTwoVotersHaveTheSamePlace() {
    for (long term = 1; term <= 100; term++) {
      List<Integer> places = new ArrayList<>();
      for (String voter : List.of("n1", "n2", "n4", "n5")) {
        places.add(before(voter, term));
      }
      assertThat(places).as("in term " + term).containsExactlyInAnyOrder(0, 1, 2, 3);
    }
  }

  @Test
  void eachIsFirstInSomeTerms() {
    Map<String, Integer> first = new TreeMap<>();
    for (long term = 1; term <= 400; term++) {
      for (String voter : List.of("n1", "n2", "n4", "n5")) {
        first.merge(voter, before(voter, term) == 0 ? 1 : 0, Integer::sum);
      }
    }
    assertThat(first.values()).allSatisfy(times -> assertThat(times).isBetween(60, 140));
  }

  @Test
  void theLeadershipsOfAFailedNodeAreSpreadOverTheSurvivors() {
    Map<String, Integer> first = new TreeMap<>();
    for (int group = 1; group <= 400; group++) {
      CampaignOrder order = new CampaignOrder("group-" + group, 1);
      for (String voter : List.of("n1", "n2", "n4", "n5")) {
        first.merge(voter, order.before(VOTERS, voter, "n3") == 0 ? 1 : 0, Integer::sum);
      }
    }
    assertThat(first.values()).allSatisfy(groups -> assertThat(groups).isBetween(60, 140));
  }
}
