package io.vertxraft.examples.guide;

import io.vertxraft.app.AppClient;
import io.vertxraft.examples.guide.Customers.Customer;
import io.vertxraft.examples.guide.Customers.Import;
import io.vertxraft.examples.guide.Customers.ImportedId;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

class CustomerImport {
  static final String NEXT_ROWS =
      "SELECT id, name, email FROM customers WHERE id > ? ORDER BY id LIMIT 1000";

  static void run(Connection source, AppClient app) throws SQLException {
    long importedId = app.read(new ImportedId()).await(); // where an earlier run has stopped
    List<Customer> batch = rowsAfter(importedId, source);
    while (!batch.isEmpty()) {
      importedId = app.apply(new Import(batch)).await(); // waits for the commit
      batch = rowsAfter(importedId, source);
    }
  }

  static List<Customer> rowsAfter(long id, Connection source) throws SQLException {
    List<Customer> batch = new ArrayList<>();
    try (PreparedStatement select = source.prepareStatement(NEXT_ROWS)) {
      select.setLong(1, id);
      try (ResultSet row = select.executeQuery()) {
        while (row.next()) {
          batch.add(new Customer(row.getLong("id"), row.getString("name"), row.getString("email")));
        }
      }
    }
    return batch;
  }
}
