package io.vertxraft.app.impl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.impl.rows.ArraySpace;
import io.vertxraft.app.impl.rows.RowTree;
import org.junit.jupiter.api.Test;

class TableTest {
  @Test
  void aTableCountsThePaddingOfItsCurrentRows() {
    byte[] key = {1};
    byte[] large = new byte[530_000];
    Table table = Table.EMPTY.with(key, null, large);

    assertThat(table.heapBytes())
        .isEqualTo(1L + large.length + ArraySpace.padding(large) + RowTree.OVERHEAD_BYTES);
    assertThat(table.with(key, large, null).heapBytes()).isZero();
  }
}
