package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.Member;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.impl.quorum.QuorumVerdict.Risk;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostSuccessorTest {
  @Test
  void aListingShowsThatTheOnlyNodeWhichMayLeadMustNotStop() {
    SimHosts hosts = new SimHosts(1, 3, OperatedHosts.unbalanced());
    List<Member> nodes =
        hosts.host("n1").options().getNodes().stream()
            .map(node -> node.withPriority(node.getNodeId().equals("n1") ? 1 : 0))
            .toList();
    hosts.hosts().forEach(host -> host.options().setNodes(nodes));
    hosts.startAll().run(2_000);
    hosts.create("g", "n1", "n2", "n3");
    hosts.write("n1", "g");
    hosts.run(2_000);

    GroupInfo group = hosts.await(hosts.api("n2").listGroups(new GroupFilter())).groups().get(0);

    assertThat(QuorumSummary.of(group).without(List.of("n1")).risk()).isEqualTo(Risk.NO_SUCCESSOR);
    assertThat(QuorumSummary.of(group).without(List.of("n2")).risk()).isEqualTo(Risk.NONE);
  }
}
