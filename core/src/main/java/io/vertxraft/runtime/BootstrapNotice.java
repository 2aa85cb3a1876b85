package io.vertxraft.runtime;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.net.Hosts;
import io.vertxraft.impl.quorum.Observation;
import io.vertxraft.logging.Logs;
import java.lang.System.Logger;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Points out that a node of an existing group or cluster has {@link Bootstrap#AUTO}. It is no
 * alarm, so it changes no health result. Nodes that have only loopback addresses are not in
 * production.
 */
public final class BootstrapNotice {
  private static final Logger LOG = Logs.of(BootstrapNotice.class);

  private BootstrapNotice() {}

  /** Gives the notice, if it is due, once the node is ready. */
  public static void watch(RaftNode node) {
    RaftOptions options = node.options();
    if (isDue(options, options.getMembers())) {
      node.whenReady().onSuccess(ready -> give(node.nodeId(), "group", node::advertise));
    }
  }

  /**
   * Gives the notice, if it is due, once the host knows its cluster.
   *
   * @param joined completes at that time
   */
  public static void watch(RaftHost host, Future<Void> joined) {
    RaftHostOptions options = host.options();
    if (isDue(options.getGroupDefaults(), options.getNodes())) {
      joined.onSuccess(known -> give(host.nodeId(), "cluster", host::advertise));
    }
  }

  private static boolean isDue(RaftOptions options, List<Member> nodes) {
    return options.getBootstrap() == Bootstrap.AUTO
        && !nodes.stream().map(Member::getHost).allMatch(Hosts::isLoopback);
  }

  private static void give(String nodeId, String subject, BiConsumer<String, String> advertise) {
    String text =
        format(
            "The %s exists, and the option bootstrap is auto, so nodes that lose their disks can create a second %1$s: set it to never on every node.",
            subject);
    advertise.accept(Observation.NOTICE, text);
    LOG.log(Logger.Level.INFO, () -> format("node '%s': %s", nodeId, text));
  }
}
