package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.vertxraft.Bootstrap;
import io.vertxraft.DivergenceAction;
import io.vertxraft.Member;
import io.vertxraft.RestartCheck;
import io.vertxraft.leveldb.StorageEngine;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.cli.NumberFlag;
import io.vertxraft.server.impl.cli.Setting;
import io.vertxraft.server.impl.config.ServerOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class KvMainTest {
  private static final Map<String, String> VALID =
      Map.of(
          "--id", "n1",
          "--members", "n1=127.0.0.1:7101,n2=127.0.0.1:7102",
          "--http", "127.0.0.1:8101",
          "--data", "data-n1");

  private final Map<String, String> environment = new TreeMap<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private KvApplication limits;
  private final AtomicReference<ServerOptions> started = new AtomicReference<>();

  @Test
  void the_four_necessary_options_suffice_and_the_rest_has_defaults() {
    assertThat(run(Map.of())).isEqualTo(ServerMain.STOPPED);

    ServerOptions options = started.get();
    assertThat(options.raft().getNodeId()).isEqualTo("n1");
    assertThat(options.raft().getMembers()).hasSize(2);
    assertThat(options.raft().getElectionTimeoutMs()).isEqualTo(1_000);
    assertThat(options.raft().getCommandBytesMax())
        .isEqualTo((1 << 20) + KvCodec.PUT_OVERHEAD_BYTES_MAX);
    assertThat(limits.valueBytesMax()).isEqualTo(1 << 20);
    assertThat(options.dataDirectory()).isEqualTo(Path.of("data-n1"));
    assertThat(options.peers().isServeClients()).isFalse();
    assertThat(options.http().host()).isEqualTo("127.0.0.1");
    assertThat(options.http().port()).isEqualTo(8101);
    assertThat(text(out)).contains("member n1 serves http://127.0.0.1:8101/kv");
    assertThat(text(err)).isEmpty();
  }

  @Test
  void a_heap_of_the_recommended_size_gives_no_warning() {
    KvApplication store = new KvApplication(1 << 20, 256L << 20, 8L << 20);
    assertThat(store.heapWarning(300L << 20)).endsWith("use -Xmx512m");
    // What the serial collector makes of it.
    assertThat(store.heapWarning(494L << 20)).isNull();
  }

  @Test
  void every_option_reaches_the_server() {
    Map<String, String> given = new TreeMap<>();
    given.put("--cluster-id", "shop");
    given.put("--http", "[::1]:9000");
    given.put("--priorities", "n2=7");
    given.put("--allowed-hosts", "shop.example");
    long value = 2_000_000;
    for (NumberFlag setting : numberFlags()) {
      given.put(setting.option(), Long.toString(value++));
    }
    given.put("--election-timeout-ms", "5000");
    given.put("--heartbeat-interval-ms", "250");
    given.put("--append-entries-max", "77");
    given.put("--replication-messages-in-flight-max", "78");
    given.put("--http-connections-max", "79");
    given.put("--value-bytes-max", "80");
    given.put("--clock-drift-max-percent", "27");
    given.put("--snapshot-interval-s", "81");
    given.put("--snapshots-kept", "82");
    given.put("--snapshot-compressed", "1");
    given.put("--serve-clients", "1");
    given.put("--admin-actions", "0");
    given.put("--unprotected", "1");
    given.put("--start-timeout-s", "83");

    assertThat(run(given)).as(text(err)).isEqualTo(ServerMain.STOPPED);

    ServerOptions options = started.get();
    assertThat(options.http().host()).isEqualTo("::1");
    assertThat(text(out)).contains("serves http://[::1]:9000/kv");
    assertThat(options.raft().getMembers())
        .extracting(Member::getPriority)
        .containsExactly(Member.DEFAULT_PRIORITY, 7);
    assertThat(options.http().connectionsMax()).isEqualTo(79);
    assertThat(limits.valueBytesMax()).isEqualTo(80);
    assertThat(options.raft().getSnapshots().getIntervalMs()).isEqualTo(81_000);
    assertThat(options.raft().getSnapshots().isCompressed()).isTrue();
    assertThat(options.peers().isServeClients()).isTrue();
    List<String> elsewhere =
        List.of(
            "--http",
            "--priorities",
            "--snapshot-interval-s",
            "--snapshot-compressed",
            "--admin-actions",
            "--unprotected",
            "--serve-clients");
    String all = options.raft().toJson().encode() + options + limits + options.peers().toJson();
    given.forEach(
        (option, text) -> {
          if (!elsewhere.contains(option)) {
            assertThat(all).as(option).containsPattern("[\":=\\[]" + text + "\\b");
          }
        });
  }

  @ParameterizedTest
  @CsvSource({"never, NEVER", "NEVER, NEVER", "' Never ', NEVER", "auto, AUTO"})
  void bootstrap_is_read_from_a_flag_or_a_variable(String typed, Bootstrap expected) {
    assertThat(run(Map.of())).isEqualTo(ServerMain.STOPPED);
    assertThat(started.get().raft().getBootstrap()).isEqualTo(Bootstrap.NEVER);

    assertThat(run(Map.of("--bootstrap", typed))).isEqualTo(ServerMain.STOPPED);
    assertThat(started.get().raft().getBootstrap()).isEqualTo(expected);

    environment.put("RAFT_KV_BOOTSTRAP", typed);
    assertThat(run(Map.of())).isEqualTo(ServerMain.STOPPED);
    assertThat(started.get().raft().getBootstrap()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"nevr", "false", "true"})
  void an_unknown_bootstrap_mode_is_refused_with_its_source(String typed) {
    environment.put("RAFT_KV_BOOTSTRAP", typed);

    assertThat(run(Map.of())).isEqualTo(ServerMain.USAGE);
    assertThat(text(err))
        .contains("--bootstrap is '" + typed + "'; expected never", "auto", "RAFT_KV_BOOTSTRAP");
  }

  @Test
  void the_restart_check_is_configured_by_a_flag() {
    for (String typed : List.of("best-effort", "BEST_EFFORT", "strict")) {
      assertThat(run(Map.of("--restart-check", typed))).isEqualTo(ServerMain.STOPPED);
    }
    assertThat(started.get().raft().getRestartCheck()).isEqualTo(RestartCheck.STRICT);

    assertThat(run(Map.of("--restart-check", "none"))).isEqualTo(ServerMain.USAGE);
    assertThat(text(err)).contains("--restart-check is 'none'; expected best-effort or strict");
  }

  @Test
  void divergence_detection_is_configured_by_flags() {
    assertThat(run(Map.of("--divergence-action", "alarm", "--replica-check-interval-ms", "0")))
        .isEqualTo(ServerMain.STOPPED);
    assertThat(started.get().raft().getDivergenceAction()).isEqualTo(DivergenceAction.ALARM);
    assertThat(started.get().raft().getReplicaCheckIntervalMs()).isZero();

    assertThat(run(Map.of("--divergence-action", "panic"))).isEqualTo(ServerMain.USAGE);
    assertThat(text(err)).contains("--divergence-action is 'panic'; expected auto, alarm or");
  }

  @Test
  void the_storage_engine_is_auto_unless_a_valid_one_is_given() {
    assertThat(run(Map.of())).isEqualTo(ServerMain.STOPPED);
    assertThat(started.get().storageEngine()).isEqualTo(StorageEngine.AUTO);
    assertThat(run(Map.of("--storage-engine", "java"))).isEqualTo(ServerMain.STOPPED);
    assertThat(started.get().storageEngine()).isEqualTo(StorageEngine.JAVA);
    assertThat(run(Map.of("--storage-engine", "rocks"))).isEqualTo(ServerMain.USAGE);
    assertThat(text(err)).contains("--storage-engine is 'rocks': use auto, native or java");
  }

  @Test
  void an_empty_bootstrap_flag_does_not_fall_back_to_auto() {
    assertThat(run(Map.of("--bootstrap", ""))).isEqualTo(ServerMain.USAGE);
  }

  @Test
  void a_small_map_limits_values_to_its_own_size() {
    assertThat(run(Map.of("--store-bytes-max", "1000000"))).isEqualTo(ServerMain.STOPPED);
    assertThat(limits.valueBytesMax()).isEqualTo(1_000_000);
    assertThat(started.get().raft().getCommandBytesMax())
        .isEqualTo(1_000_000 + KvCodec.PUT_OVERHEAD_BYTES_MAX);

    assertThat(run(Map.of("--store-bytes-max", "1000000", "--value-bytes-max", "1000001")))
        .isEqualTo(ServerMain.USAGE);
    assertThat(text(err))
        .contains(
            "--value-bytes-max is 1000001; expected 1 to 1000000, the size of --store-bytes-max");
  }

  @Test
  void the_upload_budget_always_fits_the_largest_value() {
    assertThat(run(Map.of("--value-bytes-max", "16777216"))).isEqualTo(ServerMain.STOPPED);

    assertThat(limits.httpBytesInFlightMax()).isEqualTo(16_777_216);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--id|a b|--id 'a b' is not valid: use 1 to 64 characters of A-Z a-z 0-9 . _ -",
        "--id|n9|--id is 'n9'; expected one of --members 'n1=127.0.0.1:7101,n2=127.0.0.1:7102'. A new member needs --address",
        "--cluster-id|x/y|--cluster-id 'x/y' is not valid: use 1 to 64 characters of A-Z a-z 0-9"
            + " . _ -",
        "--members|n1|--members is 'n1': member 'n1' does not have the form id=host:port; expected id=host:port,... with ports 1 to 65535",
        "--members|n1=h:70000|--members is 'n1=h:70000': port 70000 of member 'n1' is not within"
            + " 1..65535; expected id=host:port,... with ports 1 to 65535",
        "--members|n1=h:1,n1=h:2|--members is 'n1=h:1,n1=h:2': members lists the id 'n1' twice",
        "--members|n1=h:1,n2=h:1|--members is 'n1=h:1,n2=h:1': members lists the address h:1 twice",
        "--http|8101|--http is '8101'; expected host:port with a port of 1 to 65535",
        "--http|h:0|--http is 'h:0'; expected host:port with a port of 1 to 65535",
        "--http|h:65536|--http is 'h:65536'; expected host:port with a port of 1 to 65535",
        "--http|:80|--http is ':80'; expected host:port with a port of 1 to 65535",
        "--data|''|--data is ''; expected a directory",
        "--election-timeout-ms|abc|--election-timeout-ms is 'abc'; expected 10 to 600000",
        "--election-timeout-ms|9|--election-timeout-ms is 9; expected 10 to 600000",
        "--election-timeout-ms|600001|--election-timeout-ms is 600001; expected 10 to 600000",
        "--heartbeat-interval-ms|501|--heartbeat-interval-ms is 501; expected 1 to 500,"
            + " half of --election-timeout-ms",
        "--value-bytes-max|99999999999999999999|--value-bytes-max is"
            + " '99999999999999999999'; expected 1 to 16777216",
        "--value-bytes-max|-1|--value-bytes-max is -1; expected 1 to 16777216",
        "--proposal-bytes-in-flight-max|1000|--proposal-bytes-in-flight-max is 1000;"
            + " expected 1049621 to 1099511627776, to hold a value of --value-bytes-max",
        "--value-bytes-max|268435457|--value-bytes-max is 268435457; expected 1 to 16777216",
        "--http-bytes-in-flight-max|1048575|--http-bytes-in-flight-max is 1048575;"
            + " expected 1048576 to 1099511627776, to hold a value of --value-bytes-max",
        "--snapshot-bytes-per-second-max|16383|--snapshot-bytes-per-second-max is"
            + " 16383; expected 16384 to 1000000000000, or 0 for no limit",
        "--snapshots-kept|1|--snapshots-kept is 1; expected 2 to 100",
        "--http|127.0.0.1:7101|--http is '127.0.0.1:7101', which --members assigns to the peer port of n1:"
            + " choose another port",
        "--http|localhost:7102|--http is 'localhost:7102', which --members assigns to the peer port of n2:"
            + " choose another port",
        "--http|0.0.0.0:7101|--http is '0.0.0.0:7101', which --members assigns to the peer port of n1:"
            + " choose another port",
        "--priorities|n9=2|--priorities is 'n9=2': 'n9' is not in --members; expected id=n,..."
            + " with priorities 0 to 100, not all 0",
        "--priorities|n1|--priorities is 'n1': 'n1' has an invalid priority; expected id=n,..."
            + " with priorities 0 to 100, not all 0",
        "--priorities|n1=101|--priorities is 'n1=101': 'n1=101' has an invalid priority; expected id=n,... with priorities 0 to 100, not all 0",
        "--priorities|n1=1,n1=2|--priorities is 'n1=1,n1=2': 'n1' is given twice; expected id=n,... with priorities 0 to 100, not all 0",
        "--priorities|n1=0,n2=0|--priorities is 'n1=0,n2=0': no member could ever lead; expected id=n,... with priorities 0 to 100, not all 0",
        "--allowed-hosts|a:80|--allowed-hosts is 'a:80'; expected name,... without ports",
        "--zebra|1|Unknown options: '--zebra', '1'",
        "--apply-timeout|1|Unknown options: '--apply-timeout', '1'; did you mean"
            + " --apply-timeout-ms?",
      })
  void a_wrong_value_ends_with_exit_code_2_and_names_option_value_and_range(
      String option, String value, String message) {
    assertThat(run(Map.of(option, value))).isEqualTo(ServerMain.USAGE);

    assertThat(text(err).lines())
        .containsExactly("raft-kv: " + message, "raft-kv: --help lists all options");
    assertThat(started).hasValue(null);
  }

  @ParameterizedTest
  @MethodSource("numberFlags")
  void each_number_is_refused_beyond_both_ends_of_its_documented_range(NumberFlag setting) {
    var range =
        java.util.regex.Pattern.compile("Default: (\\d+)\\. Allowed: (\\d+) to (\\d+)\\.")
            .matcher(setting.help());
    assertThat(range.find()).isTrue();
    assertThat(Long.parseLong(range.group(1))).isEqualTo(setting.defaultValue());

    for (long value :
        List.of(Long.parseLong(range.group(2)) - 1, Long.parseLong(range.group(3)) + 1)) {
      err.reset();
      assertThat(run(Map.of(setting.option(), Long.toString(value)))).isEqualTo(ServerMain.USAGE);
      assertThat(text(err))
          .startsWith(
              String.format(
                  Locale.ROOT,
                  "raft-kv: %s is %d; expected %s to %s",
                  setting.option(),
                  value,
                  range.group(2),
                  range.group(3)));
    }
  }

  @ParameterizedTest
  @CsvSource({"--id", "--members", "--http", "--data"})
  void a_missing_necessary_option_is_named(String missing) {
    List<String> arguments = new ArrayList<>();
    VALID.forEach(
        (option, value) -> {
          if (!option.equals(missing)) {
            arguments.addAll(List.of(option, value));
          }
        });

    assertThat(run(arguments)).isEqualTo(ServerMain.USAGE);
    String longestName = missing.replace("--id", "--node-id");
    assertThat(text(err)).contains("Missing required option: '" + longestName + "=");
  }

  @Test
  void flags_are_read_as_people_type_them() {
    Map<String, String> given = new LinkedHashMap<>();
    given.put("--id", "n1\r");
    given.put("--members", "n1=127.0.0.1:7101; n2=127.0.0.1:7102,\n");
    given.put("--priorities", "n1=3, n2=4");
    given.put("--allowed-hosts", "a.example, b.example");
    given.put("--election-timeout-ms", "2.5s");
    given.put("--snapshot-interval-s", "10m");
    given.put("--value-bytes-max", "4MiB");
    given.put("--serve-clients", "yes");

    assertThat(run(given)).as(text(err)).isEqualTo(ServerMain.STOPPED);

    ServerOptions options = started.get();
    assertThat(options.raft().getMembers()).extracting(Member::getPriority).containsExactly(3, 4);
    assertThat(options.raft().getElectionTimeoutMs()).isEqualTo(2_500);
    assertThat(options.raft().getSnapshots().getIntervalMs()).isEqualTo(600_000);
    assertThat(limits.valueBytesMax()).isEqualTo(4 * 1024 * 1024);
    assertThat(options.peers().isServeClients()).isTrue();
  }

  @Test
  void a_file_of_arguments_is_in_utf8(@TempDir Path directory) throws IOException {
    String arguments =
        """
        \uFEFF--id n1 # the first
        --members "n1=127.0.0.1:7101"
        --http 127.0.0.1:8101
        --data 'my data'
        --serve-clients
        """;
    Path file = Files.writeString(directory.resolve("n1.args"), arguments.replace("\n", "\r\n"));

    assertThat(run(List.of("@" + file))).as(text(err)).isEqualTo(ServerMain.STOPPED);
    assertThat(started.get().dataDirectory()).isEqualTo(Path.of("my data"));
    assertThat(started.get().peers().isServeClients()).isTrue();

    Files.writeString(file, arguments, StandardCharsets.UTF_16LE);
    assertThat(run(List.of("@" + file))).isEqualTo(ServerMain.USAGE);
    assertThat(text(err)).contains("n1.args' is not UTF-8 text: save it as UTF-8");
  }

  @Test
  void paths_in_a_file_of_arguments_keep_backslashes_and_expand_the_home_directory(
      @TempDir Path directory) throws IOException {
    String home = System.getProperty("user.home");
    Map.of(
            "\"C:\\temp\\new\"",
            "C:\\temp\\new",
            "\"C:\\\\temp\"",
            "C:\\temp",
            "\"C:\\temp\\\"",
            "C:\\temp\\",
            "~/raft",
            home + "/raft")
        .forEach(
            (written, meant) -> assertThat(dataOf(directory, written)).isEqualTo(Path.of(meant)));
    assertThat(text(err)).isEmpty();

    Path earlier = Files.createDirectories(directory.resolve("adata/db")).getParent();
    String path = directory.toString().replace('\\', '/') + "/a\\data'";
    for (String option : List.of("--data '" + path, "'--data=" + path)) {
      err.reset();
      assertThat(runFile(directory, option)).isEqualTo(ServerMain.USAGE);
      assertThat(text(err)).contains("'" + earlier + "', which holds data");
    }
  }

  private Path dataOf(Path directory, String written) {
    assertThat(runFile(directory, "--data " + written)).as(text(err)).isEqualTo(ServerMain.STOPPED);
    return started.get().dataDirectory();
  }

  private int runFile(Path directory, String option) {
    Path file = directory.resolve("n1.args");
    String others = "--id n1 --members n1=127.0.0.1:7101 --http 127.0.0.1:8101\n";
    assertDoesNotThrow(() -> Files.writeString(file, others + option + "\n"));
    return run(List.of("@" + file));
  }

  @Test
  void help_names_every_option_with_its_default_and_range() {
    assertThat(run(List.of("--help"))).isEqualTo(ServerMain.STOPPED);

    String help = text(out).replaceAll("\\s+", " ");
    for (NumberFlag setting : numberFlags()) {
      String value = setting.isSwitch() ? "[=<n>]" : "=<n>";
      assertThat(help).contains(setting.option() + value).contains(setting.help());
    }
    assertThat(help)
        .contains("--id=<id>", "--members=<id=host:port,...>", "--http=<host:port>")
        .contains("Default: vertx-raft. Allowed: 1 to 64 characters of A-Z a-z 0-9 . _ -")
        .contains(
            "Exit codes: 0 stopped by SIGTERM or SIGINT, 1 could not start, 2 invalid options");
    assertThat(started).hasValue(null);
  }

  @Test
  void help_has_topics_and_completion_is_a_script() {
    assertThat(run(List.of("--help", "snapshots"))).isEqualTo(ServerMain.STOPPED);
    assertThat(text(out)).contains("--snapshots-kept").doesNotContain("--members");
    assertThat(run(List.of("--help", "colours"))).isEqualTo(ServerMain.USAGE);
    assertThat(text(err)).contains("--help has no topic 'colours'; the topics are member, peers");

    assertThat(run(List.of("completion"))).isEqualTo(ServerMain.STOPPED);
    assertThat(text(out)).contains("complete -F _complete_raft-kv").contains("--tls-cert");
  }

  @Test
  void every_option_may_stand_in_the_environment_or_in_a_file(@TempDir Path directory)
      throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("n1.json"),
            "{\"id\": \"n9\", \"members\": {\"n1\": \"h:1\", \"n2\": \"h:2\"}, \"http\": \"h:3\","
                + " \"serve-clients\": true, \"snapshots-kept\": 5}");
    environment.put("RAFT_KV_CONFIG", file.toString());
    environment.put("RAFT_KV_ID", "n1");
    environment.put("RAFT_KV_DATA", "data-n1");
    environment.put("RAFT_KV_SNAPSHOTS_KEPT", "6");
    environment.put("RAFT_KV_UNPROTECTED", "true");

    assertThat(run(List.of("--snapshots-kept", "7"))).as(text(err)).isEqualTo(ServerMain.STOPPED);

    assertThat(started.get().raft().getNodeId()).isEqualTo("n1");
    assertThat(started.get().raft().getMembers()).hasSize(2);
    assertThat(started.get().raft().getSnapshots().getKept()).isEqualTo(7);
    assertThat(started.get().peers().isServeClients()).isTrue();
  }

  @Test
  void an_invalid_value_is_reported_with_its_source() {
    environment.put("RAFT_KV_ELECTION_TIMEOUT_MS", "fast");

    assertThat(run(Map.of())).isEqualTo(ServerMain.USAGE);
    assertThat(text(err))
        .contains(
            "--election-timeout-ms is 'fast'; expected 10 to 600000 (--election-timeout-ms"
                + " is the environment variable RAFT_KV_ELECTION_TIMEOUT_MS)");
  }

  @ParameterizedTest
  @CsvSource({
    "0.0.0.0:7201, 0.0.0.0, 7201",
    "0.0.0.0, 0.0.0.0, 0",
    ":7201, , 7201",
    "7201, , 7201",
    "[::]:7201, ::, 7201",
    "[::], ::, 0",
    "::, ::, 0",
  })
  void a_member_may_listen_elsewhere_than_others_reach_it(String bind, String host, int port) {
    assertThat(run(Map.of("--bind", bind, "--unprotected", "1")))
        .as(text(err))
        .isEqualTo(ServerMain.STOPPED);

    assertThat(started.get().peers().getBindHost()).isEqualTo(host);
    assertThat(started.get().peers().getBindPort()).isEqualTo(port);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--bind|h:70000|--bind is 'h:70000'; expected host:port",
        "--bind|*:7101|--bind is '*:7101'; expected host:port",
        "--bind|http://h:1|--bind is 'http://h:1'; expected host:port",
        "--bind|0.0.0.0:8101|--http is '127.0.0.1:8101', which --bind assigns to the peer port of n1",
        "--address-pattern|raft:7101|--address-pattern is 'raft:7101'; expected host:port with {id}",
        "--address-pattern|{id}.raft|--address-pattern is '{id}.raft'; expected host:port with {id}",
        "--tls-cert|n1.crt|--tls-key and --tls-ca missing: TLS needs --tls-cert, --tls-key",
        "--tls-optional|1|--tls-ca missing: TLS needs",
        "--tls-optional|perhaps|--tls-optional is 'perhaps'",
        "--tls-deny|denied.txt|--tls-ca missing: TLS needs",
      })
  void a_wrong_address_and_half_of_tls_are_refused(String option, String value, String message) {
    assertThat(run(Map.of(option, value))).isEqualTo(ServerMain.USAGE);

    assertThat(text(err)).contains(message);
  }

  @Test
  void a_pattern_gives_members_their_addresses_by_their_ids() {
    Map<String, String> pods =
        Map.of(
            "--id",
            "kv-3",
            "--members",
            "kv-0,kv-1",
            "--address-pattern",
            "{id}.kv:7101",
            "--unprotected",
            "1");

    assertThat(run(pods)).isEqualTo(ServerMain.STOPPED);

    assertThat(started.get().raft().getMembers())
        .containsExactly(new Member("kv-0", "kv-0.kv", 7101), new Member("kv-1", "kv-1.kv", 7101));
  }

  @Test
  void tls_may_be_optional_and_have_a_deny_list(@TempDir Path folder) throws Exception {
    String file = Files.createFile(folder.resolve("any")).toString();
    Map<String, String> tls =
        Map.of(
            "--tls-cert",
            file,
            "--tls-key",
            file,
            "--tls-ca",
            file,
            "--tls-deny",
            file,
            "--tls-optional",
            "1");

    assertThat(run(tls)).as(text(err)).isEqualTo(ServerMain.STOPPED);
    assertThat(started.get().peers().isTlsOptional()).isTrue();
    assertThat(started.get().peers().getDenyListPath()).isEqualTo(file);
  }

  @Test
  void files_for_tls_have_to_be_there() {
    Map<String, String> tls = Map.of("--tls-cert", "no", "--tls-key", "no", "--tls-ca", "no");

    assertThat(run(tls)).isEqualTo(ServerMain.USAGE);
    assertThat(text(err)).contains("--tls-cert is 'no': there is no such file; 'raftctl certs'");
  }

  @Test
  void trouble_at_the_start_is_one_line_and_exit_code_1() {
    List<String> arguments = new ArrayList<>();
    VALID.forEach((option, value) -> arguments.addAll(List.of(option, value)));

    int code =
        ServerMain.run(
            new KvProgram(),
            arguments.toArray(String[]::new),
            environment,
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            options -> "the directory is somebody else's");

    assertThat(code).isEqualTo(ServerMain.FAILED);
    assertThat(text(err))
        .isEqualTo(String.format(Locale.ROOT, "raft-kv: the directory is somebody else's%n"));
    assertThat(text(out)).isEmpty();
  }

  static List<NumberFlag> numberFlags() {
    return Stream.concat(Stream.of(Setting.values()).map(Setting::flag), KvProgram.FLAGS.stream())
        .toList();
  }

  private int run(Map<String, String> changes) {
    Map<String, String> all = new TreeMap<>(VALID);
    all.putAll(changes);
    List<String> arguments = new ArrayList<>();
    all.forEach((option, value) -> arguments.addAll(List.of(option, value)));
    return run(arguments);
  }

  private int run(List<String> arguments) {
    return ServerMain.run(
        new KvProgram(),
        arguments.toArray(String[]::new),
        environment,
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new PrintStream(err, true, StandardCharsets.UTF_8),
        options -> {
          started.set(options.options());
          limits = options.application();
          return null;
        });
  }

  private static String text(ByteArrayOutputStream stream) {
    return stream.toString(StandardCharsets.UTF_8);
  }
}
