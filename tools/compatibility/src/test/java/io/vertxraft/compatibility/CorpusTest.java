package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static io.vertxraft.compatibility.Corpus.STEPS_RECORDED;
import static io.vertxraft.compatibility.EarlierRelease.COMMIT_4886CF37;
import static io.vertxraft.compatibility.EarlierRelease.COMMIT_9BDDCFF8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertxraft.app.testkit.TestModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Ordinary models reply alike with and without restarts and upgrades. */
class CorpusTest {
  /** The models that a release cannot build, or whose calls it fails, and so has no data of. */
  private static final Map<EarlierRelease, Set<String>> NOT_RUN =
      Map.of(
          COMMIT_9BDDCFF8,
          Set.of(
              "DoorLocks",
              "Inventory",
              "JobQueue",
              "MeetingRooms",
              "OrderBook",
              "Playlists",
              "Sensors",
              "ShoppingCarts",
              "TaskBoard"),
          COMMIT_4886CF37,
          Set.of("AccessControl", "MeetingRooms", "Payments", "Polls", "Sensors"));

  /**
   * The models of which a release has saved a snapshot that lacks something. No upgrade can restore
   * that, so they must reply as that release does after a restart.
   */
  private static final Map<EarlierRelease, Set<String>> SAVED_WITH_LOSS =
      Map.of(
          COMMIT_9BDDCFF8,
          Set.of("ChatRooms", "FeatureFlags", "Helpdesk", "Payments", "Workflow"),
          COMMIT_4886CF37,
          Set.of("Inventory"));

  /** The models with cycles, which are saved only from format version 2. */
  private static final Set<String> CYCLIC = Set.of("OrgChart", "SocialGraph");

  private static Vertx vertx;

  @BeforeAll
  static void start() {
    vertx = Vertx.vertx();
  }

  @AfterAll
  static void stop() {
    result(vertx.close());
  }

  private static Corpus.Target target(TestModel<?> model) {
    return new Corpus.Target(model::apply, model::read);
  }

  @ParameterizedTest(name = "{0}")
  @FieldSource("io.vertxraft.compatibility.Corpus#NAMES")
  void restartsChangeNoReply(String name) throws Exception {
    Corpus corpus = new Corpus(name);
    List<String> expected =
        corpus.run(target(TestModel.of(corpus.sample.model())), 0, corpus.steps());

    // A loaded state may lose something only once, or only after further writes.
    for (int first = 1; first <= corpus.steps(); first += EarlierRelease.ALL ? 1 : 4) {
      TestModel<?> model = TestModel.of(corpus.sample.model());
      List<String> replies = corpus.run(target(model), 0, first - 1);
      for (int step = first; step <= corpus.steps(); step++) {
        replies.add(corpus.write(target(model), step));
        replies.addAll(corpus.queries(target(model.restart()), step));
      }
      assertThat(replies).as("restarts from step %d", first).containsExactlyElementsOf(expected);
    }
  }

  static Stream<Arguments> recordings() {
    return EarlierRelease.selectedSinceHosts().stream()
        .flatMap(release -> Corpus.NAMES.stream().map(name -> Arguments.of(name, release)));
  }

  @ParameterizedTest(name = "{0} of {1}")
  @MethodSource("recordings")
  void anUpgradeChangesNoReply(String name, EarlierRelease release, @TempDir Path root)
      throws Exception {
    Path archive = release.file("corpus/" + name + ".zip");
    if (NOT_RUN.getOrDefault(release, Set.of()).contains(name)) {
      assertThat(archive).doesNotExist();
      return;
    }
    Cluster.unzip(archive, root);
    Corpus corpus = new Corpus(name);
    Corpus.Target uninterrupted = target(TestModel.of(corpus.sample.model()));
    corpus.run(uninterrupted, 0, STEPS_RECORDED);
    List<String> expected = corpus.resume(uninterrupted);
    if (SAVED_WITH_LOSS.getOrDefault(release, Set.of()).contains(name)) {
      List<String> recorded = Files.readAllLines(root.resolve(CorpusRecorder.REPLIES));
      assertThat(recorded).as("the replies of the release").isNotEqualTo(expected);
      expected = recorded;
    }

    try (CorpusMember member = new CorpusMember(vertx, corpus.sample.model(), root.resolve("n1"))) {
      if (CYCLIC.contains(name) && release.compareTo(COMMIT_4886CF37) <= 0) {
        corpus.queries(member.target(), STEPS_RECORDED);
        assertThatThrownBy(member::snapshot).hasMessageContaining("finalize-upgrade");
        Calls.retried(() -> result(member.node().finalizeUpgrade()));
      }
      assertThat(corpus.resume(member.target())).containsExactlyElementsOf(expected);
      member.snapshot();
    }
    // The first restart loads a snapshot of the group's earlier format, the second of the newest.
    for (int restart = 0; restart < 2; restart++) {
      try (CorpusMember member =
          new CorpusMember(vertx, corpus.sample.model(), root.resolve("n1"))) {
        assertThat(expected)
            .endsWith(corpus.queries(member.target(), corpus.steps()).toArray(String[]::new));
        Calls.retried(() -> result(member.node().finalizeUpgrade()));
        member.snapshot();
      }
    }
  }
}
