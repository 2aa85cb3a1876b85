package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.host.Absence;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.api.Test;

class AbsencesTest {
  private final SimHosts hosts = new SimHosts(1, 3, new RaftHostOptions());

  private List<Absence> absencesOf(String nodeId) {
    return Absence.of(hosts.await(hosts.api("n1").nodeStatus(nodeId)));
  }

  @Test
  void aPausedHostReportsItsPauseToItsPeers() {
    hosts.startAll().run(20_000);
    hosts.host("n2").pause(6_000);
    hosts.run(20_000);

    assertThat(absencesOf("n3")).isEmpty();
    assertThat(absencesOf("n2"))
        .singleElement()
        .satisfies(
            absence -> {
              assertThat(absence.isPause()).isTrue();
              assertThat(absence.toMs() - absence.fromMs()).isBetween(6_000L, 6_500L);
            });
  }
}
