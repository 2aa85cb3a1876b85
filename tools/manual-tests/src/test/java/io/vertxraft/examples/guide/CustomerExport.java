package io.vertxraft.examples.guide;

import io.vertxraft.app.AppClient;
import io.vertxraft.examples.guide.Customers.Customer;
import io.vertxraft.examples.guide.Customers.Page;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

class CustomerExport {
  static final String INSERT = "INSERT INTO customers (id, name, email) VALUES (?, ?, ?)";

  static void run(AppClient app, Connection target) throws SQLException {
    target.setAutoCommit(false);
    try (PreparedStatement insert = target.prepareStatement(INSERT)) {
      List<Customer> page = app.read(new Page(Long.MIN_VALUE)).await();
      while (!page.isEmpty()) {
        for (Customer customer : page) {
          insert.setLong(1, customer.id());
          insert.setString(2, customer.name());
          insert.setString(3, customer.email());
          insert.addBatch();
        }
        insert.executeBatch();
        page = app.read(new Page(page.get(page.size() - 1).id())).await();
      }
      target.commit();
    } catch (SQLException | RuntimeException failure) {
      target.rollback();
      throw failure;
    }
  }
}
