package io.vertxraft.tools.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Vert.x cluster managers with which ours is compared. Each keeps the defaults from its own
 * jars, except that it finds its members by TCP on loopback and contacts nobody else: no multicast,
 * cloud detection or usage reports. They are loaded by reflection, so neither is a dependency.
 */
public enum PeerManager {
  HAZELCAST("io.vertx.spi.cluster.hazelcast.HazelcastClusterManager", "default-cluster.xml"),
  INFINISPAN("io.vertx.ext.cluster.infinispan.InfinispanClusterManager", "tcp.xml");

  private static final String BIND_HOST = "127.0.0.1";

  /** The distance from a JGroups port to that of its socket failure detector. */
  private static final int DETECTOR_OFFSET = 100;

  private final String className;
  private final String defaults;

  /**
   * The addresses of a node, which listens on 127.0.0.1.
   *
   * @param host the loopback address that all nodes advertise; a proxy may listen there
   * @param port the node's own port
   * @param memberPorts the ports of the members to discover
   */
  public record Addresses(String host, int port, List<Integer> memberPorts) {
    private String members(String format) {
      return memberPorts.stream()
          .map(member -> String.format(Locale.ROOT, format, host, member))
          .collect(joining(","));
    }
  }

  PeerManager(String className, String defaults) {
    this.className = className;
    this.defaults = defaults;
  }

  /** Returns a port for a node, such that all of its {@link #portsOf ports} are free. */
  public static int freePort() {
    while (true) {
      int port = FreePorts.next();
      try (ServerSocket detector =
          new ServerSocket(port + DETECTOR_OFFSET, 1, InetAddress.getLoopbackAddress())) {
        return detector.getLocalPort() - DETECTOR_OFFSET;
      } catch (IOException taken) {
        // The next port is tried.
      }
    }
  }

  /** Returns all ports on which the manager of a node listens. */
  public List<Integer> portsOf(int port) {
    return this == HAZELCAST ? List.of(port) : List.of(port, port + DETECTOR_OFFSET);
  }

  /**
   * Configures this process and creates the manager, whose jars must be on the class path.
   *
   * @param type Vert.x's {@code ClusterManager}
   * @param file receives the configuration
   */
  public <T> T create(Class<T> type, Addresses addresses, Path file)
      throws IOException, ReflectiveOperationException {
    try (InputStream in = ClassLoader.getSystemResourceAsStream(defaults)) {
      if (in == null) {
        throw new IOException(defaults + " is not on the class path; add the jars of " + className);
      }
      Files.writeString(file, configure(new String(in.readAllBytes(), UTF_8), addresses));
    }
    String property = this == HAZELCAST ? "vertx.hazelcast.config" : "vertx.jgroups.config";
    System.setProperty(property, file.toAbsolutePath().toString());
    System.setProperty("hazelcast.phone.home.enabled", "false");
    System.setProperty("hazelcast.socket.bind.any", "false");
    // Vert.x's documentation asks for this, so that Vert.x closes first.
    System.setProperty("hazelcast.shutdownhook.enabled", "false");
    return Class.forName(className).asSubclass(type).getConstructor().newInstance();
  }

  /** Returns the default configuration with the addresses of a node. */
  String configure(String xml, Addresses addresses) throws IOException {
    String bare = xml.replaceAll("(?s)<!--.*?-->", "");
    return this == HAZELCAST ? hazelcast(bare, addresses) : jgroups(bare, addresses);
  }

  private static String hazelcast(String xml, Addresses addresses) throws IOException {
    return replace(
        xml,
        "<network>.*</network>",
        String.format(
            Locale.ROOT,
            "<network><public-address>%1$s:%2$d</public-address>"
                + "<port auto-increment='false'>%2$d</port><reuse-address>true</reuse-address>"
                + "<join><auto-detection enabled='false'/><multicast enabled='false'/>"
                + "<tcp-ip enabled='true'><members>%3$s</members></tcp-ip></join>"
                + "<interfaces enabled='true'><interface>%4$s</interface></interfaces></network>",
            addresses.host(),
            addresses.port(),
            addresses.members("%s:%d"),
            BIND_HOST));
  }

  private static String jgroups(String defaults, Addresses addresses) throws IOException {
    String own =
        "bind_addr='" + BIND_HOST + "' external_addr='" + addresses.host() + "' port_range='0' ";
    String members = "initial_hosts='" + addresses.members("%s[%d]") + "'";
    String xml =
        defaults.replaceAll(
            "\\s(bind_addr|bind_port|external_addr|port_range|diag.enabled)=\"[^\"]*\"", "");
    // The diagnostics would join a multicast group.
    xml =
        replace(
            xml,
            "<TCP\\s",
            "<TCP " + own + "bind_port='" + addresses.port() + "' diag.enabled='false' ");
    xml =
        replace(
            xml,
            "<TCPPING.*?/>",
            "<TCPPING async_discovery='true' port_range='0' " + members + "/>");
    return replace(
        xml, "<FD_SOCK2.*?/>", "<FD_SOCK2 " + own + "offset='" + DETECTOR_OFFSET + "'/>");
  }

  /** Fails unless the element exists, so that no default discovery remains unnoticed. */
  private static String replace(String xml, String regex, String replacement) throws IOException {
    Matcher element = Pattern.compile(regex, Pattern.DOTALL).matcher(xml);
    if (!element.find()) {
      throw new IOException("the default configuration has no " + regex + "; use another version");
    }
    // JGroups ignores attributes in single quotes.
    return element.replaceFirst(replacement.replace('\'', '"'));
  }
}
