package io.vertxraft.impl.options;

import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * Chooses the bind address for a server that is addressed by its machine's host name. Debian and
 * its derivatives resolve that name locally to {@value #LOCAL_NAME_ADDRESS}, which other machines
 * cannot reach.
 */
public final class OwnHost {
  /** The address of the machine's own host name on Debian. */
  public static final String LOCAL_NAME_ADDRESS = "127.0.1.1";

  private static final String ALL_ADDRESSES = "0.0.0.0";

  private OwnHost() {}

  /** Returns whether the host needs a DNS lookup. */
  public static boolean isName(String host) {
    return !host.contains(":") && !host.matches("[0-9.]+") && !host.equalsIgnoreCase("localhost");
  }

  /** Returns whether the host is a loopback or wildcard address, which peers cannot connect to. */
  public static boolean isLocal(String host) {
    return host.equalsIgnoreCase("localhost")
        || host.startsWith("127.")
        || host.equals(ALL_ADDRESSES)
        || host.matches("[0:]*:[0:]*1?");
  }

  /**
   * Returns the address to bind. Blocks while it resolves a name.
   *
   * @return the wildcard address if the host resolves to {@value #LOCAL_NAME_ADDRESS}, otherwise
   *     the host itself
   */
  public static String listenable(String host) {
    try {
      boolean isLocalName =
          isName(host) && InetAddress.getByName(host).getHostAddress().equals(LOCAL_NAME_ADDRESS);
      return isLocalName ? ALL_ADDRESSES : host;
    } catch (UnknownHostException e) {
      // Binding will report the error.
      return host;
    }
  }
}
