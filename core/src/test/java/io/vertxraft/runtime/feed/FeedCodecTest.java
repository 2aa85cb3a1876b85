package io.vertxraft.runtime.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.runtime.feed.FeedSource.Page;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The encoding of pages of commands for remote feeds. */
class FeedCodecTest {
  private static Command command(long index) {
    byte[] entry = EntryCodec.allocate(1);
    entry[EntryCodec.HEADER_BYTES] = 'x';
    return new Command(new EntryCodec("g").seal(entry, index, 2, EntryType.COMMAND))
        .withApplicationVersion(3);
  }

  private static String hex(Buffer page) {
    return HexFormat.of().formatHex(page.getBytes());
  }

  private static Page<Command> decode(Buffer page) {
    return FeedCodec.readCommands(1, page).result();
  }

  @Test
  void aPageKeepsItsEncodingAndCarriesApplicationVersions() {
    Page<Command> page = new Page<>(List.of(command(7)), 8);
    Buffer versioned = FeedCodec.commands(page, 1_000);

    String indexes =
        "0000000000000008" + "0000000000000007" + "0000000000000002" + "0000000000000000";
    assertThat(hex(versioned)).isEqualTo("05" + indexes + "0003" + "0000000178");
    assertThat(decode(versioned).items().get(0).applicationVersion()).isEqualTo(3);
  }

  @Test
  void aPageNeverEndsInsideAnEntry() {
    Page<Command> page = new Page<>(List.of(command(7), command(7), command(9), command(9)), 10);

    for (int bytesMax : new int[] {1, 100}) {
      Page<Command> first = decode(FeedCodec.commands(page, bytesMax));
      assertThat(first.items()).extracting(Command::index).containsExactly(7L, 7L);
      assertThat(first.nextIndex()).isEqualTo(9);
    }
  }
}
