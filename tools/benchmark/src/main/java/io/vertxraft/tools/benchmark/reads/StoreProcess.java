package io.vertxraft.tools.benchmark.reads;

import io.vertxraft.tools.benchmark.member.MemberMain;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/** A process with one {@link Store}, which stays open until the process ends. */
public final class StoreProcess implements Reader {
  /** A cache of up to 4 GB, so that a read finds every page in it. */
  private static final String SQLITE_FILE_OPTIONS = "?journal_mode=WAL&cache_size=-4000000";

  private static final int INSERTS_PER_BATCH = 5_000;

  private final int rows;
  private final IntFunction<Account> read;

  private StoreProcess(Store store, int rows, String file) throws SQLException {
    this.rows = rows;
    read =
        switch (store) {
          case H2 -> database("jdbc:h2:mem:accounts", rows);
          case SQLITE_FILE -> database("jdbc:sqlite:" + file + SQLITE_FILE_OPTIONS, rows);
          case SQLITE_MEMORY -> database("jdbc:sqlite::memory:", rows);
          case MAP -> map(rows);
        };
  }

  /** Arguments: the store, the rows, and a file that it may create. */
  public static void main(String[] args) {
    MemberMain.serve(
        members ->
            members.add(
                new StoreProcess(Store.valueOf(args[0]), Integer.parseInt(args[1]), args[2])));
  }

  private static IntFunction<Account> map(int rows) {
    Map<Integer, Account> map = new ConcurrentHashMap<>();
    for (int id = 0; id < rows; id++) {
      map.put(id, Account.of(id));
    }
    return map::get;
  }

  private static IntFunction<Account> database(String url, int rows) throws SQLException {
    Connection connection = DriverManager.getConnection(url);
    try (Statement create = connection.createStatement()) {
      create.execute(
          "create table accounts"
              + " (id integer primary key, branch int, balance bigint, filler varchar)");
    }
    fill(connection, rows);
    PreparedStatement select =
        connection.prepareStatement("select branch, balance, filler from accounts where id = ?");
    return id -> select(select, id);
  }

  private static void fill(Connection connection, int rows) throws SQLException {
    connection.setAutoCommit(false);
    try (PreparedStatement insert =
        connection.prepareStatement("insert into accounts values (?, ?, ?, ?)")) {
      for (int id = 0; id < rows; id++) {
        Account account = Account.of(id);
        insert.setInt(1, id);
        insert.setInt(2, account.branch());
        insert.setLong(3, account.balance());
        insert.setString(4, account.filler());
        insert.addBatch();
        if ((id + 1) % INSERTS_PER_BATCH == 0 || id + 1 == rows) {
          insert.executeBatch();
          connection.commit();
        }
      }
    }
    connection.setAutoCommit(true);
  }

  private static Account select(PreparedStatement select, int id) {
    try {
      select.setInt(1, id);
      try (ResultSet row = select.executeQuery()) {
        if (!row.next()) {
          throw new IllegalStateException("row " + id + " is missing");
        }
        return new Account(row.getInt(1), row.getLong(2), row.getString(3));
      }
    } catch (SQLException failed) {
      throw new IllegalStateException("the read of row " + id + " failed", failed);
    }
  }

  @Override
  public boolean isLeader() {
    return false;
  }

  @Override
  public String answer(String command) {
    String[] words = command.split(" ", -1);
    return words[0].equals(MEASURE)
        ? Double.toString(new ReadLoop(rows, Long.parseLong(words[1])).blocking(read))
        : Reader.super.answer(command);
  }
}
