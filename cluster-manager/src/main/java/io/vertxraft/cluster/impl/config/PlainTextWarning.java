package io.vertxraft.cluster.impl.config;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.impl.net.Hosts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether the log warns that the connections to the voters are not protected. */
public final class PlainTextWarning {
  private PlainTextWarning() {}

  /** Returns the warning, or null if TLS is on or every address is loopback. Resolves no names. */
  public static String of(CoordinationOptions options) {
    List<String> sections = new ArrayList<>();
    if (options.getVoterId() != null && !options.getTransport().isTls()) {
      sections.add("transport");
    }
    if (!options.getClient().isTls()) {
      sections.add("client");
    }
    List<String> exposed =
        Stream.concat(
                Voter.channelOptions(options).getMembers().stream().map(Member::getHost),
                Stream.ofNullable(EventBusHost.voterHost(options)))
            .filter(host -> !Hosts.isLoopback(host))
            .distinct()
            .toList();
    if (sections.isEmpty() || exposed.isEmpty()) {
      return null;
    }
    return format(
        "TLS is off for the voters at %s, so anyone who can reach them can read and change the cluster's state: configure TLS in the options %s",
        String.join(", ", exposed), String.join(" and ", sections));
  }
}
