package io.vertxraft.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.cli.ServerArguments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.OptionSpec;

/** Each flag of the servers has the same effect from a file and from a variable. */
class EveryFlagTest {
  private static final Pattern NUMBER =
      Pattern.compile("Default: (\\d+)\\. Allowed: \\d+ to (\\d+)");
  private static final Map<String, String> REQUIRED =
      Map.of(
          "id", "n1",
          "members", "n1=127.0.0.1:7101,n2=127.0.0.1:7102,n3=127.0.0.1:7103",
          "http", "127.0.0.1:8101",
          "data", "target/unused");

  /** Values for the flags whose help gives no range or choice. */
  private static final Map<String, String> TEXTS =
      Map.ofEntries(
          Map.entry("id", "n2"),
          Map.entry("members", "n1=127.0.0.1:7201"),
          Map.entry("http", "127.0.0.1:8201"),
          Map.entry("address", "127.0.0.1:7101"),
          Map.entry("address-pattern", "{id}.localhost:7101"),
          Map.entry("bind", "127.0.0.1:7301"),
          Map.entry("priorities", "n1=3"),
          Map.entry("console-url", "http://localhost/raft/"),
          Map.entry("trusted-proxies", "127.0.0.2"),
          Map.entry("snapshot-bytes-per-second-max", "1M"),
          Map.entry("shards", "2"),
          Map.entry("replicas", "2"));

  private static final String PEER_TLS = "tls-cert tls-key tls-ca";

  /** The flags that must accompany a flag. */
  private static final Map<String, String> NEEDS =
      Map.of(
          "tls-.*|credentials", PEER_TLS,
          "http-tls-.*", "http-tls-cert http-tls-key",
          "http-client-ca", "http-tls-cert http-tls-key credentials " + PEER_TLS,
          "proxy-user-header", "trusted-proxies",
          "replicas", "shards");

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"raft-kv", "raft-coordinator"})
  void each_flag_has_its_effect_from_each_source(String server) throws Exception {
    for (OptionSpec option : ServerArguments.spec(Variables.SERVERS.get(server)).options()) {
      String name = option.names()[0].substring(2);
      if (option.usageHelp() || option.versionHelp() || name.equals("config")) {
        continue;
      }
      Map<String, String> others = new TreeMap<>(REQUIRED);
      for (Map.Entry<String, String> needs : NEEDS.entrySet()) {
        for (String needed :
            name.matches(needs.getKey()) ? needs.getValue().split(" ", -1) : new String[0]) {
          others.put(needed, TEXTS.containsKey(needed) ? TEXTS.get(needed) : pem(needed, "sec1"));
        }
      }
      String without = run(server, others, Map.of());
      Map<String, String> value = Map.of(name, sample(name, option));
      others.putAll(value);
      String with = run(server, others, Map.of());
      others.remove(name);

      assertThat(with).as(name).isNotEqualTo(without);
      if (!(server.equals("raft-coordinator") && name.equals("serve-clients"))) {
        assertThat(with).as(name).startsWith("started");
      }
      assertSameFromEachSource(server, others, value, with);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft-kv", "raft-coordinator"})
  void the_names_of_an_application_set_the_same_flags(String server) throws Exception {
    String[][] rows = {
      {"nodeId", "id", "n2"},
      {"raft.members", "members", REQUIRED.get("members")},
      {"data", "data", "target/other"},
      {"raft.electionTimeoutMs", "election-timeout-ms", "2s"},
      {"snapshots.entries", "snapshot-entries", "7"},
      {"snapshots.logBytes", "snapshot-log-bytes", "8M"},
      {"snapshots.kept", "snapshots-kept", "3"},
      {"snapshots.retainEntries", "snapshot-retain-entries", "9"},
      {"snapshots.compressed", "snapshot-compressed", "true"},
      {"raft.snapshots.intervalMs", "snapshot-interval-s", "5m"},
      {"storage.engine", "storage-engine", "java"},
      {"transport.serveClients", "serve-clients", "true"},
      {"transport.snapshotBytesPerSecondMax", "snapshot-bytes-per-second-max", "1M"},
      {"transport.bindPort", "bind", "7301"},
      {"transport.keyCertOptions.certPath", "tls-cert", file("cert", "")},
      {"transport.keyCertOptions.keyPath", "tls-key", file("key", "")},
      {"transport.trustOptions.certPaths", "tls-ca", file("ca", "")},
      {"transport.denyListPath", "tls-deny", file("deny", "")},
      {"console.credentials", "credentials", file("credentials", "")},
      {"console.tlsCert", "http-tls-cert", file("http-cert", "")},
      {"console.tlsKey", "http-tls-key", file("http-key", "")},
      {"console.actions", "admin-actions", "false"},
      {"console.page.allowedHosts", "allowed-hosts", "example"}
    };
    Map<String, String> flags = new TreeMap<>(Map.of("http", "127.0.0.1:8101"));
    Map<String, String> names = new TreeMap<>();
    names.putAll(Map.of("console.host", "127.0.0.1", "console.port", "8101"));
    names.putAll(
        Map.of("transport.keyCertOptions.type", "pem", "transport.trustOptions.type", "pem"));
    for (String[] row : rows) {
      names.put(row[0], row[2]);
      flags.put(row[1], row[2]);
    }
    new RaftAppOptions(EveryOptionTest.nested(names)).validate();
    String expected = run(server, flags, Map.of());

    assertThat(expected).startsWith("started");
    assertSameFromEachSource(server, Map.of(), names, expected);
    flags.put("node-id", flags.remove("id"));
    assertThat(run(server, flags, Map.of())).isEqualTo(expected);
    names.put("transport.trustOptions.type", "pfx");
    assertThat(run(server, Map.of(), variables(server, names))).contains("use one form");
    names.put("http", "127.0.0.1:8102");
    assertThat(run(server, Map.of(), variables(server, names))).contains("both set --http");
  }

  @ParameterizedTest
  @CsvSource({
    "applyEntriesMax, 4321",
    "raft.snapshots.chunkBytes, 54321",
    "sessions.countMax, 4321",
    "transport.connectTimeoutMs, 4321",
    "transport.clientLimits.watchesMax, 4321",
    "storage.batchWritesMax, 4321",
    "console.page.eventsMax, 4321",
    "multiRaft.groupsMax, 4321",
    "metrics.groups, s0"
  })
  void an_option_without_a_flag_has_its_effect(String name, String value) throws Exception {
    Map<String, String> flags = new TreeMap<>(REQUIRED);
    flags.put("shards", "2");
    String with = run("raft-kv", flags, variables("raft-kv", Map.of(name, value)));

    assertThat(with)
        .startsWith("started")
        .contains(name.replaceAll(".*\\.", "") + "=")
        .contains(value);
    assertThat(run("raft-kv", flags, Map.of())).isNotEqualTo(with);
    assertSameFromEachSource("raft-kv", flags, Map.of(name, value), with);
  }

  @Test
  void a_key_store_works_beside_a_ca_file() throws Exception {
    Map<String, String> names =
        Map.of("transport.pfxKeyCertOptions.path", "n1.p12", "tls-ca", file("ca", ""));

    assertThat(run("raft-kv", REQUIRED, variables("raft-kv", names)))
        .startsWith("started")
        .contains("n1.p12");
  }

  @Test
  void an_option_that_the_server_would_ignore_is_refused() throws Exception {
    assertThat(run("raft-kv", REQUIRED, Map.of("RAFT_KV_COMMAND_BYTES_MAX", "5M")))
        .contains("RAFT_KV_COMMAND_BYTES_MAX sets raft.commandBytesMax");
    assertThat(run("raft-kv", REQUIRED, Map.of("RAFT_KV_MULTI_RAFT_GROUPS_MAX", "5")))
        .contains("this server runs one");
  }

  @ParameterizedTest
  @CsvSource({
    "raft-kv, cluster, RAFT_KV_CLUSTER_ID",
    "raft-kv, electionTimeoutMillis, RAFT_KV_ELECTION_TIMEOUT_MS",
    "raft-coordinator, clusterName, RAFT_COORDINATOR_CLUSTER_ID",
    "raft-witness, group, RAFT_WITNESS_GROUP_ID"
  })
  void a_variable_that_resembles_an_option_is_refused(String server, String name, String meant)
      throws Exception {
    assertThat(run(server, REQUIRED, variables(server, Map.of(name, "7"))))
        .contains(server + ": unknown environment variable", "did you mean " + meant + "?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "console_", "cluster_", "members_", "storage_", "0_"})
  void the_variables_of_a_kubernetes_service_are_ignored(String service) throws Exception {
    Map<String, String> links = new TreeMap<>();
    Map.of(
            "service_host", "10.0.0.1",
            "service_port", "8101",
            "service_port_https", "8101",
            "port", "tcp://10.0.0.1:8101",
            "port_8101_tcp", "tcp://10.0.0.1:8101",
            "port_8101_tcp_proto", "tcp",
            "port_8101_tcp_port", "8101",
            "port_8101_tcp_addr", "10.0.0.1")
        .forEach((name, value) -> links.put(service + name, value));

    assertThat(run("raft-kv", REQUIRED, variables("raft-kv", links)))
        .isEqualTo(run("raft-kv", REQUIRED, Map.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"RAFT_KV_CONSOLE", "RAFT_KV_CONSOLE_PORT"})
  void a_console_port_alone_is_on_loopback(String variable) throws Exception {
    Map<String, String> flags = new TreeMap<>(REQUIRED);
    flags.remove("http");

    assertThat(run("raft-kv", flags, Map.of(variable, "8101")))
        .isEqualTo(run("raft-kv", REQUIRED, Map.of()));
  }

  private void assertSameFromEachSource(
      String server, Map<String, String> flags, Map<String, String> values, String expected)
      throws Exception {
    JsonObject json = EveryOptionTest.nested(values);
    for (Map<String, String> environment :
        List.of(
            variables(server, values),
            variables(server, Map.of("config", file("options.json", json.encode()))),
            variables(
                server, Map.of("config", file("options", EveryOptionTest.properties(values)))))) {
      assertThat(run(server, flags, environment)).as("%s", environment).isEqualTo(expected);
    }
  }

  private static Map<String, String> variables(String server, Map<String, String> values) {
    String prefix = server.toUpperCase(Locale.ROOT).replace('-', '_') + "_";
    return EveryOptionTest.variables(prefix, values);
  }

  private String sample(String name, OptionSpec option) throws IOException {
    Matcher number = NUMBER.matcher(option.description()[0]);
    String label = option.paramLabel();
    if (TEXTS.containsKey(name)) {
      return TEXTS.get(name);
    } else if (name.equals("certs")) {
      for (String file : List.of("ca.crt", "n1.crt", "n1.key")) {
        file(file, "");
      }
      return directory.toString().replace('\\', '/');
    } else if (number.find()) {
      long byDefault = Long.parseLong(number.group(1));
      return Long.toString(byDefault + (number.group(1).equals(number.group(2)) ? -1 : 1));
    } else if (label.contains("|")) {
      return label.substring(label.indexOf('|') + 1).split("[|>]", -1)[0];
    }
    return option.type() == Path.class ? pem("other-" + name, "pkcs8") : "other";
  }

  private String pem(String name, String certificate) throws IOException {
    return file(
        name, Files.readString(Path.of("../../core/src/test/resources/pem", certificate + ".crt")));
  }

  private String file(String name, String content) throws IOException {
    return Files.writeString(directory.resolve(name), content).toString().replace('\\', '/');
  }

  /** Returns everything that the server would start with, or its refusal without the source. */
  private static String run(
      String server, Map<String, String> flags, Map<String, String> environment) throws Exception {
    List<String> words = new ArrayList<>();
    flags.forEach((name, value) -> words.add("--" + name + "=" + value));
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    AtomicReference<Object> result = new AtomicReference<>();
    ServerMain.run(
        Variables.SERVERS.get(server),
        words.toArray(String[]::new),
        environment,
        new PrintStream(new ByteArrayOutputStream(), true, UTF_8),
        new PrintStream(errors, true, UTF_8),
        configured -> {
          result.set(configured);
          return null;
        });
    String refusal = errors.toString(UTF_8).replaceAll(" \\(--.*", "");
    return refusal.isEmpty() ? "started " + describe(result.get()) : refusal;
  }

  private static String describe(Object value) throws ReflectiveOperationException {
    Map<String, String> parts = new HashMap<>();
    if (value instanceof Collection<?> elements) {
      for (Object element : elements) {
        parts.put(Integer.toString(parts.size()), describe(element));
      }
    } else if (value == null
        || value instanceof Enum<?>
        || value.getClass().isSynthetic()
        || !value.getClass().getName().matches("io\\.vertx(raft|\\.core\\.net)\\..*")) {
      return String.valueOf(value).replaceFirst("@\\p{XDigit}+$", "");
    }
    for (Class<?> type = value.getClass();
        type.getName().startsWith("io.");
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          field.setAccessible(true);
          parts.put(field.getName(), describe(field.get(value)));
        }
      }
    }
    return new TreeMap<>(parts).toString();
  }
}
