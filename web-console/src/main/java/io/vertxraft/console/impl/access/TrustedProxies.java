package io.vertxraft.console.impl.access;

import static io.vertxraft.impl.text.Text.format;

import io.netty.util.NetUtil;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;

/** The reverse proxies whose headers are believed. Resolves no names. Immutable. */
public final class TrustedProxies {
  private final List<Range> ranges;

  private record Range(byte[] network, int prefixBits) {
    boolean contains(byte[] address) {
      int hostBits = network.length * Byte.SIZE - prefixBits;
      return address.length == network.length
          && new BigInteger(1, address).xor(new BigInteger(1, network)).bitLength() <= hostBits;
    }
  }

  TrustedProxies(String option, List<String> proxies) {
    this.ranges = proxies.stream().map(text -> range(option, text)).toList();
  }

  /**
   * Checks IP addresses and CIDR ranges.
   *
   * @param option the name of the option, for the error
   * @throws IllegalArgumentException naming the option and the invalid element
   */
  public static void validate(String option, List<String> proxies) {
    proxies.forEach(text -> range(option, text));
  }

  /**
   * Checks the name of the header in which a proxy names the user.
   *
   * @throws IllegalArgumentException naming the option and its value
   */
  public static void validateUserHeader(String option, String header) {
    if (!header.matches("[A-Za-z0-9_-]+")) {
      throw new IllegalArgumentException(
          format("%s is '%s'; expected a name such as X-Forwarded-User", option, header));
    }
  }

  private static Range range(String option, String text) {
    String[] parts = text.split("/", 2);
    InetAddress network = literal(parts[0]);
    if (network != null && (parts.length == 1 || parts[1].matches("\\d{1,3}"))) {
      int bits = network.getAddress().length * Byte.SIZE;
      int prefixBits = parts.length == 1 ? bits : Integer.parseInt(parts[1]);
      if (prefixBits >= 1 && prefixBits <= bits) {
        return new Range(network.getAddress(), prefixBits);
      }
    }
    throw new IllegalArgumentException(
        format(
            "%s has '%s'; expected the proxy's IP address, or a range such as 10.1.2.0/24",
            option, text));
  }

  private static InetAddress literal(String text) {
    return NetUtil.createInetAddressFromIpAddressString(text.strip());
  }

  /** Returns whether the request's connection comes from a trusted proxy. */
  boolean sent(HttpServerRequest request) {
    return trusts(peer(request));
  }

  private boolean trusts(String address) {
    InetAddress literal = ranges.isEmpty() ? null : literal(address);
    return literal != null && ranges.stream().anyMatch(r -> r.contains(literal.getAddress()));
  }

  /**
   * Returns the client's address. Each proxy appends its peer to {@code X-Forwarded-For}, so only
   * the elements from the end up to the first untrusted one are reliable.
   */
  String clientAddress(HttpServerRequest request) {
    String client = peer(request);
    if (ranges.isEmpty()) {
      return client;
    }
    String[] hops = String.join(",", request.headers().getAll("X-Forwarded-For")).split(",", -1);
    for (int i = hops.length - 1; i >= 0 && trusts(client) && literal(hops[i]) != null; i--) {
      client = NetUtil.toAddressString(literal(hops[i]));
    }
    return client;
  }

  /** Asks the connection, because a router may be configured to believe any forwarding header. */
  private static String peer(HttpServerRequest request) {
    SocketAddress remote = request.connection().remoteAddress();
    return remote == null || remote.hostAddress() == null ? "unknown" : remote.hostAddress();
  }
}
