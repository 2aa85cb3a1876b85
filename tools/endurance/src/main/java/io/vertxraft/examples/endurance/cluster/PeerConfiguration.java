package io.vertxraft.examples.endurance.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertxraft.examples.harness.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Configures Hazelcast or Infinispan. Each keeps the defaults from its own jars, except that it
 * finds its members by TCP on loopback, advertises the proxies, and contacts nobody else.
 */
final class PeerConfiguration {
  /** The distance from a JGroups port to that of its socket failure detector. */
  private static final int DETECTOR_OFFSET = 100;

  private final Settings settings;
  private final List<Integer> ports;

  PeerConfiguration(Settings settings, int nodes) {
    this.settings = settings;
    this.ports = FreePorts.find(nodes);
  }

  /** Returns the ports on which a node's manager listens. */
  List<Integer> portsOf(int node) {
    int port = ports.get(node);
    return settings.manager() == Manager.HAZELCAST
        ? List.of(port)
        : List.of(port, port + DETECTOR_OFFSET);
  }

  /** Writes a node's configuration file and returns the JVM options that select it. */
  List<String> write(int node, Path file) throws IOException {
    if (settings.manager() == Manager.HAZELCAST) {
      Files.writeString(file, hazelcast(ports.get(node)));
      return List.of(
          "-Dvertx.hazelcast.config=" + file,
          "-Dhazelcast.phone.home.enabled=false",
          "-Dhazelcast.socket.bind.any=false",
          // Vert.x's documentation asks for this, so that Vert.x closes first.
          "-Dhazelcast.shutdownhook.enabled=false");
    }
    Files.writeString(file, jgroups(ports.get(node)));
    return List.of("-Dvertx.jgroups.config=" + file, "-Djava.net.preferIPv4Stack=true");
  }

  private String hazelcast(int port) throws IOException {
    String network =
        String.format(
            Locale.ROOT,
            "<network><public-address>%s:%d</public-address>"
                + "<port auto-increment='false'>%d</port><reuse-address>true</reuse-address>"
                + "<join><auto-detection enabled='false'/><multicast enabled='false'/>"
                + "<tcp-ip enabled='true'><members>%s</members></tcp-ip></join>"
                + "<interfaces enabled='true'><interface>%s</interface></interfaces></network>",
            Links.PUBLIC_HOST,
            port,
            port,
            members(":%d"),
            Links.PRIVATE_HOST);
    return replace(resource("default-cluster.xml"), "<network>.*</network>", network);
  }

  private String jgroups(int port) throws IOException {
    String addresses =
        " bind_addr='" + Links.PRIVATE_HOST + "' external_addr='" + Links.PUBLIC_HOST + "' ";
    String xml =
        resource("tcp.xml")
            .replaceAll("(?s)<!--.*?-->", "")
            .replaceAll(
                "\\s(bind_addr|bind_port|external_addr|port_range|diag.enabled)=\"[^\"]*\"", "");
    xml =
        replace(
            xml,
            "<TCP\\s",
            "<TCP" + addresses + "bind_port='" + port + "' port_range='0' diag.enabled='false' ");
    xml =
        replace(
            xml,
            "<TCPPING.*?/>",
            "<TCPPING async_discovery='true' port_range='0' initial_hosts='"
                + members("[%d]")
                + "'/>");
    xml =
        replace(
            xml, "<FD_SOCK2.*?/>", "<FD_SOCK2" + addresses + "offset='" + DETECTOR_OFFSET + "'/>");
    // JGroups ignores attributes in single quotes.
    return xml.replace('\'', '"');
  }

  private String members(String portFormat) {
    return ports.stream()
        .map(port -> Links.PUBLIC_HOST + String.format(Locale.ROOT, portFormat, port))
        .collect(Collectors.joining(","));
  }

  /** Fails unless the element exists, so that no default discovery remains unnoticed. */
  private static String replace(String xml, String regex, String replacement) throws IOException {
    String replaced = xml.replaceFirst("(?s)" + regex, replacement);
    if (replaced.equals(xml)) {
      throw new IOException("the default configuration has no " + regex + "; use another version");
    }
    return replaced;
  }

  private String resource(String name) throws IOException {
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(settings.libraries(), "*.jar")) {
      for (Path file : files) {
        jars.add(file.toUri().toURL());
      }
    }
    try (URLClassLoader loader = new URLClassLoader(jars.toArray(URL[]::new), null);
        InputStream input = loader.getResourceAsStream(name)) {
      if (input == null) {
        throw new IOException(
            "no jar in " + settings.libraries() + " has " + name + "; check --libraries");
      }
      return new String(input.readAllBytes(), UTF_8);
    }
  }
}
