package io.vertxraft.app;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.PortOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The HTTP server of a {@link RaftApp} or {@link AppGroups}, with the console, metrics and health
 * checks.
 */
public class AppConsoleOptions {
  /** Default {@link #getHost()}: {@value}. */
  public static final String DEFAULT_HOST = PortOptions.DEFAULT_HOST;

  private String host = DEFAULT_HOST;
  private int port;
  private String credentials;
  private String tlsCert;
  private String tlsKey;
  private String clientCa;
  private List<String> trustedProxies = new ArrayList<>();
  private String proxyUserHeader;
  private String url;
  private int connectionsMax = HttpOptions.DEFAULT_CONNECTIONS_MAX;
  private long idleTimeoutMs = HttpOptions.DEFAULT_IDLE_TIMEOUT_MS;
  private boolean actions;
  private boolean rows;
  private boolean rowsReadOnly;
  private boolean showPayloads;
  private RaftConsoleOptions page = new RaftConsoleOptions();

  /** Creates options for a free port on loopback. */
  public AppConsoleOptions() {}

  /** Copies options. */
  public AppConsoleOptions(AppConsoleOptions other) {
    set(PortOptions.of(other.toJson()));
  }

  /**
   * Reads options from JSON; absent properties keep their defaults.
   *
   * @throws IllegalArgumentException for an unknown key or an unreadable value
   */
  public AppConsoleOptions(JsonObject json) {
    set(PortOptions.read(json));
  }

  private void set(PortOptions values) {
    host = values.host();
    port = values.port();
    credentials = values.credentials();
    tlsCert = values.tlsCert();
    tlsKey = values.tlsKey();
    clientCa = values.clientCa();
    trustedProxies = new ArrayList<>(values.trustedProxies());
    proxyUserHeader = values.proxyUserHeader();
    url = values.url();
    connectionsMax = values.connectionsMax();
    idleTimeoutMs = values.idleTimeoutMs();
    actions = values.actions();
    rows = values.rows();
    rowsReadOnly = values.rowsReadOnly();
    showPayloads = values.showPayloads();
    page = values.page();
  }

  private PortOptions values() {
    return new PortOptions(
        host,
        port,
        credentials,
        tlsCert,
        tlsKey,
        clientCa,
        trustedProxies,
        proxyUserHeader,
        url,
        connectionsMax,
        idleTimeoutMs,
        actions,
        rows,
        rowsReadOnly,
        showPayloads,
        page);
  }

  /** Returns the JSON form that {@link #AppConsoleOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json =
        new JsonObject()
            .put("host", host)
            .put("port", port)
            .put("credentials", credentials)
            .put("tlsCert", tlsCert)
            .put("tlsKey", tlsKey)
            .put("clientCa", clientCa)
            .put("trustedProxies", new JsonArray(new ArrayList<>(trustedProxies)))
            .put("proxyUserHeader", proxyUserHeader)
            .put("url", url)
            .put("connectionsMax", connectionsMax)
            .put("idleTimeoutMs", idleTimeoutMs)
            .put("actions", actions)
            .put("rows", rows)
            .put("rowsReadOnly", rowsReadOnly)
            .put("showPayloads", showPayloads)
            .put("page", page.toJson());
    json.getMap().values().removeIf(Objects::isNull);
    return json;
  }

  /**
   * Validates every option.
   *
   * @return this
   * @throws IllegalArgumentException with the first invalid option and the remedy
   */
  public AppConsoleOptions validate() {
    values().validate();
    return this;
  }

  /**
   * Returns the listen address. Beyond loopback it needs credentials, and TLS or a trusted proxy.
   */
  public String getHost() {
    return host;
  }

  /** Sets {@link #getHost()}. */
  public AppConsoleOptions setHost(String host) {
    this.host = host;
    return this;
  }

  /** Returns the listen port; 0 for a free one, see {@link RaftApp#consoleUrl()}. */
  public int getPort() {
    return port;
  }

  /** Sets {@link #getPort()}. */
  public AppConsoleOptions setPort(int port) {
    this.port = port;
    return this;
  }

  /** Returns the path of the credentials file, or null for no authentication. */
  public String getCredentials() {
    return credentials;
  }

  /** Sets {@link #getCredentials()}. */
  public AppConsoleOptions setCredentials(String credentials) {
    this.credentials = credentials;
    return this;
  }

  /**
   * Returns the path of the PEM certificate chain for HTTPS, or null. With credentials beyond
   * loopback, the transport's {@code certs} supplies it. Changed certificate, key and credentials
   * files are loaded without a restart.
   */
  public String getTlsCert() {
    return tlsCert;
  }

  /** Sets {@link #getTlsCert()}. */
  public AppConsoleOptions setTlsCert(String tlsCert) {
    this.tlsCert = tlsCert;
    return this;
  }

  /** Returns the path of the PEM private key for HTTPS, or null. */
  public String getTlsKey() {
    return tlsKey;
  }

  /** Sets {@link #getTlsKey()}. */
  public AppConsoleOptions setTlsKey(String tlsKey) {
    this.tlsKey = tlsKey;
    return this;
  }

  /**
   * Returns the path of the PEM authority of client certificates, or null to request none. The
   * credentials file gives each certificate its role.
   */
  public String getClientCa() {
    return clientCa;
  }

  /** Sets {@link #getClientCa()}. */
  public AppConsoleOptions setClientCa(String clientCa) {
    this.clientCa = clientCa;
    return this;
  }

  /** Returns the IP addresses or CIDR ranges of the proxies whose forwarding headers count. */
  public List<String> getTrustedProxies() {
    return trustedProxies;
  }

  /** Sets {@link #getTrustedProxies()}. */
  public AppConsoleOptions setTrustedProxies(List<String> trustedProxies) {
    this.trustedProxies = new ArrayList<>(trustedProxies);
    return this;
  }

  /** Returns the header in which a trusted proxy names the authenticated user, or null. */
  public String getProxyUserHeader() {
    return proxyUserHeader;
  }

  /** Sets {@link #getProxyUserHeader()}. */
  public AppConsoleOptions setProxyUserHeader(String proxyUserHeader) {
    this.proxyUserHeader = proxyUserHeader;
    return this;
  }

  /**
   * Returns the URL at which operators reach this console, for the links on other members and for
   * {@code raftctl}; null to derive it from the addresses.
   */
  public String getUrl() {
    return url;
  }

  /** Sets {@link #getUrl()}. */
  public AppConsoleOptions setUrl(String url) {
    this.url = url;
    return this;
  }

  /** Returns the maximum number of connections to the port. */
  public int getConnectionsMax() {
    return connectionsMax;
  }

  /** Sets {@link #getConnectionsMax()}. */
  public AppConsoleOptions setConnectionsMax(int connectionsMax) {
    this.connectionsMax = connectionsMax;
    return this;
  }

  /** Returns how long an idle connection stays open. Keep it above the load balancer's. */
  public long getIdleTimeoutMs() {
    return idleTimeoutMs;
  }

  /** Sets {@link #getIdleTimeoutMs()}. */
  public AppConsoleOptions setIdleTimeoutMs(long idleTimeoutMs) {
    this.idleTimeoutMs = idleTimeoutMs;
    return this;
  }

  /**
   * Returns whether the console and {@code raftctl} may change the group, for example add members,
   * and download backups.
   */
  public boolean isActions() {
    return actions;
  }

  /** Sets {@link #isActions()}. */
  public AppConsoleOptions setActions(boolean actions) {
    this.actions = actions;
    return this;
  }

  /** Returns whether admins may read and correct rows, and run queries and writes. */
  public boolean isRows() {
    return rows;
  }

  /** Sets {@link #isRows()}. */
  public AppConsoleOptions setRows(boolean rows) {
    this.rows = rows;
    return this;
  }

  /** Returns whether {@link #isRows() rows} allows only browsing and queries. */
  public boolean isRowsReadOnly() {
    return rowsReadOnly;
  }

  /** Sets {@link #isRowsReadOnly()}. */
  public AppConsoleOptions setRowsReadOnly(boolean rowsReadOnly) {
    this.rowsReadOnly = rowsReadOnly;
    return this;
  }

  /** Returns whether the log view shows the tags and content of writes. */
  public boolean isShowPayloads() {
    return showPayloads;
  }

  /** Sets {@link #isShowPayloads()}. */
  public AppConsoleOptions setShowPayloads(boolean showPayloads) {
    this.showPayloads = showPayloads;
    return this;
  }

  /** Returns the console's intervals and limits. */
  public RaftConsoleOptions getPage() {
    return page;
  }

  /** Sets {@link #getPage()}. */
  public AppConsoleOptions setPage(RaftConsoleOptions page) {
    this.page = Objects.requireNonNull(page, "page");
    return this;
  }
}
