package io.vertxraft.cluster.impl.config;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertxraft.impl.net.Hosts;
import io.vertxraft.peer.impl.PeerPortRule;
import io.vertxraft.server.impl.config.MemberKind;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.function.Supplier;

/** The rule that an event bus without mutual TLS stays on loopback. */
public final class EventBusPort {
  private static final String BUS = "io.vertx.core.eventbus.impl.clustered";

  private EventBusPort() {}

  /**
   * Checks the event bus of a node that is joining, before it listens. Blocks.
   *
   * @param defaultHost returns the address that the manager chooses, or null if it knows none
   * @throws IllegalArgumentException if the port would be unprotected
   */
  public static void check(Vertx vertx, Supplier<String> defaultHost) {
    if (!vertx.isClustered()) {
      return;
    }
    String gap;
    try {
      // Vert.x passes these options to no cluster manager.
      Field options = Class.forName(BUS + ".ClusteredEventBus").getDeclaredField("options");
      options.setAccessible(true);
      gap = gap((EventBusOptions) options.get(vertx.eventBus()), defaultHost);
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      gap =
          Hosts.isLoopback(defaultHost.get())
              ? null
              : format(
                  "The TLS options of the event bus cannot be read. On the module path, start Java"
                      + " with --add-opens io.vertx.core/%s=io.vertxraft.cluster.",
                  BUS);
    }
    if (gap != null) {
      throw new IllegalArgumentException(
          PeerPortRule.refusal(gap, MemberKind.VOTER.option("--unprotected")));
    }
  }

  /** Describes a port that admits strangers, with the remedy; returns null for any other. */
  static String gap(EventBusOptions bus, Supplier<String> defaultHost) {
    if (bus.isSsl() && bus.getClientAuth() == ClientAuth.REQUIRED) {
      return null;
    }
    String host = bus.getHost() == null ? defaultHost.get() : bus.getHost();
    return Hosts.isLoopback(host)
        ? null
        : format(
            "The event bus has no mutual TLS, and %s is not a loopback address: anyone who can reach"
                + " it can send messages to every consumer. In EventBusOptions, set ssl,"
                + " keyCertOptions, trustOptions and clientAuth REQUIRED.",
            host == null ? "its default host" : host);
  }
}
