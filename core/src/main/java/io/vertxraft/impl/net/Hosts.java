package io.vertxraft.impl.net;

import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;

/** Classifies hosts as they are written in options and requests. Does no DNS lookup. */
public final class Hosts {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|[01]?\\d?\\d)";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

  private Hosts() {}

  /** Returns whether a host is {@code localhost} or a loopback address; false for null. */
  public static boolean isLoopback(String host) {
    InetAddress literal = literal(host);
    return literal == null ? "localhost".equalsIgnoreCase(host) : literal.isLoopbackAddress();
  }

  /**
   * Returns whether a request may name a host, which prevents DNS rebinding. Loopback names are
   * accepted over loopback. Elsewhere, an empty list accepts every name.
   *
   * @param local the address on which the request arrived, or null
   */
  public static boolean isAllowed(String host, List<String> allowedHosts, SocketAddress local) {
    boolean overLoopback = local != null && local.isInetSocket() && isLoopback(local.hostAddress());
    return (overLoopback ? isLoopback(host) : allowedHosts.isEmpty())
        || allowedHosts.stream().anyMatch(host::equalsIgnoreCase);
  }

  /** Returns whether a host is the address that stands for all interfaces. */
  public static boolean isWildcard(String host) {
    InetAddress literal = literal(host);
    return literal != null && literal.isAnyLocalAddress();
  }

  /** Parses an IP address, with or without brackets; returns null for a name and for null. */
  public static InetAddress literal(String host) {
    if (host == null || !(host.contains(":") || IPV4.matcher(host).matches())) {
      return null;
    }
    try {
      // The JDK never resolves text in brackets as a name.
      boolean needsBrackets = host.contains(":") && !host.startsWith("[");
      return InetAddress.getByName(needsBrackets ? "[" + host + "]" : host);
    } catch (UnknownHostException e) {
      return null;
    }
  }
}
