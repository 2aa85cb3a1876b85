package io.vertxraft.examples.kv;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** A manifest of this directory, with the instructions that belong to it. */
final class Manifest {
  /** Where a pod finds the files of the Secret. */
  static final String SECRETS = "/secrets";

  private final String name;
  private final String text;
  private final List<JsonObject> objects = new ArrayList<>();

  private Manifest(String name, String text) {
    this.name = name;
    this.text = text;
    Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
    for (Object document : yaml.loadAll(text)) {
      objects.add(new JsonObject(Json.encode(document)));
    }
  }

  /** Reads the manifest of the StatefulSet {@code kv}, {@code seats} or {@code shop}. */
  static Manifest read(String name) {
    return read(name, name.equals("kv") ? "raft-kv.yaml" : name + ".yaml");
  }

  static Manifest read(String name, String file) {
    return new Manifest(name, content(file));
  }

  private static String content(String file) {
    return assertDoesNotThrow(() -> Files.readString(Path.of(file)));
  }

  String name() {
    return name;
  }

  String text() {
    return text;
  }

  String pod(int ordinal) {
    return name + "-" + ordinal;
  }

  /** Returns the pages with the commands for this manifest. */
  String instructions() {
    return (content("README.md") + content("applications.md")).replace("$app", name);
  }

  /** Returns the jar that the instructions put into the image. */
  Path jar() {
    return Path.of(
        switch (name) {
          case "kv" -> "../kv/target/raft-kv.jar";
          case "seats" -> "../seats/target/raft-seats.jar";
          default -> "../cluster/target/raft-cluster.jar";
        });
  }

  /** Returns the only object of a kind with that name. */
  JsonObject object(String kind, String objectName) {
    return objects.stream()
        .filter(object -> object.getString("kind").equals(kind))
        .filter(object -> object.getJsonObject("metadata").getString("name").equals(objectName))
        .findFirst()
        .orElseThrow();
  }

  JsonObject spec(String kind, String objectName) {
    return object(kind, objectName).getJsonObject("spec");
  }

  JsonObject statefulSet() {
    return spec("StatefulSet", name);
  }

  JsonObject podSpec() {
    return statefulSet().getJsonObject("template").getJsonObject("spec");
  }

  JsonObject container() {
    return podSpec().getJsonArray("containers").getJsonObject(0);
  }

  private Stream<JsonObject> ofContainer(String list) {
    return container().getJsonArray(list).stream().map(JsonObject.class::cast);
  }

  /** Returns the number of a named port of the container. */
  int port(String portName) {
    return ofContainer("ports")
        .filter(port -> port.getString("name").equals(portName))
        .findFirst()
        .orElseThrow()
        .getInteger("containerPort");
  }

  /** Returns the request of a probe. */
  URI probe(String probe) {
    return request(container(), probe);
  }

  /** Returns the request of a probe or hook. */
  URI request(JsonObject parent, String handler) {
    JsonObject request = parent.getJsonObject(handler).getJsonObject("httpGet");
    String scheme = request.getString("scheme").toLowerCase(Locale.ROOT);
    return url(scheme, request.getString("port"), request.getString("path"));
  }

  /** Returns a URL with the first host name of the HTTPS certificate. */
  URI url(String scheme, String portName, String path) {
    return URI.create(
        scheme + "://" + Secrets.hostName(instructions()) + ":" + port(portName) + path);
  }

  /** The arguments and the variables of a pod's process. */
  record Start(List<String> arguments, Map<String, String> variables) {}

  /** Resolves what the kubelet would, with the Secret and the volume in local directories. */
  Start start(String pod, String address, Path secrets, Path volume) {
    Map<String, String> fields =
        Map.of("metadata.name", pod, "metadata.namespace", "test", "status.podIP", address);
    Map<String, String> variables = new LinkedHashMap<>();
    UnaryOperator<String> resolve =
        value -> {
          for (Map.Entry<String, String> earlier : variables.entrySet()) {
            value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
          }
          return value
              .replaceFirst("(^|=)" + SECRETS + "/", "$1" + Matcher.quoteReplacement(secrets + "/"))
              .replaceFirst("(^|=)/data/", "$1" + Matcher.quoteReplacement(volume + "/"));
        };
    for (JsonObject entry : ofContainer("env").toList()) {
      JsonObject source = entry.getJsonObject("valueFrom");
      variables.put(
          entry.getString("name"),
          source == null ? resolve.apply(entry.getString("value")) : lookUp(source, fields));
    }
    return new Start(
        container().getJsonArray("args").stream().map(String.class::cast).map(resolve).toList(),
        variables);
  }

  private String lookUp(JsonObject source, Map<String, String> fields) {
    return fields.get(source.getJsonObject("fieldRef").getString("fieldPath"));
  }
}
