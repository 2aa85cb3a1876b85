package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An upgraded member sends a new component while the previous release leads. */
class EmptyValuesInAGroupTest {
  record State(StateValue<String> name) {}

  record Name() implements Query<String> {}

  record Update(String name) implements Write<Void> {}

  record WiderUpdate(String name, Boolean enabled, boolean isUrgent) implements Write<Void> {}

  private static final RaftModel<State> BASE =
      RaftModel.transactional(State.class).query("name", Name.class, (s, q) -> s.name().get());

  @RegisterExtension
  final TestCluster cluster =
      TestCluster.of(
          3, BASE.writeVoid("update", Update.class, (s, w, ctx) -> s.name().set(w.name())));

  @Test
  void aBoxedFalseIsRejectedAndAnUnsetComponentIsIgnored() {
    String leader = cluster.leader().node().nodeId();
    RaftApp<?> upgraded =
        cluster.restart(
            cluster.follower().node().nodeId(),
            BASE.writeVoid("update", WiderUpdate.class, (s, w, ctx) -> s.name().set(w.name())));
    upgraded.whenReady().await();
    if (upgraded == cluster.leader()) {
      // A slow machine has had an election.
      upgraded.node().transferLeadership(leader).await();
    }

    upgraded.apply(new WiderUpdate("", null, false)).await();
    WiderUpdate disable = new WiderUpdate("ada", false, false);
    for (Write<Void> write : List.<Write<Void>>of(disable, Idempotent.of("key", disable))) {
      assertThatThrownBy(() -> upgraded.apply(write).await())
          .hasMessageContaining("enabled")
          .isInstanceOfSatisfying(
              Rejected.class,
              e -> assertThat(e.reason()).isEqualTo(Rejected.Reason.INVALID_COMMAND));
    }

    assertThat(upgraded.read(new Name()).await()).isEmpty();
  }
}
