package io.vertxraft.examples.kv;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** What stands in {@code raft-kv.yaml}. */
final class Manifest {
  /** Where a pod finds the files of the Secret. */
  static final String SECRETS = "/secrets";

  private static final Path FILE = Path.of("raft-kv.yaml");
  private static final Pattern SED = Pattern.compile("sed 's/(.+)/(.+)/'");

  private final List<JsonObject> objects = new ArrayList<>();

  private Manifest() {}

  static Manifest read() throws IOException {
    return parse(Files.readString(FILE));
  }

  /**
   * Returns the manifest after the {@code sed} command that the README gives for the first start.
   */
  static Manifest forFirstStart() throws IOException {
    Matcher sed = SED.matcher(Files.readString(Path.of("README.md")));
    if (!sed.find()) {
      throw new AssertionError("README.md has no sed command for the first start");
    }
    return parse(Files.readString(FILE).replaceAll(sed.group(1), sed.group(2)));
  }

  private static Manifest parse(String text) {
    Manifest manifest = new Manifest();
    Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
    for (Object document : yaml.loadAll(text)) {
      manifest.objects.add(new JsonObject(Json.encode(document)));
    }
    return manifest;
  }

  /** The only object of a kind with that name. */
  JsonObject object(String kind, String name) {
    return objects.stream()
        .filter(object -> object.getString("kind").equals(kind))
        .filter(object -> object.getJsonObject("metadata").getString("name").equals(name))
        .findFirst()
        .orElseThrow();
  }

  JsonObject statefulSet() {
    return object("StatefulSet", "kv").getJsonObject("spec");
  }

  JsonObject container() {
    return statefulSet()
        .getJsonObject("template")
        .getJsonObject("spec")
        .getJsonArray("containers")
        .getJsonObject(0);
  }

  /** The arguments that a pod's process gets, with the Secret's files in a local directory. */
  List<String> arguments(String pod, Path secrets) {
    return container().getJsonArray("args").stream()
        .map(argument -> argument.toString().replace("$(POD_NAME)", pod))
        .map(argument -> argument.replace("$(BOOTSTRAP)", configured("BOOTSTRAP")))
        .map(argument -> argument.replace("=" + SECRETS + "/", "=" + secrets + "/"))
        .toList();
  }

  /** Returns the value of a variable that the container takes from a ConfigMap. */
  private String configured(String variable) {
    JsonObject reference =
        container().getJsonArray("env").stream()
            .map(JsonObject.class::cast)
            .filter(entry -> entry.getString("name").equals(variable))
            .findFirst()
            .orElseThrow()
            .getJsonObject("valueFrom")
            .getJsonObject("configMapKeyRef");
    return object("ConfigMap", reference.getString("name"))
        .getJsonObject("data")
        .getString(reference.getString("key"));
  }
}
