package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.database.LedgerCluster.Result;
import io.vertxraft.tools.benchmark.member.CpuMeter;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A PostgreSQL primary with two standbys, of which one confirms each commit, driven by pgbench. A
 * transaction is one prepared call of a stored function, so that it takes a single round trip.
 */
final class Postgres implements AutoCloseable {
  private static final Path DEBIAN_VERSIONS = Path.of("/usr/lib/postgresql");
  private static final Duration START_TIME = Duration.ofSeconds(60);
  private static final Pattern PROGRESS = Pattern.compile("progress: [\\d.]+ s, ([\\d.]+) tps");

  /** PostgreSQL refuses to run as root. */
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  /** The rows that all transactions share are locked last. */
  private static final String TRANSFER =
      """
      create function transfer(account int, teller int, branch int, amount int, hot boolean)
      returns int language plpgsql as $$
      declare result int;
      begin
        insert into pgbench_history (aid, tid, bid, delta, mtime)
          values (account, teller, branch, amount, now());
        update pgbench_accounts set abalance = abalance + amount where aid = account
          returning abalance into result;
        if hot then
          update pgbench_tellers set tbalance = tbalance + amount where tid = teller;
          update pgbench_branches set bbalance = bbalance + amount where bid = branch;
        end if;
        return result;
      end $$
      """;

  /** The rows of {@link Ledger.Order}. */
  private static final String ORDERS =
      """
      create table orders as select id, 'customer-' || id customer, 'city-' || id % 1000 city,
        id::bigint % 9973 cents, id % 7 items, 'leave it at the door, please'::text note
        from generate_series(0, COUNT - 1) id;
      alter table orders add primary key (id)
      """
          .replace("COUNT", Integer.toString(Ledger.ORDERS));

  /** The outbox is new for each run, so that no dead rows of an earlier one slow it down. */
  private static final String OUTBOX =
      """
      create table if not exists messages (id int primary key, body text, status int)
        with (fillfactor = 90);
      drop table if exists outbox;
      create table outbox (id bigserial primary key, message int);
      create or replace function accept(message_id int, message_body text) returns void
      language plpgsql as $$
      begin
        insert into messages values (message_id, message_body, 0)
          on conflict (id) do update set body = message_body, status = 0;
        insert into outbox (message) values (message_id);
      end $$;
      create or replace function deliver() returns void language plpgsql
      set enable_seqscan = off as $$
      declare message_id int;
      begin
        delete from outbox
          where id = (select id from outbox order by id for update skip locked limit 1)
          returning message into message_id;
        update messages set status = 200 where id = message_id;
      end $$
      """;

  private final Path programs;
  private final Path directory;
  private final int branches;
  private final String password = UUID.randomUUID().toString();
  private final List<Integer> ports;
  private final List<ManagedProcess> servers = new ArrayList<>();

  Postgres(Path programs, Path directory, int branches) throws IOException {
    this.programs = programs;
    this.directory = directory;
    this.branches = branches;
    this.ports = FreePorts.find(3);
  }

  /** Returns the programs of the newest version that Debian's packages have installed. */
  static Optional<Path> installed() throws IOException {
    if (!Files.isDirectory(DEBIAN_VERSIONS)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(DEBIAN_VERSIONS)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(Postgres::isComplete)
          .max(Comparator.naturalOrder());
    }
  }

  static boolean isComplete(Path programs) {
    return Stream.of("initdb", "postgres", "pg_basebackup", "pgbench", "psql")
        .allMatch(name -> Files.isExecutable(programs.resolve(name)));
  }

  /** Starts the servers, creates the tables, and returns the version. */
  String start(int connections) throws IOException, InterruptedException {
    Files.createDirectory(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    if (IS_ROOT) {
      Files.setPosixFilePermissions(
          directory.resolve("..").normalize(), PosixFilePermissions.fromString("rwx--x--x"));
      Files.setOwner(
          directory,
          directory
              .getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName("nobody"));
    }
    Files.writeString(directory.resolve("password"), password);
    program("initdb", "-D", "primary", "-U", "bench", "-A", "md5", "--pwfile=password")
        .arguments("--no-sync", "--locale=C")
        .runChecked();
    Files.writeString(
        directory.resolve("primary/postgresql.conf"),
        settings(connections + 10),
        StandardOpenOption.APPEND);
    serve("primary").await("a primary", START_TIME, () -> sql("select 1").equals("1"));
    for (String standby : List.of("standby1", "standby2")) {
      program("pg_basebackup", "-D", standby, "--write-recovery-conf", "--checkpoint=fast")
          .arguments("--no-sync", "--create-slot", "--slot=" + standby)
          .runChecked();
      serve(standby);
    }
    String confirming = "select count(*) from pg_stat_replication where sync_state = 'quorum'";
    servers.get(0).await("two standbys", START_TIME, () -> sql(confirming).equals("2"));
    // The free space in each page lets updates stay in it.
    program("pgbench", "--initialize", "--quiet", "--fillfactor=90", "--scale=" + branches)
        .runChecked();
    sql(TRANSFER);
    sql(ORDERS);
    sql("vacuum analyze orders");
    sql("select sum(abalance) from pgbench_accounts where aid > 0");
    return sql("show server_version");
  }

  private ManagedProcess serve(String name) throws IOException {
    String port = ports.get(servers.size()).toString();
    ManagedProcess server =
        program("postgres", "-D", name, "-p", port, "-c", "cluster_name=" + name)
            .start(directory.resolve(name + ".log"));
    servers.add(server);
    return server;
  }

  /** Measures a work that {@link Work#inPostgres} has returned. */
  Result measure(Work work, int clients, int seconds) throws IOException, InterruptedException {
    if (work.operation.isWrite()) {
      sql("truncate pgbench_history");
      sql("vacuum pgbench_branches, pgbench_tellers");
    }
    return pgbench(script(work), clients, seconds, work == Work.IDLE);
  }

  /** Returns the tasks per second if each connection enqueues one, and then completes one. */
  double measureOutbox(int clients, int seconds) throws IOException, InterruptedException {
    sql(OUTBOX);
    String script =
        String.format(
            Locale.ROOT,
            "\\set id random(1, %d)%nselect accept(:id, '%s' || random());%nselect deliver();%n",
            Outbox.MESSAGES,
            "x".repeat(Outbox.BODY_CHARS));
    return pgbench(script, clients, seconds, false).perSecond();
  }

  /** Measures a script, without a first second in which the connections warm up. */
  private Result pgbench(String script, int clients, int seconds, boolean isIdle)
      throws IOException, InterruptedException {
    int threads = Math.min(clients, Runtime.getRuntime().availableProcessors());
    Files.writeString(directory.resolve("script.sql"), script);
    Path log = Files.createTempFile(directory, "pgbench-", ".log");
    // The report of the last second may be missing.
    try (ManagedProcess pgbench =
        program(
                "pgbench",
                "--no-vacuum",
                "--protocol=prepared",
                "--progress=1",
                "--file=script.sql")
            .arguments("--client=" + clients, "--jobs=" + threads, "--time=" + (seconds + 2))
            .start(log)) {
      pgbench.awaitOutput("progress: ", START_TIME);
      CpuMeter cpu =
          new CpuMeter(
              Stream.concat(servers.stream(), Stream.of(pgbench))
                  .map(ManagedProcess::handle)
                  .toList());
      TimeUnit.SECONDS.sleep(seconds);
      double cpuMicrosPerSecond = cpu.microsPerSecond();
      if (pgbench.awaitExit(START_TIME) != 0) {
        throw new IOException("pgbench has failed:\n" + pgbench.output());
      }
      return Result.of(isIdle ? 1 : rate(pgbench.output(), seconds), cpuMicrosPerSecond);
    }
  }

  private static double rate(String output, int seconds) throws IOException {
    return PROGRESS
        .matcher(output)
        .results()
        .skip(1)
        .limit(seconds)
        .mapToDouble(second -> Double.parseDouble(second.group(1)))
        .average()
        .orElseThrow(() -> new IOException("pgbench has reported no progress:\n" + output));
  }

  /**
   * No checkpoint interrupts a run, so no page is logged in full twice. A scan starts no workers,
   * whose CPU time would be lost when they end.
   */
  private static String settings(int connections) {
    return String.format(
        Locale.ROOT,
        """
        listen_addresses = '127.0.0.1'
        unix_socket_directories = ''
        max_connections = %d
        shared_buffers = 512MB
        max_wal_size = 16GB
        checkpoint_timeout = 1h
        jit = off
        max_parallel_workers_per_gather = 0
        synchronous_standby_names = 'ANY 1 (standby1, standby2)'
        """,
        connections);
  }

  private String script(Work work) {
    return switch (work) {
      case HOT, SPREAD -> transfer(work == Work.HOT);
      case READ ->
          "\\set id random(1, "
              + branches * Ledger.ACCOUNTS_PER_BRANCH
              + ")\n"
              + "select abalance from pgbench_accounts where aid = :id;\n";
      case PAUSED_WRITE, PAUSED_READ ->
          script(work.withoutPauses()) + "\\sleep " + Work.PAUSE_MILLIS + " ms\n";
      case IDLE -> "\\sleep 1 s\n";
      case PAGE ->
          "\\set id random(0, "
              + (Ledger.ORDERS - Ledger.PAGE_ROWS)
              + ")\n"
              + "select customer, city, cents, items, note from orders where id >= :id order by id"
              + " limit "
              + Ledger.PAGE_ROWS
              + ";\n";
      case SCAN -> "select count(*) from orders where items > 3;\n";
      default -> throw new IllegalArgumentException(work + " has no script");
    };
  }

  private String transfer(boolean isHot) {
    return String.format(
        Locale.ROOT,
        """
        \\set account random(1, %d)
        \\set teller random(1, %d)
        \\set branch random(1, %d)
        \\set amount random(-%4$d, %4$d)
        select transfer(:account, :teller, :branch, :amount, %5$b);
        """,
        branches * Ledger.ACCOUNTS_PER_BRANCH,
        branches * Ledger.TELLERS_PER_BRANCH,
        branches,
        Ledger.AMOUNT_MAX,
        isHot);
  }

  private String sql(String statement) throws IOException, InterruptedException {
    return program("psql", "--no-psqlrc", "--no-align", "--tuples-only", "--command=" + statement)
        .runChecked();
  }

  private Launcher program(String name, String... arguments) {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
    }
    command.add(programs.resolve(name).toString());
    return Launcher.of(command)
        .arguments(arguments)
        .directory(directory)
        .environment(
            Map.of(
                "PGHOST", "127.0.0.1",
                "PGHOSTADDR", "127.0.0.1",
                "PGPORT", ports.get(0).toString(),
                "PGUSER", "bench",
                "PGPASSWORD", password,
                "PGDATABASE", "postgres",
                "LC_ALL", "C"));
  }

  /** An immediate shutdown releases the shared memory, which a kill would leave behind. */
  @Override
  public void close() throws IOException {
    try {
      for (ManagedProcess server : servers) {
        if (server.isAlive()) {
          server.signal("QUIT");
          server.exitsWithin(START_TIME);
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      servers.forEach(ManagedProcess::close);
    }
  }
}
