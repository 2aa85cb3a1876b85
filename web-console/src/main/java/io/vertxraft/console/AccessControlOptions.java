package io.vertxraft.console;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import java.util.ArrayList;
import java.util.List;

/** The credentials file and the trusted proxies of an {@link AccessControl}. */
@DataObject
@JsonGen(publicConverter = false)
public class AccessControlOptions {
  /** Default of {@link #getReloadIntervalMs()}: 1,000. */
  public static final long DEFAULT_RELOAD_INTERVAL_MS = 1_000;

  private static final OptionTable TABLE = OptionTable.of(AccessControlOptions.class);

  /** Strict, because a misspelled key would otherwise turn authentication off. */
  private static final OptionReader READER = OptionReader.strict(AccessControlOptions.class);

  private String credentialsFile;
  private List<String> trustedProxies = new ArrayList<>();
  private String proxyUserHeader;

  @NumericOption(min = 10)
  private long reloadIntervalMs = DEFAULT_RELOAD_INTERVAL_MS;

  /** Creates options without credentials or proxies. */
  public AccessControlOptions() {}

  /** Copies options. */
  public AccessControlOptions(AccessControlOptions other) {
    credentialsFile = other.credentialsFile;
    trustedProxies = new ArrayList<>(other.trustedProxies);
    proxyUserHeader = other.proxyUserHeader;
    reloadIntervalMs = other.reloadIntervalMs;
  }

  /**
   * Reads options from JSON; absent properties keep their defaults.
   *
   * @throws IllegalArgumentException naming the option that is unknown or out of range
   */
  public AccessControlOptions(JsonObject json) {
    AccessControlOptionsConverter.fromJson(READER.read(json), this);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    AccessControlOptionsConverter.toJson(this, json);
    return json;
  }

  /**
   * Returns the path of the credentials file, or null if callers need no credentials. Each line is
   * {@code NAME ROLE CREDENTIAL}, where the credential is {@code token:SECRET}, {@code sha256:HEX},
   * {@code certificate} or {@code proxy}.
   */
  public String getCredentialsFile() {
    return credentialsFile;
  }

  /** Sets {@link #getCredentialsFile()}. */
  public AccessControlOptions setCredentialsFile(String credentialsFile) {
    this.credentialsFile = credentialsFile;
    return this;
  }

  /**
   * Returns the IP addresses or CIDR ranges of reverse proxies whose {@code X-Forwarded-For} and
   * user header are believed.
   */
  public List<String> getTrustedProxies() {
    return trustedProxies;
  }

  /** Sets {@link #getTrustedProxies()}. */
  public AccessControlOptions setTrustedProxies(List<String> trustedProxies) {
    this.trustedProxies = new ArrayList<>(trustedProxies);
    return this;
  }

  /**
   * Returns the header in which a trusted proxy names the user that it has authenticated, or null.
   * The proxy must overwrite that header in every request.
   */
  public String getProxyUserHeader() {
    return proxyUserHeader;
  }

  /** Sets {@link #getProxyUserHeader()}. */
  public AccessControlOptions setProxyUserHeader(String proxyUserHeader) {
    this.proxyUserHeader = proxyUserHeader;
    return this;
  }

  /**
   * Returns the polling interval of the credentials file, in milliseconds; 10 or more. A change
   * takes effect once two polls have read the same content.
   */
  public long getReloadIntervalMs() {
    return reloadIntervalMs;
  }

  /** Sets {@link #getReloadIntervalMs()}. */
  public AccessControlOptions setReloadIntervalMs(long reloadIntervalMs) {
    TABLE.check("reloadIntervalMs", reloadIntervalMs);
    this.reloadIntervalMs = reloadIntervalMs;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
