package io.vertxraft.server.impl.config;

import io.vertxraft.console.AccessControlOptions;
import java.nio.file.Path;
import java.util.List;

/**
 * The configuration of the HTTP port.
 *
 * @param host the listen address
 * @param port the port; 0 for any free one
 * @param connectionsMax the maximum number of connections; health checks, metrics and the console
 *     have an additional reserve
 * @param allowedHosts accepted {@code Host} header values, in addition to loopback names; if empty,
 *     any name is accepted on a non-loopback address
 * @param tls the files for HTTPS; null for plain text
 * @param access the credentials and trusted proxies
 * @param adminActions whether the console's actions, backups and {@code /admin/snapshot} exist
 * @param consoleUrl where operators reach the console; null to derive it from the addresses
 */
public record HttpOptions(
    String host,
    int port,
    int connectionsMax,
    List<String> allowedHosts,
    Tls tls,
    AccessControlOptions access,
    boolean adminActions,
    String consoleUrl) {

  /** Default {@link #connectionsMax()}: {@value}. */
  public static final int DEFAULT_CONNECTIONS_MAX = 1_024;

  /**
   * Files in PEM form.
   *
   * @param certificate the server's certificate chain
   * @param key its private key
   * @param clientAuthority the CA of client certificates; null to request none
   */
  public record Tls(Path certificate, Path key, Path clientAuthority) {}

  /** Creates options without TLS or credentials. */
  public static HttpOptions open(
      String host, int port, int connectionsMax, List<String> allowedHosts) {
    return new HttpOptions(
        host, port, connectionsMax, allowedHosts, null, new AccessControlOptions(), true, null);
  }

  /** Returns host and port in URL form. */
  public String address() {
    return address(host, port);
  }

  private static String address(String host, int port) {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }

  /** Returns the base URL for a host and port, without a trailing slash. */
  public String url(String urlHost, int urlPort) {
    return (tls == null ? "http://" : "https://") + address(urlHost, urlPort);
  }
}
