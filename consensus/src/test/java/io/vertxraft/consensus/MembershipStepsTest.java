package io.vertxraft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Change;
import io.vertxraft.protocol.MembershipEntry.Ended;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.MembershipEntry.Outcome;
import io.vertxraft.protocol.MembershipEntry.Seat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How one entry about the members follows from another. */
class MembershipStepsTest {
  private static final long TIMEOUT = 1_000_000_000;
  private static final long REQUEST = 77;

  /** What the leader n1 sees; all answer and have everything unless a test says otherwise. */
  private static final class Sight implements MemberView {
    private final Set<String> behind = new TreeSet<>();
    private final Set<String> ignorant = new TreeSet<>();
    private final Map<String, Long> silence = new HashMap<>();
    private final Map<String, Long> replaced = new HashMap<>();
    private final Map<String, String> troubles = new HashMap<>();
    private final Map<String, String> obstacles = new HashMap<>();
    private final Set<String> withoutPriority = new TreeSet<>();
    private final Set<String> replaying = new TreeSet<>();
    private long waitedNanos;

    @Override
    public boolean isReplaying(String id) {
      return replaying.contains(id);
    }

    @Override
    public boolean answers(String id) {
      return silence(id) < TIMEOUT;
    }

    @Override
    public long silence(String id) {
      return silence.getOrDefault(id, 0L);
    }

    @Override
    public boolean hasCaughtUp(String id) {
      return !behind.contains(id) && answers(id);
    }

    @Override
    public boolean replicates(String id) {
      return hasCaughtUp(id);
    }

    @Override
    public String hindrance(String id) {
      return answers(id) ? null : "does not answer";
    }

    @Override
    public int priority(String id) {
      return withoutPriority.contains(id) ? 0 : 1;
    }

    @Override
    public String obstacleToLeading(String id) {
      return !withoutPriority.contains(id) ? null : id + " has priority 0 and never leads";
    }

    @Override
    public boolean hasJoined(String id) {
      return hasCaughtUp(id);
    }

    @Override
    public String failure(String id) {
      return null;
    }

    @Override
    public long phaseNanos() {
      return waitedNanos;
    }

    @Override
    public long stalledNanos() {
      return waitedNanos;
    }

    @Override
    public boolean knowsInForce(String id) {
      return !ignorant.contains(id);
    }

    @Override
    public long incarnation(String id) {
      return id.hashCode();
    }

    @Override
    public String trouble(String id) {
      return troubles.get(id);
    }

    @Override
    public String obstacle(String id) {
      return obstacles.get(id);
    }

    @Override
    public int percent(String id) {
      return behind.contains(id) ? 63 : 100;
    }

    @Override
    public long replacement(String id) {
      return replaced.getOrDefault(id, 0L);
    }
  }

  private final Sight view = new Sight();
  private final MembershipSteps steps = new MembershipSteps(view, TIMEOUT);

  private static MembershipEntry group(String... ids) {
    List<Member> members = new ArrayList<>();
    for (String id : ids) {
      members.add(Member.voter(id, id.hashCode(), "h-" + id, 7_100, 1));
    }
    return new MembershipEntry(5, members);
  }

  private MembershipEntry ask(MembershipEntry now, Set<String> removed, String... added) {
    MembershipRequest request = request(removed, added);
    try {
      return steps.begun(new MembershipPlan(now, request, view).wished(10));
    } catch (MembershipPlan.Refused e) {
      throw new AssertionError(e);
    }
  }

  private static MembershipRequest request(Set<String> removed, String... added) {
    List<MembershipRequest.Member> members = new ArrayList<>();
    for (String id : added) {
      members.add(new MembershipRequest.Member(id, "h-" + id, 7_100, 1, true));
    }
    return new MembershipRequest(REQUEST, -1, 60_000, false, members, removed);
  }

  private String refusal(MembershipEntry now, MembershipRequest request) {
    try {
      new MembershipPlan(now, request, view).wished(10);
      return null;
    } catch (MembershipPlan.Refused e) {
      return e.getMessage();
    }
  }

  /** The configurations of all steps until there is none. */
  private List<String> story(MembershipEntry begun) {
    List<String> story = new ArrayList<>();
    MembershipEntry now = begun;
    while (now != null) {
      story.add(now.configuration().toString());
      assertThat(story).hasSizeLessThan(10);
      now = steps.after(now).next();
    }
    return story;
  }

  private MembershipEntry last(MembershipEntry begun) {
    MembershipEntry now = begun;
    for (MembershipEntry next = now; next != null; next = steps.after(now).next()) {
      now = next;
    }
    return now;
  }

  @Test
  void thePromotionOfARefilledVoterDoesNotCompleteAChangeThatWaitsForANewLearner()
      throws Exception {
    MembershipEntry three = group("n1", "n2", "n3");
    MembershipEntry refilling = three.with(three.member("n3").replacedBy(99));
    MembershipRequest addLearner =
        new MembershipRequest(
            REQUEST,
            -1,
            60_000,
            false,
            List.of(new MembershipRequest.Member("r1", "h-r1", 7_100, 1, false)),
            Set.of());
    view.silence.put("r1", 2 * TIMEOUT);

    MembershipEntry waiting =
        last(steps.begun(new MembershipPlan(refilling, addLearner, view).wished(10)));

    assertThat(waiting.configuration().voters()).contains("n3");
    assertThat(waiting.isChanging()).isTrue();
    view.silence.put("r1", 61 * TIMEOUT);
    assertThat(last(waiting).ended().outcome()).isEqualTo(Outcome.GIVEN_UP);
    assertThat(last(waiting).member("r1")).isNull();
  }

  @Test
  void theLastLoadedVoterStaysUntilAnotherHasReplayedItsLog() {
    view.replaying.addAll(List.of("n2", "n3"));
    MembershipEntry begun = ask(group("n1", "n2", "n3"), Set.of("n1"));

    assertThat(steps.after(begun).next()).isNull();
    assertThat(steps.after(begun).waitsFor()).contains("n2 is replaying its log");

    view.replaying.remove("n3");
    assertThat(last(begun).configuration().voters()).containsExactly("n2", "n3");
  }

  @Test
  void aNewMemberLearnsThenVotesInAJointConfigurationThenStays() {
    MembershipEntry begun = ask(group("n1", "n2", "n3"), Set.of(), "n4");

    assertThat(story(begun))
        .containsExactly(
            "[n1, n2, n3] learners [n4]", "[n1, n2, n3, n4]+[n1, n2, n3]", "[n1, n2, n3, n4]");
    assertThat(last(begun).ended()).isEqualTo(new Ended(10, REQUEST, Outcome.DONE, ""));
    assertThat(last(begun).change()).isEqualTo(new Change(10, 0, 0));
    assertThat(last(begun).member("n4").incarnation()).isEqualTo("n4".hashCode());
  }

  @Test
  void aReplacedMemberGetsTheLogUntilItKnowsThatItHasLeft() {
    assertThat(story(ask(group("n1", "n2", "n3"), Set.of("n3"), "n4")))
        .containsExactly(
            "[n1, n2, n3] learners [n4]",
            "[n1, n2, n4]+[n1, n2, n3]",
            "[n1, n2, n4] learners [n3]",
            "[n1, n2, n4]");

    view.ignorant.add("n3");
    MembershipEntry begun = ask(group("n1", "n2", "n3"), Set.of("n3"), "n4");
    assertThat(last(begun).configuration()).hasToString("[n1, n2, n4] learners [n3]");
    assertThat(steps.after(last(begun)).waitsFor()).isEqualTo("n3 to learn of the removal");

    view.silence.put("n3", 2 * TIMEOUT);
    assertThat(last(begun).configuration()).hasToString("[n1, n2, n4]");
  }

  @Test
  void aDeadMemberIsForgottenAtOnce() {
    view.silence.put("n3", 100 * TIMEOUT);

    assertThat(story(ask(group("n1", "n2", "n3"), Set.of("n3"))))
        .containsExactly("[n1, n2, n3]", "[n1, n2]+[n1, n2, n3]", "[n1, n2]");
  }

  @Test
  void aChangeWaitsForALaggingMemberAndIsAbortedForASilentOne() {
    view.behind.add("n4");
    MembershipEntry begun = ask(group("n1", "n2", "n3"), Set.of("n3"), "n4");
    assertThat(steps.after(begun).next()).isNull();
    assertThat(steps.after(begun).waitsFor()).contains("n4");

    view.silence.put("n4", 61 * TIMEOUT);
    MembershipEntry after = steps.after(begun).next();
    assertThat(after.members()).isEqualTo(group("n1", "n2", "n3").members());
    assertThat(after.ended().outcome()).isEqualTo(Outcome.GIVEN_UP);
    assertThat(after.ended().cause()).contains("n4", "h-n4:7100", "61 s", "start it");
  }

  @Test
  void noMemberIsPromotedBeforeAMajorityOfTheFutureVotersAnswers() {
    MembershipEntry begun = ask(group("n1"), Set.of(), "n2", "n3");
    view.silence.put("n2", TIMEOUT);
    view.silence.put("n3", TIMEOUT);
    assertThat(steps.after(begun).next()).isNull();

    view.silence.clear();
    assertThat(last(begun).configuration()).hasToString("[n1, n2, n3]");
  }

  @Test
  void aLostDirectoryStopsVotingAndVotesAgainWhenItHasEverything() {
    view.replaced.put("n2", 123L);
    view.behind.add("n2");
    MembershipEntry without = steps.after(group("n1", "n2", "n3")).next();
    assertThat(without.configuration()).hasToString("[n1, n3] learners [n2]");
    assertThat(without.counts("n2", 123)).isFalse();
    view.replaced.clear();
    assertThat(steps.after(without).next()).isNull();

    view.behind.clear();
    assertThat(story(without))
        .containsExactly("[n1, n3] learners [n2]", "[n1, n2, n3]+[n1, n3]", "[n1, n2, n3]");
    assertThat(last(without).member("n2").incarnation()).isEqualTo(123);
  }

  @Test
  void membersCanBeChangedWhileADirectoryIsLost() {
    MembershipEntry without =
        group("n1", "n2", "n3").with(group("n2").member("n2").replacedBy(123));
    view.behind.add("n2");
    view.silence.put("n2", 100 * TIMEOUT);

    MembershipEntry replaced = last(ask(without, Set.of("n2"), "n4"));
    assertThat(replaced.configuration()).hasToString("[n1, n3, n4]");
    assertThat(replaced.ended().outcome()).isEqualTo(Outcome.DONE);
    MembershipEntry grown = last(ask(without, Set.of(), "n4"));
    assertThat(grown.configuration()).hasToString("[n1, n3, n4] learners [n2]");
    assertThat(grown.isChanging()).isFalse();
  }

  @Test
  void theJointPhaseNeedsAWorkingVoterThatMayLead() {
    MembershipEntry now = group("n1", "n2", "n3", "n4");
    view.withoutPriority.addAll(List.of("n2", "n3"));
    MembershipEntry begun = ask(now, Set.of("n1"));
    view.silence.put("n4", TIMEOUT);

    assertThat(refusal(now, request(Set.of("n1"))))
        .contains("n2 has priority 0 and never leads, n3 has");
    assertThat(steps.after(begun).waitsFor()).contains("n4 does not answer");
    view.waitedNanos = 11 * TIMEOUT;
    assertThat(last(begun).members()).isEqualTo(now.members());
    assertThat(last(begun).ended().outcome()).isEqualTo(Outcome.GIVEN_UP);
  }

  @Test
  void aLearnerWithAReplacedDiskIsPromotedOnlyWhenItHasCaughtUpAndIsRestoredAsALearner() {
    Member learner = group("n2").member("n2").wished(Seat.LEARNER).replacedBy(123);
    MembershipEntry now = group("n1", "n2").with(learner);
    view.behind.add("n2");

    MembershipEntry promoting = ask(now, Set.of(), "n2");
    assertThat(last(promoting).isPending()).isTrue();
    MembershipEntry removing = ask(now, Set.of("n2"), "n3");
    for (MembershipEntry pending : List.of(promoting, removing)) {
      MembershipEntry restored = MembershipSteps.withdrawn(pending, Outcome.CANCELLED, "");
      assertThat(restored.member("n2").wish()).isEqualTo(Seat.LEARNER);
    }
  }

  @Test
  void messagesPutAnIpv6AddressInBrackets() {
    assertThat(Member.voter("n1", 1, "::1", 7_100, 1).address()).isEqualTo("[::1]:7100");
  }

  @Test
  void theWholeGroupMovesInOneChange() {
    assertThat(story(ask(group("n1", "n2", "n3"), Set.of("n1", "n2", "n3"), "n4", "n5", "n6")))
        .containsExactly(
            "[n1, n2, n3] learners [n4, n5, n6]",
            "[n4, n5, n6]+[n1, n2, n3]",
            "[n4, n5, n6] learners [n1, n2, n3]",
            "[n4, n5, n6]");
  }

  @Test
  void requestingTheCurrentMembersChangesNothing() throws MembershipPlan.Refused {
    MembershipEntry now = group("n1", "n2", "n3");
    MembershipRequest request = request(Set.of("n9"), "n2");

    assertThat(new MembershipPlan(now, request, view).wished(10)).isNull();
  }

  @Test
  void refusalsNameTheCulpritAndTheRemedy() {
    MembershipEntry now = group("n1", "n2", "n3");
    assertThat(refusal(now, request(Set.of("n1", "n2", "n3")))).contains("no voter");
    assertThat(refusal(now, request(Set.of(), "n4", "n5", "n6", "n7", "n8", "n9", "na", "nb")))
        .isEqualTo("11 voters exceed the maximum of 9: make one a learner");
    MembershipRequest moved =
        new MembershipRequest(
            REQUEST,
            -1,
            0,
            false,
            List.of(new MembershipRequest.Member("n2", "elsewhere", 7_100, 1, true)),
            Set.of());
    assertThat(refusal(now, moved))
        .contains("n2 is already a member", "h-n2:7100", "raftctl members move n2 elsewhere:7100");

    view.silence.put("n2", 5 * TIMEOUT);
    view.silence.put("n3", 5 * TIMEOUT);
    assertThat(refusal(now, request(Set.of("n1"))))
        .contains("n2, n3", "2 are needed", "start n2 or n3, or remove them too");
  }

  @Test
  void membersThatAreAskedForAsAWholeReplaceTheOthers() {
    MembershipEntry now = group("n1", "n2", "n3");
    MembershipRequest learner =
        new MembershipRequest(
            REQUEST,
            -1,
            0,
            true,
            List.of(
                new MembershipRequest.Member("n1", "h-n1", 7_100, 1, true),
                new MembershipRequest.Member("n2", "h-n2", 7_100, 1, false)),
            Set.of());
    try {
      MembershipEntry begun = steps.begun(new MembershipPlan(now, learner, view).wished(10));
      assertThat(story(begun).stream().collect(Collectors.joining(" | ")))
          .isEqualTo(
              "[n1, n2, n3] | [n1]+[n1, n2, n3] | [n1] learners [n2, n3] | [n1] learners [n2]");
    } catch (MembershipPlan.Refused e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void newAddressesAreWrittenWithAnotherChangeOrAloneOnceAMinute() {
    MembershipEntry now = group("n1", "n2", "n3");
    MemberMoves moves = new MemberMoves();
    assertThat(moves.alone(now, 0)).isNull();

    moves.found("n2", "elsewhere", 7_200);
    MembershipEntry moved = moves.alone(now, 0);
    assertThat(moved.member("n2")).isEqualTo(now.member("n2").at("elsewhere", 7_200));
    assertThat(moved.configuration()).isEqualTo(now.configuration());

    moves.found("n2", "elsewhere", 7_300);
    assertThat(moves.alone(moved, 59 * TIMEOUT)).isNull();
    assertThat(moves.in(moved).member("n2").port()).isEqualTo(7_300);
    moves.found("n2", "elsewhere", 7_300);
    assertThat(moves.alone(moved, 60 * TIMEOUT).member("n2").port()).isEqualTo(7_300);
  }

  @Test
  void aNewAddressIsNotDelayedByTheMoveOfAnotherMember() {
    MemberMoves moves = new MemberMoves();
    moves.found("n2", "elsewhere", 7_200);
    MembershipEntry first = moves.alone(group("n1", "n2", "n3"), 0);

    moves.found("n3", "elsewhere", 7_300);
    MembershipEntry second = moves.alone(first, TIMEOUT);
    assertThat(second).isEqualTo(first.with(first.member("n3").at("elsewhere", 7_300)));

    moves.found("n2", "elsewhere", 7_201);
    moves.found("n3", "elsewhere", 7_301);
    assertThat(moves.alone(second, 59 * TIMEOUT)).isNull();
    assertThat(moves.alone(second, 60 * TIMEOUT).members())
        .extracting(MembershipEntry.Member::port)
        .containsExactly(7_100, 7_201, 7_301);
  }

  @Test
  void theAddressOfANewDirectoryIsWrittenOnlyWithItsIncarnation() {
    MembershipEntry now = group("n1", "n2", "n3");
    MemberMoves moves = new MemberMoves();
    moves.foundDirectory("n3", 99, "elsewhere", 7_300);
    assertThat(moves.isPending()).isFalse();
    assertThat(moves.alone(now, 0)).isNull();
    assertThat(moves.in(now)).isEqualTo(now);
    MembershipEntry other = now.with(now.member("n3").replacedBy(98));
    assertThat(moves.in(other)).isEqualTo(other);

    MembershipEntry replaced = now.with(now.member("n3").replacedBy(99));
    assertThat(moves.in(replaced).member("n3"))
        .isEqualTo(replaced.member("n3").at("elsewhere", 7_300));
  }

  private static MembershipRequest adding(int count, int priority, boolean votes) {
    List<MembershipRequest.Member> members =
        IntStream.range(0, count)
            .mapToObj(i -> new MembershipRequest.Member("r" + i, "host", i, priority, votes))
            .toList();
    return new MembershipRequest(REQUEST, -1, 60_000, false, members, Set.of("n3"));
  }

  @Test
  void theLimitsAreInclusiveAndDoNotCountMembersThatLeave() {
    MembershipEntry now = group("n1", "n2", "n3");

    assertThat(refusal(now, adding(7, 1, true))).isNull();
    assertThat(refusal(now, adding(30, 1, false))).isNull();
    assertThat(refusal(now, adding(31, 1, false))).isEqualTo("33 members exceed the maximum of 32");
  }

  @Test
  void aRequestThatRemovesAnUnknownIdIsRefusedAsAWhole() {
    assertThat(refusal(group("n1", "n2", "n3"), request(Set.of("n9"), "n4")))
        .contains("cannot remove n9");
  }

  @Test
  void aNewMemberCountsAsWorkingButLeadsOnlyWithAPriority() {
    MembershipEntry now = group("n1", "n3");
    view.silence.put("r0", TIMEOUT);
    view.withoutPriority.add("n1");

    assertThat(refusal(now, adding(1, 1, true))).isNull();
    assertThat(refusal(now, adding(1, 0, true))).contains("every voter would have priority 0");
  }

  @Test
  void theJointPhaseDoesNotStartIfAllReplicateButNoneMayLead() {
    MembershipEntry begun = ask(group("n1", "n2", "n3"), Set.of("n1"));

    view.withoutPriority.addAll(List.of("n2", "n3"));

    assertThat(steps.after(begun).next()).isNull();
  }

  @Test
  void aChangeOfLearnersEndsWithoutAJointPhase() throws MembershipPlan.Refused {
    MembershipRequest request =
        new MembershipRequest(REQUEST, -1, 0, false, adding(1, 1, false).members(), Set.of());
    MembershipEntry begun =
        steps.begun(new MembershipPlan(group("n1", "n2"), request, view).wished(10));

    MembershipEntry next = steps.after(begun).next();

    assertThat(next.configuration()).hasToString("[n1, n2] learners [r0]");
    assertThat(next.ended()).isEqualTo(new Ended(10, REQUEST, Outcome.DONE, ""));
    assertThat(steps.after(next).next().member("r0").incarnation()).isEqualTo("r0".hashCode());
  }

  @Test
  void aChangeIsAbortedWhenANewMemberTurnsOutToBeUnfit() {
    MembershipEntry begun = ask(group("n1", "n2", "n3"), Set.of(), "n4");

    view.obstacles.put("n4", "n4 belongs to another group");

    assertThat(steps.after(begun).next().ended())
        .isEqualTo(new Ended(10, REQUEST, Outcome.GIVEN_UP, "n4 belongs to another group"));
  }

  @Test
  void aNewMemberIsAbandonedOnlyAfterTheRequestedLimit() {
    MembershipEntry begun = ask(group("n1", "n2", "n3"), Set.of(), "n4");
    view.silence.put("n4", 60 * TIMEOUT);
    view.waitedNanos = 60 * TIMEOUT;
    assertThat(steps.after(begun).next()).isNull();

    view.waitedNanos++;
    assertThat(steps.after(begun).next().ended().cause()).contains("no progress for 60 s");
  }

  @Test
  void aDiskThatIsLostDuringAChangeDemotesAVoterAndLeavesANewMemberNew() {
    MembershipEntry begun = ask(group("n1", "n2", "n3"), Set.of(), "n4");

    view.replaced.put("n4", 123L);
    assertThat(steps.after(begun).next().member("n4")).isEqualTo(begun.member("n4").with(123));
    view.replaced.put("n2", 456L);
    assertThat(steps.after(begun).next().counts("n2", 456)).isFalse();
  }

  @Test
  void aRefilledLearnerStaysALearner() {
    Member learner = group("n2").member("n2").wished(Seat.LEARNER).replacedBy(123);

    MembershipEntry next = steps.after(group("n1", "n2").with(learner)).next();

    assertThat(next.member("n2")).isEqualTo(learner.seated(Seat.LEARNER, false));
  }

  @Test
  void aRefilledVoterIsNotPromotedWhileTheOtherVotersHaveNoWorkingQuorum() {
    MembershipEntry three = group("n1", "n2", "n3");
    view.behind.add("n2");

    assertThat(steps.after(three.with(three.member("n3").replacedBy(99))).next()).isNull();
  }
}
