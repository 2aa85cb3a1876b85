package io.vertxraft.runtime.host.listing;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.impl.quorum.GroupIndex;
import io.vertxraft.impl.quorum.GroupOverview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class GroupPagerTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private final GroupIndex index = new GroupIndex();

  private static GroupInfo group(String id, GroupState state, String leaderId, long commitIndex) {
    return new GroupInfo(id, state, leaderId, 1, NODES, List.of(), commitIndex, null);
  }

  @Test
  void thePagesAreThoseOfASortedList() {
    Random random = new Random(7);
    Map<String, GroupInfo> model = new TreeMap<>();
    for (int round = 0; round < 600; round++) {
      String id = "g" + random.nextInt(120);
      GroupState state = GroupState.values()[random.nextInt(3)];
      GroupInfo group =
          random.nextInt(6) == 0 ? null : group(id, state, NODES.get(random.nextInt(2)), round);
      index.set(id, group);
      model.compute(id, (key, old) -> group);
      GroupFilter filter =
          new GroupFilter()
              .setLimit(1 + random.nextInt(12))
              .setWorstFirst(random.nextBoolean())
              .setIdContains(random.nextBoolean() ? null : "1")
              .setLeaderId(random.nextBoolean() ? null : "n2");

      assertThat(allPages(filter))
          .isEqualTo(
              model.values().stream()
                  .filter(one -> filter.getIdContains() == null || one.groupId().contains("1"))
                  .filter(one -> filter.getLeaderId() == null || one.leaderId().equals("n2"))
                  .sorted(
                      Comparator.comparing(
                          one -> filter.isWorstFirst() ? one.state().ordinal() : 0))
                  .toList());
    }
  }

  private List<GroupInfo> allPages(GroupFilter filter) {
    List<GroupInfo> all = new ArrayList<>();
    GroupPage page;
    do {
      page = new GroupPager(filter, new Placement(Map.of())).page(index.cohorts(), List.of());
      all.addAll(page.groups());
      filter.setAfter(page.next());
    } while (page.next() != null);
    assertThat(page.total()).isEqualTo(all.size());
    return all;
  }

  @Test
  void theOverviewDoesNotGrowWithIdleGroupsAndForgetsThoseThatWereBusy() {
    for (int i = 0; i < 9_000; i++) {
      index.set("g" + i, group("g" + i, GroupState.QUIESCENT, NODES.get(i % 3), 5));
    }
    index.set("g7", group("g7", GroupState.ACTIVE, "n2", 6));
    index.age();

    GroupOverview overview = index.overview(List.of());
    assertThat(overview.cohorts())
        .extracting(GroupOverview.Cohort::size)
        .containsExactly(3_000, 2_999, 3_000, 1);
    assertThat(overview.cohorts()).allMatch(cohort -> cohort.first().size() <= 10);
    assertThat(overview.busy()).extracting(GroupInfo::groupId).containsExactly("g7");
    index.age();
    assertThat(index.overview(List.of()).busy()).isEmpty();
  }
}
