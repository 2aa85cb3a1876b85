package io.vertxraft.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertxraft.app.AppAccess;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.coordination.CoordinationAccess;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.server.impl.cli.ServerArguments;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Options, flags and variables that were written for an earlier release mean the same today. */
class EarlierConfigurationTest {
  private static final String SINCE_HOSTS = "io.vertxraft.compatibility.EarlierRelease#sinceHosts";

  @TempDir static Path directory;

  static List<Arguments> classesOfOptions() throws Exception {
    List<Arguments> all = new ArrayList<>();
    for (EarlierRelease release : EarlierRelease.values()) {
      release.json("options.json").fieldNames().forEach(n -> all.add(Arguments.of(release, n)));
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("classesOfOptions")
  void json_gives_the_same_options(EarlierRelease release, String className) throws Exception {
    JsonObject written = release.json("options.json").getJsonObject(className);

    assertContains(OptionSamples.reread(Class.forName(className), written), written, className);
  }

  /** A later release may add fields. */
  private static void assertContains(Object now, Object written, String where) {
    if (written instanceof JsonObject fields && now instanceof JsonObject found) {
      JsonObject plain = new JsonObject(found.encode());
      for (String name : fields.fieldNames()) {
        assertContains(plain.getValue(name), fields.getValue(name), where + "." + name);
      }
    } else if (written instanceof JsonArray elements && now instanceof JsonArray found) {
      assertThat(found.size()).as("size of %s", where).isEqualTo(elements.size());
      for (int i = 0; i < elements.size(); i++) {
        assertContains(found.getValue(i), elements.getValue(i), where + "[" + i + "]");
      }
    } else {
      assertThat(now).as(where).isEqualTo(written);
    }
  }

  /** {@code toJson} omits keys and certificates, so no baseline has their names. */
  @Test
  void tls_options_keep_their_names() {
    JsonObject tls =
        JsonObject.of(
            "keyCertOptions", JsonObject.of("type", "pem", "certPath", "c", "keyPath", "k"),
            "trustOptions", JsonObject.of("type", "pem", "certPaths", JsonArray.of("ca")));
    RaftAppOptions app = new RaftAppOptions(JsonObject.of("transport", tls));
    CoordinationOptions coordination =
        new CoordinationOptions(JsonObject.of("transport", tls, "client", tls));

    assertThat(
            List.of(
                app.getTransport().getKeyCertOptions(),
                coordination.getTransport().getKeyCertOptions(),
                coordination.getClient().getKeyCertOptions()))
        .allSatisfy(key -> assertThat(((PemKeyCertOptions) key).getKeyPath()).isEqualTo("k"));
    assertThat(
            List.of(
                app.getTransport().getTrustOptions(),
                coordination.getTransport().getTrustOptions(),
                coordination.getClient().getTrustOptions()))
        .allSatisfy(ca -> assertThat(((PemTrustOptions) ca).getCertPaths()).containsExactly("ca"));
  }

  @ParameterizedTest
  @EnumSource
  void every_flag_of_the_servers_is_there(EarlierRelease release) throws Exception {
    List<String> today = new ArrayList<>();
    Variables.SERVERS.forEach(
        (name, program) ->
            ServerArguments.spec(program)
                .optionsMap()
                .keySet()
                .forEach(flag -> today.add(name + " " + flag)));

    assertThat(release.lines("flags.txt"))
        .filteredOn(line -> Variables.SERVERS.containsKey(line.split(" ", 2)[0]))
        .isNotEmpty()
        .isSubsetOf(today);
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#selectedSinceHosts")
  void every_variable_and_property_sets_its_option(EarlierRelease release) throws Exception {
    Variables variables = new Variables(release.json("options.json"));
    List<String> ignored = new ArrayList<>();
    for (String line : release.lines("variables.txt")) {
      if (!variables.works(line)) {
        ignored.add(line);
      }
    }

    assertThat(ignored).isEmpty();
  }

  @ParameterizedTest
  @MethodSource(SINCE_HOSTS)
  void an_application_reads_its_file_in_both_forms(EarlierRelease release) throws Exception {
    JsonObject nested = release.json("options.json").getJsonObject(RaftAppOptions.class.getName());
    JsonObject inlined = nested.copy().mergeIn(nested.getJsonObject("raft"));
    inlined.remove("raft");

    for (JsonObject form : List.of(nested, inlined)) {
      Path file = Files.writeString(directory.resolve("app.json"), form.encode());
      assertContains(AppAccess.load(Map.of("RAFT_CONFIG", file.toString())).toJson(), nested, "");
    }
  }

  @ParameterizedTest
  @MethodSource(SINCE_HOSTS)
  void coordination_finds_its_file_in_every_way(EarlierRelease release) throws Exception {
    JsonObject written =
        release.json("options.json").getJsonObject(CoordinationOptions.class.getName());
    String file =
        Files.writeString(directory.resolve("vertx-raft-cluster.json"), written.encode())
            .toString();
    ClassLoader plain = getClass().getClassLoader();

    try (URLClassLoader withFile = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      for (CoordinationOptions loaded :
          List.of(
              CoordinationAccess.load(Map.of("VERTX_RAFT_CLUSTER_CONFIG", file), Map.of(), plain),
              CoordinationAccess.load(Map.of(), Map.of("vertx.raft.cluster.config", file), plain),
              CoordinationAccess.load(Map.of(), Map.of(), withFile))) {
        assertContains(loaded.toJson(), written, "");
      }
    }
  }
}
