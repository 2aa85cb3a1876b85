package io.vertxraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.output.StandardStreams;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.RowFiles;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.rows.RowJson;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.leveldb.impl.archive.ClusterArchive;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageWrite;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the rows of row states from storage directories and backups. */
class SnapshotRowsTest {
  private static final List<String> SHOP =
      List.of(
          "{\"container\":\"balances\",\"key\":\"alice\",\"value\":70}",
          "{\"container\":\"balances\",\"key\":\"bob\",\"value\":1.50}",
          "{\"container\":\"settings\",\"value\":{\"open\":true}}",
          "{\"container\":\"stock\",\"key\":{\"bin\":{\"sku\":\"a\",\"row\":-3},\"lot\":true},\"value\":[1]}",
          "{\"container\":\"raft.timers\",\"key\":\"t1\",\"value\":{\"id\":\"t1\"}}");

  @TempDir Path home;
  private List<String> lines;
  private String err;

  private Path member() {
    return home.resolve("n1");
  }

  private static Buffer row(String value, Object... parts) {
    KeyBytes key = new KeyBytes();
    Stream.of(parts).forEach(key::add);
    Buffer row = Buffer.buffer();
    RowFiles.append(Map.entry(key.toArray(), value.getBytes(UTF_8)), row);
    return row;
  }

  private static RowIndex.Container container(String name, long rows, String... keyParts) {
    return new RowIndex.Container(name, rows, List.of(keyParts));
  }

  private static Buffer index(RowIndex.Container... containers) {
    return new RowIndex(List.of(containers), Map.of(".balances[key]", "String")).toBuffer();
  }

  /** Saves the files in the order of a model: the rows, and then their index unless it is null. */
  private void publish(String groupId, long lastIndex, Buffer index, Buffer... rowFiles) {
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(member().toString()));
    GroupStorage group = storage.open(new GroupIdentity("c", groupId, "n1"), Runnable::run).await();
    Configuration voters = Configuration.of(Set.of("n1"));
    SnapshotManifest manifest =
        new SnapshotManifest("c", groupId, lastIndex, 1, 1, voters, Buffer.buffer(), 0, List.of());
    SnapshotDraft draft = group.snapshots().save(manifest).await();
    for (int i = 0; i < rowFiles.length; i++) {
      draft.append(RowFiles.LAYOUT.prefix() + "00000" + i, SnapshotChunk.of(rowFiles[i])).await();
    }
    if (index != null) {
      draft.append(RowIndex.FILE, SnapshotChunk.of(index)).await();
    }
    draft.append("other", SnapshotChunk.of(Buffer.buffer("no rows"))).await();
    draft.publish().await();
    group.close().await();
    storage.close().await();
  }

  private void publishShop() {
    publish(
        "shop",
        20,
        index(
            container("balances", 2),
            container("empty", 0),
            container("settings", 1),
            container("stock", 1, "bin.sku", "bin.row", "lot"),
            container(RowIndex.TIMERS, 1)),
        row("70", "alice"),
        row("1.50", "bob").appendBuffer(row("{\"open\":true}")),
        row("[1]", "a", -3L, true).appendBuffer(row("{\"id\":\"t1\"}", "t1")));
  }

  private int run(StandardStreams streams, Object... args) {
    StringWriter errors = new StringWriter();
    int code =
        RaftCtl.commandLineFor(streams, args[0].toString())
            .setOut(new PrintWriter(new StringWriter()))
            .setErr(new PrintWriter(errors, true))
            .execute(Stream.of(args).map(Object::toString).toArray(String[]::new));
    err = errors.toString();
    return code;
  }

  private int rows(Object... args) {
    ScriptedStreams streams = new ScriptedStreams();
    int code =
        run(streams, Stream.concat(Stream.of("snapshot", "rows"), Stream.of(args)).toArray());
    lines = streams.written.toString(UTF_8).lines().toList();
    return code;
  }

  private void assertPrints(List<String> expected, Object... args) {
    assertThat(rows(args)).as(() -> err).isZero();
    assertThat(lines).isEqualTo(expected);
    assertThat(err).isEmpty();
  }

  private void assertFails(int code, String message, Object... args) {
    assertThat(rows(args)).as(() -> err).isEqualTo(code);
    assertThat(err).contains(message);
    assertThat(lines).isEmpty();
  }

  private Path export(String group) {
    Path file = home.resolve(group + ".zip");
    assertThat(run(new ScriptedStreams(), "snapshot", "export", member(), file, "--group", group))
        .isZero();
    return file;
  }

  @Test
  void filtersSelectAndPageInBothDirections() {
    publishShop();
    String balances = "--container=balances";

    assertPrints(SHOP.subList(1, 2), member(), balances, "--row", "bob");
    assertPrints(List.of(), member(), balances, "--row", "bo");
    assertPrints(SHOP.subList(0, 1), member(), balances, "--prefix", "al");
    assertPrints(List.of(SHOP.get(1), SHOP.get(0)), member(), balances, "--reverse");
    for (int first = 0; first < 2; first++) {
      String order = "--reverse=" + (first == 1);
      rows(member(), balances, order, "--limit=1");
      assertThat(lines).containsExactly(SHOP.get(first));
      String after = err.strip().replaceFirst(".* ", "");
      assertPrints(List.of(SHOP.get(1 - first)), member(), balances, order, "--after", after);
    }
    assertFails(2, "add --container", member(), "--row", "bob");
    assertFails(2, "omit the key", member(), "--container=settings", "--row", "bob");
  }

  @Test
  void realNumbersAndTimesInAKeyAreValidJson() {
    KeyBytes key = new KeyBytes().add(-1.5).add(0.1f).add(Double.NaN).add(Duration.ofSeconds(90));
    key.add(YearMonth.of(2020, 3)).add(LocalDate.of(2020, 3, 1).atTime(8, 0));

    byte[] line =
        RowJson.line(
            container("m", 1, "a", "b", "c", "d", "e", "f"), key.toArray(), new byte[] {'1'});

    assertThat(new String(line, UTF_8))
        .contains(
            "{\"a\":-1.5,\"b\":0.1,\"c\":\"NaN\",\"d\":\"PT1M30S\",\"e\":\"2020-03\",\"f\":\"2020-03-01T08:00\"}");
  }

  @Test
  void printsTheNewestSnapshotOfADirectoryOrTheOneAtAnIndex() {
    publish("shop", 10, index(container("n", 1)), row("1"));
    publish(HostDirectory.REGISTRY, 5, null);
    publishShop();

    assertPrints(SHOP, member());
    assertPrints(List.of("{\"container\":\"n\",\"value\":1}"), member(), "--index", 10);
    assertFails(2, "no snapshot at index 11", member(), "--index", 11);
  }

  /** Gives the shop a log of 20 commands, and then entries of the given types. */
  private void writeLog(EntryType... later) {
    List<LogEntry> entries = new ArrayList<>();
    EntryCodec codec = new EntryCodec("shop");
    Stream.concat(Collections.nCopies(20, EntryType.COMMAND).stream(), Stream.of(later))
        .forEach(type -> entries.add(codec.encode(entries.size() + 1, 1, type, new byte[0])));
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(member().toString()));
    GroupStorage group = storage.open(new GroupIdentity("c", "shop", "n1"), Runnable::run).await();
    group.write(new StorageWrite(new HardState(1, "n1"), 0, entries)).await();
    storage.close().await();
  }

  @Test
  void aSnapshotThatLacksLaterCommandsMustBeNamed() {
    writeLog(EntryType.COMMAND, EntryType.NO_OP, EntryType.COMMAND);
    publishShop();
    Path file = home.resolve("shop.zip");

    assertFails(2, "ends at index 20, and the log has 2 later commands", member());
    assertPrints(SHOP, member(), "--index", 20);
    assertThat(run(new ScriptedStreams(), "snapshot", "export", member(), file)).isEqualTo(2);
    assertThat(err).contains("2 later commands", "raftctl backup", "--index 20");
    assertThat(file).doesNotExist();
    assertThat(run(new ScriptedStreams(), "snapshot", "export", member(), file, "--index", 20))
        .isZero();
  }

  @Test
  void laterEntriesWithoutCommandsDoNotMatterUnlessTheLogIsCorrupt() throws IOException {
    writeLog(EntryType.NO_OP);
    publishShop();
    assertPrints(SHOP, member());

    Files.delete(member().resolve("db/CURRENT"));

    assertFails(2, "the log is corrupt", member());
    assertPrints(SHOP, member(), "--index", 20);
  }

  @Test
  void selectsAContainer() {
    publishShop();

    assertPrints(SHOP.subList(0, 2), member(), "--container", "balances");
    assertPrints(SHOP.subList(4, 5), member(), "--container", "raft.timers");
    assertPrints(List.of(), member(), "--container", "empty");
    assertPrints(List.of(), member(), "--container", "raft.tasks.failed", "--prefix", "mail:");
    assertFails(
        2,
        "no container 'stok': use one of [balances, empty, settings, stock, raft.timers]",
        member(),
        "--container",
        "stok");
  }

  @Test
  void readsBackupsOfAGroupAndOfACluster() throws IOException {
    publishShop();
    publish("json", 3, null);
    Path cluster = home.resolve("cluster.zip");
    try (OutputStream out = Files.newOutputStream(cluster)) {
      ClusterArchive.Writer writer =
          new ClusterArchive.Writer(out, new ClusterDescription("c", "app", 0, 0, 2, false));
      for (String group : List.of("json", "shop")) {
        writer.add(group, new JsonObject(), Files.newInputStream(export(group)));
      }
      writer.finish();
    }

    assertPrints(SHOP, home.resolve("shop.zip"));
    assertFails(2, "no snapshot of group 'json'", home.resolve("shop.zip"), "--group", "json");
    for (Path source : List.of(cluster, member())) {
      assertPrints(SHOP, source, "--group", "shop");
      assertFails(2, "--group is missing: use one of [json, shop]", source);
      assertFails(2, "no snapshot of group 'x': use one of [json, shop]", source, "--group", "x");
      assertFails(2, "group 'json' holds no row state", source, "--group", "json");
    }
    assertFails(2, "--index is set", cluster, "--index", 20);
  }

  @Test
  void printsEveryKindOfKey() {
    Buffer row =
        row(
            "0",
            Long.MIN_VALUE,
            new BigDecimal("-12.5"),
            new BigDecimal("1E+100"),
            new UUID(1, 2),
            Instant.ofEpochSecond(1, 5),
            LocalDate.of(2030, 1, 2));
    publish("g", 1, index(container("m", 1, "a.b.n", "a.b.d", "a.e", "ab.id", "at", "on")), row);

    assertPrints(
        List.of(
            "{\"container\":\"m\",\"key\":{\"a\":{\"b\":{\"n\":-9223372036854775808,\"d\":-12.5},"
                + "\"e\":1E+100},\"ab\":{\"id\":\"00000000-0000-0001-0000-000000000002\"},"
                + "\"at\":\"1970-01-01T00:00:01.000000005Z\",\"on\":\"2030-01-02\"},\"value\":0}"),
        member());
  }

  @Test
  void keepsEveryCharacterAndPrintsNoControlCharacter() {
    List<String> keys =
        IntStream.range(0, 256)
            .mapToObj(
                high -> new String(IntStream.range(high << 8, (high + 1) << 8).toArray(), 0, 256))
            .map(units -> units + "😀")
            .toList();
    String text = "é😀\u009b\u2028";
    Buffer file = Buffer.buffer();
    keys.forEach(key -> file.appendBuffer(row("\"" + text + "\\ud800\"", key)));
    publish("g", 1, index(container("m", keys.size())), file);

    assertThat(rows(member())).isZero();
    assertThat(lines.stream().map(line -> new JsonObject(line).getString("key"))).isEqualTo(keys);
    assertThat(new JsonObject(lines.get(0)).getString("value")).isEqualTo(text + (char) 0xd800);
    assertThat(String.join("", lines)).contains("é😀").doesNotContainPattern("[\\p{Cc}\\p{Zl}]");
  }

  @Test
  void printsNothingOfCorruptData() throws IOException {
    publishShop();
    Path backup = export("shop");
    byte[] bytes = Files.readAllBytes(backup);
    Files.write(backup, Arrays.copyOf(bytes, bytes.length - 1));
    Files.write(
        member().resolve("snapshots/shop/snapshot_00000000000000000020/files/raft-app-rows-000000"),
        row("71", "alice").getBytes());

    assertFails(1, "truncated", backup);
    assertFails(1, "raft-app-rows-000000", member());
  }

  @Test
  void reportsMalformedRowsAndNewerFormats() {
    publish("short", 1, index(container("m", 2)), row("1", "a"));
    publish("key", 1, index(container("m", 1, "a", "b")), row("1", "a"));
    publish("index", 1, Buffer.buffer("{}"));
    publish("newer", 1, Buffer.buffer("{\"format\":3}"));

    assertFails(1, "lacks rows of m", member(), "--group", "short");
    assertFails(1, "has 1 parts instead of 2", member(), "--group", "key");
    assertFails(1, "is malformed", member(), "--group", "index");
    assertFails(2, "has format 3", member(), "--group", "newer");
  }

  @Test
  void explainsASourceWithoutSnapshots() {
    publish(HostDirectory.REGISTRY, 5, null);

    assertFails(2, "there are no snapshots", member());
    assertFails(2, "does not exist", home.resolve("missing"));
    assertFails(2, "save it as a file", "-");
  }

  @Test
  void endsQuietlyAtAClosedPipeButNotAtAFullDisk() {
    publishShop();

    assertThat(run(failingOutput(true), "snapshot", "rows", member())).isZero();
    assertThat(err).isEmpty();
    assertThat(run(failingOutput(false), "snapshot", "rows", member())).isEqualTo(2);
    assertThat(err).contains("the output is incomplete: refused");
  }

  private static StandardStreams failingOutput(boolean isPiped) {
    return new StandardStreams() {
      @Override
      public OutputStream out() {
        return new OutputStream() {
          @Override
          public void write(int one) throws IOException {
            throw new IOException("refused");
          }

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            write(0);
          }
        };
      }

      @Override
      public boolean isPiped() {
        return isPiped;
      }
    };
  }
}
