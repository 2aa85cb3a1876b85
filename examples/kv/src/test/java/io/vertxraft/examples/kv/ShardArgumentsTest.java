package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.kv.ShardLayout.Phase;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.cli.ServerArguments.Configured;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardArgumentsTest {
  private static final String MEMBERS = "n1=127.0.0.1:7101,n2=127.0.0.1:7102";

  private final Map<String, String> environment = new TreeMap<>();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @Test
  void the_counts_come_from_flags_variables_or_a_file(@TempDir Path folder) throws IOException {
    assertThat(parse("--shards 0").application().sharded()).isNull();
    assertThat(wanted("--shards 64")).isEqualTo(new ShardLayout(Phase.NEW, 64, 2));

    environment.put(
        "RAFT_KV_CONFIG",
        Files.writeString(folder.resolve("kv.conf"), "shards = 8\nreplicas = 1").toString());
    assertThat(wanted("")).isEqualTo(new ShardLayout(Phase.NEW, 8, 1));

    environment.put("RAFT_KV_SHARDS", "16");
    assertThat(wanted("")).isEqualTo(new ShardLayout(Phase.NEW, 16, 1));
  }

  @Test
  void snapshots_of_one_group_are_proportional_unless_a_trigger_is_given() {
    assertThat(parse("").options().raft().getSnapshots().isProportional()).isTrue();
    assertThat(parse("--snapshot-entries 100000").options().raft().getSnapshots().isProportional())
        .isFalse();
  }

  @Test
  void shards_share_the_capacity_and_the_default_snapshot_triggers() {
    Configured<KvApplication> many = parse("--shards 512");
    assertThat(many.application().groupBytesMax()).isEqualTo(512 << 10);
    assertThat(many.application().valueBytesMax()).isEqualTo(512 << 10);
    assertThat(many.options().raft().getSnapshots().getEntries()).isEqualTo(1_000);

    Configured<KvApplication> few = parse("--shards 4 --snapshot-entries 50");
    assertThat(few.options().raft().getSnapshots().getEntries()).isEqualTo(50);
    assertThat(few.options().raft().getSnapshots().getLogBytes()).isEqualTo(64 << 20);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--shards -1|--shards is -1; expected 0 to 4096",
        "--shards 10000|--shards is 10000; expected 0 to 4096",
        "--shards auto|--shards is 'auto'; expected 0 to 4096",
        "--shards 2.5|--shards is '2.5'",
        "--shards 1,024|without thousands separators",
        "--shards=|--shards is ''",
        "--shard 4|did you mean --shards?",
        "--replicas 2|--replicas needs --shards",
        "--shards 4 --replicas 0|--replicas is 0; expected 1 to 9",
        "--shards 4 --replicas n1,n2|--replicas is 'n1,n2'",
        "--shards 4 --replicas 3|--replicas is 3; expected 1 to 2, the number of --members",
        "--shards 4 --priorities n1=2|--priorities cannot be used with --shards",
        "--shards 64 --store-bytes-max 1000|leaves each of the 64 --shards no capacity",
        "--shards 64 --value-bytes-max 8MiB|expected 1 to 4194304, the size of --store-bytes-max divided by --shards"
      })
  void bad_values_are_refused(String words, String message) {
    assertThat(parse(words)).isNull();
    assertThat(output.toString(StandardCharsets.UTF_8)).contains(message);
  }

  private ShardLayout wanted(String words) {
    return parse(words).application().sharded().wanted();
  }

  private Configured<KvApplication> parse(String words) {
    AtomicReference<Configured<KvApplication>> configured = new AtomicReference<>();
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    ServerMain.run(
        new KvProgram(),
        ("--id n1 --http 127.0.0.1:8101 --data data --members " + MEMBERS + " " + words).split(" "),
        environment,
        out,
        out,
        server -> {
          configured.set(server);
          return null;
        });
    return configured.get();
  }
}
