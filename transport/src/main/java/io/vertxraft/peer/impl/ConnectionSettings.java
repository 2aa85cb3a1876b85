package io.vertxraft.peer.impl;

import io.vertx.core.json.JsonObject;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;

/** The connection settings that members and clients share, and their JSON form. */
public final class ConnectionSettings {
  public static final int MESSAGE_BYTES_MIN = 64 * 1024;

  private static final OptionTable TABLE = OptionTable.of(ConnectionSettings.class);

  /** The timeout of a connection attempt. */
  @NumericOption(min = 1)
  public int connectTimeoutMs;

  /** The initial reconnect backoff. */
  @NumericOption(min = 1, max = Integer.MAX_VALUE)
  public long reconnectDelayMinMs;

  /** The maximum reconnect backoff. */
  @NumericOption(min = 1, max = Integer.MAX_VALUE, atLeast = "reconnectDelayMinMs")
  public long reconnectDelayMaxMs;

  /** How long the peer may be silent before the connection is closed. */
  @NumericOption(min = 100, max = Integer.MAX_VALUE / 4)
  public long peerIdleTimeoutMs;

  /** The largest message sent or accepted. */
  @NumericOption(min = MESSAGE_BYTES_MIN, max = Integer.MAX_VALUE / 2)
  public int messageBytesMax;

  /** The directory that supplies the key or trust options if they are unset, or null. */
  public String certs;

  /** The local key and certificate, or null for plain text. */
  public KeyCertOptions keyCertOptions;

  /** The trusted certificates, or null for plain text. */
  public TrustOptions trustOptions;

  /** The file that lists the denied certificates, or null. */
  public String denyListPath;

  /**
   * Creates settings without TLS. The caller supplies the defaults, which differ for members and
   * clients.
   */
  public ConnectionSettings(
      int connectTimeoutMs,
      long reconnectDelayMinMs,
      long reconnectDelayMaxMs,
      long peerIdleTimeoutMs,
      int messageBytesMax) {
    this.connectTimeoutMs = connectTimeoutMs;
    this.reconnectDelayMinMs = reconnectDelayMinMs;
    this.reconnectDelayMaxMs = reconnectDelayMaxMs;
    this.peerIdleTimeoutMs = peerIdleTimeoutMs;
    this.messageBytesMax = messageBytesMax;
  }

  /**
   * Normalizes user-supplied options.
   *
   * @throws IllegalArgumentException naming the option that cannot be read
   */
  public static JsonObject read(OptionReader reader, JsonObject typed) {
    return reader.read(TlsKeys.read(typed));
  }

  /** Sets the properties that are present in the JSON. */
  public void read(JsonObject json) {
    connectTimeoutMs = json.getInteger("connectTimeoutMs", connectTimeoutMs);
    reconnectDelayMinMs = json.getLong("reconnectDelayMinMs", reconnectDelayMinMs);
    reconnectDelayMaxMs = json.getLong("reconnectDelayMaxMs", reconnectDelayMaxMs);
    peerIdleTimeoutMs = json.getLong("peerIdleTimeoutMs", peerIdleTimeoutMs);
    messageBytesMax = json.getInteger("messageBytesMax", messageBytesMax);
    certs = json.getString("certs");
    denyListPath = json.getString("denyListPath");
    keyCertOptions = TlsJson.keyCert(json.getJsonObject("keyCertOptions"));
    trustOptions = TlsJson.trust(json.getJsonObject("trustOptions"));
  }

  /** Adds all settings except keys, certificates and their passwords to the JSON. */
  public JsonObject writeTo(JsonObject json) {
    if (certs != null) {
      json.put("certs", certs);
    }
    if (denyListPath != null) {
      json.put("denyListPath", denyListPath);
    }
    return json.put("connectTimeoutMs", connectTimeoutMs)
        .put("reconnectDelayMinMs", reconnectDelayMinMs)
        .put("reconnectDelayMaxMs", reconnectDelayMaxMs)
        .put("peerIdleTimeoutMs", peerIdleTimeoutMs)
        .put("messageBytesMax", messageBytesMax);
  }

  /** Adds keys, certificates and their passwords. */
  public JsonObject writeTlsTo(JsonObject json) {
    if (keyCertOptions != null) {
      json.put("keyCertOptions", TlsJson.of(keyCertOptions));
    }
    if (trustOptions != null) {
      json.put("trustOptions", TlsJson.of(trustOptions));
    }
    return json;
  }

  /** Copies keys and certificates, which JSON cannot always express. */
  public void copyTls(ConnectionSettings other) {
    keyCertOptions = other.keyCertOptions == null ? null : other.keyCertOptions.copy();
    trustOptions = other.trustOptions == null ? null : other.trustOptions.copy();
  }

  /** Returns whether connections use TLS. */
  public boolean isTls() {
    return certs != null || (keyCertOptions != null && trustOptions != null);
  }

  /** Throws an {@link IllegalArgumentException} that names the first option that does not fit. */
  public void validate() {
    TABLE.validate(this);
    if (certs != null && certs.isBlank()) {
      throw new IllegalArgumentException("certs is blank: name a directory, or leave it out");
    }
    if (certs == null && (keyCertOptions == null) != (trustOptions == null)) {
      throw new IllegalArgumentException(
          (keyCertOptions == null ? "keyCertOptions" : "trustOptions")
              + " is missing: TLS needs keyCertOptions and trustOptions on both sides");
    }
    if (denyListPath != null && (denyListPath.isBlank() || !isTls())) {
      throw new IllegalArgumentException(
          denyListPath.isBlank()
              ? "denyListPath is blank: name a file, or leave it out"
              : "denyListPath is set without TLS: also set certs, or keyCertOptions and trustOptions");
    }
  }
}
