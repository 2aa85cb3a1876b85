package io.vertxraft.cli.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.net.Hosts;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The URL of a console's mount path.
 *
 * @param base ends with a slash
 */
public record ConsoleAddress(URI base) {
  /**
   * Parses a URL with or without a trailing slash.
   *
   * @param schemeDefault the scheme of a URL that has none
   * @throws IllegalArgumentException if the URL is invalid
   */
  static ConsoleAddress parse(String text, String schemeDefault) {
    URI uri;
    try {
      uri = new URI(text.contains("://") ? text.strip() : schemeDefault + "://" + text.strip());
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(
          format("'%s' is not a valid URL: use one like http://127.0.0.1:8080/raft/", text), e);
    }
    String scheme = uri.getScheme();
    if (!"http".equalsIgnoreCase(scheme) && !"https".equalsIgnoreCase(scheme)) {
      throw new IllegalArgumentException(
          format("'%s' does not begin with http:// or https://", text));
    }
    if (uri.getHost() == null) {
      throw new IllegalArgumentException(
          format("'%s' has no host: use an address like http://127.0.0.1:8080/raft/", text));
    }
    if (uri.getRawUserInfo() != null) {
      throw new IllegalArgumentException(
          format(
              "the URL of %s contains a user name: pass credentials with --token-file or --header",
              host(uri)));
    }
    if (uri.getRawQuery() != null || uri.getRawFragment() != null) {
      throw new IllegalArgumentException(
          format("'%s' has a query or fragment: end the URL with the console's mount path", text));
    }
    String path = uri.getRawPath();
    return new ConsoleAddress(
        URI.create(
            scheme + "://" + uri.getRawAuthority() + (path.endsWith("/") ? path : path + "/")));
  }

  boolean isSecure() {
    return "https".equalsIgnoreCase(base.getScheme());
  }

  /** Returns whether the host is a loopback name or address, without resolving it. */
  boolean isLoopback() {
    return Hosts.isLoopback(base.getHost());
  }

  boolean hasPath() {
    return !base.getRawPath().equals("/");
  }

  /** Returns the address with the mount path that the servers use. */
  ConsoleAddress withDefaultPath() {
    return new ConsoleAddress(base.resolve("/raft/"));
  }

  private static String host(URI uri) {
    return uri.getPort() < 0 ? uri.getHost() : uri.getHost() + ":" + uri.getPort();
  }

  /** Returns the host and, if the URL has one, the port. */
  String host() {
    return host(base);
  }

  /** Returns the address of a group in a multi-group console. */
  ConsoleAddress group(String groupId) {
    return new ConsoleAddress(base.resolve("groups/" + encoded(groupId) + "/"));
  }

  /** Returns the URL of an API endpoint. */
  URI endpoint(String name, Map<String, String> query) {
    StringBuilder relative = new StringBuilder("api/v1/").append(name);
    char separator = '?';
    for (Map.Entry<String, String> parameter : query.entrySet()) {
      relative.append(separator).append(parameter.getKey()).append('=');
      relative.append(encoded(parameter.getValue()));
      separator = '&';
    }
    return base.resolve(relative.toString());
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  @Override
  public String toString() {
    return base.toString();
  }
}
