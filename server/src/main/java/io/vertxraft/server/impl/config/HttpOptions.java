package io.vertxraft.server.impl.config;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.impl.access.TrustedProxies;
import io.vertxraft.impl.net.Hosts;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.tls.CertsDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * The configuration of the HTTP port.
 *
 * @param kind the program, which determines the names of options in messages
 * @param host the listen address
 * @param port the port; 0 for any free one
 * @param connectionsMax the maximum number of connections; health checks, metrics and the console
 *     have an additional reserve
 * @param idleTimeoutMs how long a connection stays open between requests
 * @param page the options of the console, whose allowed hosts apply to the whole port
 * @param tls the files for HTTPS; null for plain text
 * @param access the credentials and trusted proxies
 * @param adminActions whether the console's actions, backups and {@code /admin/snapshot} exist
 * @param rows whether the console serves an application's rows
 * @param consoleUrl where operators reach the console; null to derive it from the addresses
 */
public record HttpOptions(
    MemberKind kind,
    String host,
    int port,
    int connectionsMax,
    long idleTimeoutMs,
    RaftConsoleOptions page,
    Tls tls,
    AccessControlOptions access,
    boolean adminActions,
    boolean rows,
    String consoleUrl) {

  /** Default {@link #connectionsMax()}: {@value}. */
  public static final int DEFAULT_CONNECTIONS_MAX = 1_024;

  /** Default {@link #idleTimeoutMs()}: {@value}. */
  public static final long DEFAULT_IDLE_TIMEOUT_MS = 60_000;

  /**
   * Files in PEM form.
   *
   * @param certificate the server's certificate chain
   * @param key its private key
   * @param clientAuthority the CA of client certificates; null to request none
   */
  public record Tls(Path certificate, Path key, Path clientAuthority) {
    /** Returns null if no file is set. */
    public static Tls of(Path certificate, Path key, Path clients) {
      return certificate == null && key == null && clients == null
          ? null
          : new Tls(certificate, key, clients);
    }
  }

  /** Creates options without TLS or credentials. */
  public static HttpOptions open(
      String host, int port, int connectionsMax, List<String> allowedHosts) {
    return new HttpOptions(
        MemberKind.SERVER,
        host,
        port,
        connectionsMax,
        DEFAULT_IDLE_TIMEOUT_MS,
        new RaftConsoleOptions().setAllowedHosts(allowedHosts),
        null,
        new AccessControlOptions(),
        true,
        false,
        null);
  }

  /**
   * Checks the values, and that no protection is incomplete.
   *
   * @throws IllegalArgumentException naming the option, its value and the remedy
   */
  public HttpOptions validate() {
    if (tls != null) {
      require("--http-tls-cert", tls.certificate, "--http-tls-key", tls.key != null);
      require("--http-tls-key", tls.key, "--http-tls-cert", tls.certificate != null);
      require("--http-client-ca", tls.clientAuthority, "--http-tls-cert", tls.certificate != null);
      require("--http-client-ca", tls.clientAuthority, "--credentials", hasCredentials());
    }
    List<String> proxies = access.getTrustedProxies();
    TrustedProxies.validate(kind.option("--trusted-proxies"), proxies);
    String header = access.getProxyUserHeader();
    if (header != null) {
      TrustedProxies.validateUserHeader(kind.option("--proxy-user-header"), header);
      require("--proxy-user-header", header, "--trusted-proxies", !proxies.isEmpty());
    }
    if (consoleUrl != null && !consoleUrl.matches("https?://[^\\s@?#]{1,200}")) {
      throw new IllegalArgumentException(
          format(
              "%s is '%s'; expected a URL such as https://n1.example/raft/",
              kind.option("--console-url"), consoleUrl));
    }
    return this;
  }

  private void require(String flag, Object value, String needed, boolean isSet) {
    if (value != null && !isSet) {
      throw new IllegalArgumentException(
          format("%s needs %s: set both or neither", kind.option(flag), kind.option(needed)));
    }
  }

  /**
   * Returns these options with the member's certificate for HTTPS, if the port takes credentials
   * beyond loopback and has no TLS files of its own.
   *
   * @param certs the directory of the option, or null
   * @param locate finds a file
   */
  public HttpOptions withCerts(String certs, String nodeId, Function<String, Path> locate) {
    if (certs == null || tls != null || !hasCredentials() || Hosts.isLoopback(host)) {
      return this;
    }
    CertsDirectory files = new CertsDirectory(certs);
    Tls own =
        new Tls(locate.apply(files.certificate(nodeId)), locate.apply(files.key(nodeId)), null);
    return new HttpOptions(
        kind,
        host,
        port,
        connectionsMax,
        idleTimeoutMs,
        page,
        own,
        access,
        adminActions,
        rows,
        consoleUrl);
  }

  boolean hasCredentials() {
    return access.getCredentialsFile() != null;
  }

  /** Returns the URL of the console at the listen address, or at a name if that is a wildcard. */
  public String directUrl(String name, int boundPort) {
    return url(Hosts.isWildcard(host) ? name : host, boundPort) + "/raft/";
  }

  /** Returns the URL at which operators reach the console, with a trailing slash. */
  public String advertisedUrl(String name, int boundPort) {
    return consoleUrl == null ? directUrl(name, boundPort) : consoleUrl.replaceFirst("/?$", "/");
  }

  /** Returns host and port in URL form. */
  public String address() {
    return OptionText.address(host, port);
  }

  /** Returns the base URL for a host and port, without a trailing slash. */
  public String url(String urlHost, int urlPort) {
    return (tls == null ? "http://" : "https://") + OptionText.address(urlHost, urlPort);
  }
}
