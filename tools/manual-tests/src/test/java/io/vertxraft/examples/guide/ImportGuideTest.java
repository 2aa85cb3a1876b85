package io.vertxraft.examples.guide;

import static io.vertxraft.examples.guide.CustomerTable.customer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.examples.guide.Customers.Import;
import io.vertxraft.examples.guide.Customers.ImportedId;
import io.vertxraft.examples.guide.Customers.Page;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The import and the export of {@code import-export.md}, with a few batches. */
class ImportGuideTest {
  private static final int ROWS = 2_500;

  record Delete(long id) implements Write<Void> {}

  @RegisterExtension final TestCluster cluster = TestCluster.of(3, Customers.MODEL);
  @TempDir private Path directory;

  @Test
  void aFailedImportContinuesAndTheExportEqualsItsSource() throws SQLException {
    try (CustomerTable source = CustomerTable.create(directory.resolve("source"), ROWS);
        CustomerTable target = CustomerTable.create(directory.resolve("target"), 0)) {
      source.execute("UPDATE customers SET email = 'c1@example.org' WHERE id = 1500");
      assertThatThrownBy(() -> CustomerImport.run(source.connection(), cluster.client()))
          .isInstanceOfSatisfying(
              CommandRefusedException.class,
              refusal -> assertThat(refusal.kind()).isEqualTo(StateIndex.DUPLICATE));
      assertThat(cluster.client().read(new ImportedId()).await()).isEqualTo(1000);
      assertThat(cluster.client().read(new Page(1000)).await()).isEmpty();

      source.execute("UPDATE customers SET email = 'other@example.org' WHERE id = 1500");
      cluster.killLeader();
      CustomerImport.run(source.connection(), cluster.client());
      CustomerExport.run(cluster.client(), target.connection());

      assertThat(target.size()).isEqualTo(ROWS);
      assertThat(source.rowsSharedWith(target)).isEqualTo(ROWS);
    }
  }

  @Test
  void aFailedExportLeavesNoRows() throws SQLException {
    try (CustomerTable source = CustomerTable.create(directory.resolve("source"), ROWS);
        CustomerTable target = CustomerTable.create(directory.resolve("target"), 0)) {
      CustomerImport.run(source.connection(), cluster.client());
      target.execute("INSERT INTO customers (id) VALUES (1500)");

      assertThatThrownBy(() -> CustomerExport.run(cluster.client(), target.connection()))
          .isInstanceOf(SQLException.class);

      assertThat(target.size()).isEqualTo(1);
    }
  }

  @Test
  void aRepeatedBatchDoesNotRestoreADeletedRow() {
    var model =
        TestModel.of(
            Customers.MODEL.writeVoid(
                "delete",
                Delete.class,
                (state, write, ctx) -> state.customers().remove(write.id())));
    Import batch = new Import(List.of(customer(1), customer(2)));
    model.apply(batch);
    model.apply(new Delete(2));

    assertThat(model.apply(batch)).isEqualTo(2);

    assertThat(model.read(new Page(0))).containsExactly(customer(1));
  }
}
