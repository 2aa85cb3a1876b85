package io.vertxraft.cluster.impl.config;

import io.vertxraft.Member;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.impl.options.OwnHost;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.function.Function;
import java.util.stream.Stream;

/** Chooses the address on which the event bus listens unless the application has set one. */
public final class EventBusHost {
  private EventBusHost() {}

  public static String loopback() {
    return InetAddress.getLoopbackAddress().getHostAddress();
  }

  /**
   * Returns the address of this process's voter, or else the one from which it reaches the voters.
   * Blocks while it resolves names.
   *
   * @return null if no voter's name resolves
   */
  public static String of(CoordinationOptions options) {
    return of(options, EventBusHost::sourceTowards);
  }

  /** Chooses with a routing table, which returns the source address for a voter, or null. */
  static String of(CoordinationOptions options, Function<Member, InetAddress> routes) {
    InetAddress own = ofVoter(voterHost(options));
    if (own != null) {
      return own.getHostAddress();
    }
    InetAddress found = null;
    for (Member member : Voter.channelOptions(options).getMembers()) {
      // A voter on this machine is reached by loopback, which would be useless to the other
      // machines.
      if (found == null || found.isLoopbackAddress()) {
        InetAddress source = routes.apply(member);
        found = source == null ? found : source;
      }
    }
    return found == null ? null : found.getHostAddress();
  }

  /** Returns the configured host of this process's voter, or null. */
  private static String voterHost(CoordinationOptions options) {
    if (options.getVoterId() == null) {
      return null;
    }
    String address = options.getRaft().getAddress();
    Stream<Member> candidates =
        address == null
            ? options.getMembers().stream()
            : Stream.of(Member.parse(options.getVoterId() + "=" + address));
    return candidates
        .filter(member -> member.getNodeId().equals(options.getVoterId()))
        .map(Member::getHost)
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the host's address if others can use it and this machine can listen on it, else null.
   */
  private static InetAddress ofVoter(String host) {
    if (host == null || !OwnHost.listenable(host).equals(host)) {
      return null;
    }
    try {
      InetAddress address = InetAddress.getByName(host);
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null
          ? address
          : null;
    } catch (IOException e) {
      return null;
    }
  }

  /** Asks the routing table: connecting a datagram socket sends nothing. */
  private static InetAddress sourceTowards(Member member) {
    try {
      InetAddress target = InetAddress.getByName(member.getHost());
      if (target.isLoopbackAddress()) {
        return InetAddress.getLoopbackAddress();
      }
      try (DatagramSocket socket = new DatagramSocket()) {
        socket.connect(new InetSocketAddress(target, member.getPort()));
        return socket.getLocalAddress().isAnyLocalAddress() ? null : socket.getLocalAddress();
      }
    } catch (IOException e) {
      return null;
    }
  }
}
