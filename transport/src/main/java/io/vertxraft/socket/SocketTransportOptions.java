package io.vertxraft.socket;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.ConnectionSettings;

/**
 * Options of a {@link SocketTransport}. All have defaults. {@link #validate()} is called when a
 * transport is created.
 */
public class SocketTransportOptions extends PeerTransportOptions<SocketTransportOptions> {
  private static final OptionReader READER = OptionReader.of(SocketTransportOptions.class);

  /** Creates options with the defaults. */
  public SocketTransportOptions() {}

  /** Copies options. */
  public SocketTransportOptions(SocketTransportOptions other) {
    super(other.toJsonWithoutTls());
    copyTls(other);
  }

  /**
   * Reads options from JSON; absent properties keep their defaults. TLS is configured by {@code
   * keyCertOptions} and {@code trustOptions}: each an object with a {@code type}, which is {@code
   * pem}, {@code jks} or {@code pfx}, and the properties of the Vert.x options of that type.
   *
   * @throws IllegalArgumentException if such a type is unknown
   */
  public SocketTransportOptions(JsonObject json) {
    super(ConnectionSettings.read(READER, json));
  }

  @Override
  protected SocketTransportOptions self() {
    return this;
  }
}
