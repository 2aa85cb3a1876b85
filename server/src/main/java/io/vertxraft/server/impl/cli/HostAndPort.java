package io.vertxraft.server.impl.cli;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;

/**
 * An address from the command line.
 *
 * @param text the original text
 * @param host the host, without brackets
 * @param port 1 to 65535
 */
record HostAndPort(String text, String host, int port) {
  /**
   * Reads {@code host:port}.
   *
   * @throws IllegalArgumentException naming the option, its value and what is allowed
   */
  static HostAndPort parse(String option, String text) {
    int colon = text.lastIndexOf(':');
    String host = plain(colon < 0 ? "" : text.substring(0, colon));
    int port = port(text.substring(colon + 1));
    if (host.isBlank() || port == 0) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "%s is '%s'; expected host:port with a port of 1 to 65535",
              option,
              text));
    }
    return new HostAndPort(text, host, port);
  }

  /** Removes the brackets of an IPv6 address. */
  static String plain(String host) {
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }

  /** Parses a port; returns 0 if it is invalid. */
  static int port(String digits) {
    int port = digits.matches("\\d{1,5}") ? Integer.parseInt(digits) : 0;
    return port > 65_535 ? 0 : port;
  }

  /**
   * Returns whether listeners on this host and on {@code other} would conflict on the same port.
   */
  boolean overlaps(String other) {
    try {
      InetAddress mine = InetAddress.getByName(host);
      InetAddress theirs = InetAddress.getByName(other);
      return mine.isAnyLocalAddress() || theirs.isAnyLocalAddress() || mine.equals(theirs);
    } catch (UnknownHostException e) {
      return host.equalsIgnoreCase(other);
    }
  }
}
