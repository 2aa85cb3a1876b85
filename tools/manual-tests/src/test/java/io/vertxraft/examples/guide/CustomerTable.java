package io.vertxraft.examples.guide;

import io.vertxraft.examples.guide.Customers.Customer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** A SQLite database with the table that the guide imports and exports. */
record CustomerTable(Path file, Connection connection) implements AutoCloseable {
  /** Creates the table with the ids from 1 to {@code rows}. */
  static CustomerTable create(Path file, int rows) throws SQLException {
    CustomerTable table =
        new CustomerTable(file, DriverManager.getConnection("jdbc:sqlite:" + file));
    table.execute("CREATE TABLE customers (id INTEGER PRIMARY KEY, name TEXT, email TEXT)");
    table.execute("BEGIN");
    try (PreparedStatement insert = table.connection.prepareStatement(CustomerExport.INSERT)) {
      for (int id = 1; id <= rows; id++) {
        Customer customer = customer(id);
        insert.setLong(1, id);
        insert.setString(2, customer.name());
        insert.setString(3, customer.email());
        insert.executeUpdate();
      }
    }
    table.execute("COMMIT");
    return table;
  }

  /** Returns a row as it is created. Every seventh has no name. */
  static Customer customer(long id) {
    return new Customer(id, id % 7 == 0 ? null : "Customer " + id, "c" + id + "@example.org");
  }

  void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  long size() throws SQLException {
    return count("customers");
  }

  /** Counts the rows that another table has too, with the same values. */
  long rowsSharedWith(CustomerTable other) throws SQLException {
    try (PreparedStatement attach = connection.prepareStatement("ATTACH ? AS other")) {
      attach.setString(1, other.file.toString());
      attach.execute();
    }
    return count(
        "main.customers a JOIN other.customers b"
            + " ON a.id = b.id AND a.name IS b.name AND a.email IS b.email");
  }

  private long count(String from) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet count = statement.executeQuery("SELECT count(*) FROM " + from)) {
      count.next();
      return count.getLong(1);
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
