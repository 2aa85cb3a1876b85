package io.vertxraft.runtime.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.StateUpdate;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.runtime.feed.FeedCodec.Chunk;
import io.vertxraft.spi.ClientRequest;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How much a member holds for the remote feeds that fetch its state, and for how long. */
class StateTransfersTest {
  private static final int CHUNK_BYTES = 1024;

  private final ManualScheduler scheduler = new ManualScheduler();
  private Buffer state = Buffer.buffer(new byte[3 * CHUNK_BYTES]);
  private int queries;
  private final StateTransfers transfers =
      new StateTransfers(
          scheduler, query -> Future.succeededFuture(StateUpdate.of(++queries, state)));

  @BeforeEach
  void useDistinctIds() {
    scheduler.drawFrom(1);
  }

  private static ClientRequest request(String query, long transferId, long offset) {
    return ClientRequest.stateChunk(transferId, offset, Buffer.buffer(query))
        .withPageBytesMax(CHUNK_BYTES);
  }

  private Future<Chunk> begin(String query, long indexMin) {
    return transfers.begin("n1", request(query, 0, 0), indexMin).map(FeedCodec::readChunk);
  }

  private Chunk first(String query, long indexMin) {
    Future<Chunk> chunk = begin(query, indexMin);
    scheduler.run();
    return chunk.result();
  }

  private Buffer resume(Chunk first, int chunk) {
    return transfers.resume(request("all", first.transferId(), (long) chunk * CHUNK_BYTES));
  }

  private void passSeconds(int seconds) {
    scheduler.advance(TimeUnit.SECONDS.toNanos(seconds));
  }

  @Test
  void clientsShareOneCopyWhichIsReleasedWithTheLastChunkOfTheLastClient() {
    Future<Chunk> early = begin("all", 0);
    Chunk first = first("all", 0);
    assertThat(early.result()).isEqualTo(first);
    assertThat(first("all", 0)).isEqualTo(first);
    assertThat(queries).isEqualTo(1);

    for (int client = 0; client < 3; client++) {
      assertThat(resume(first, 2)).isNotNull();
    }
    assertThat(resume(first, 1)).isNull();
    assertThat(scheduler.pending()).isZero();
  }

  @Test
  void aStateIsNotSharedIfItIsOldOrTheLogAfterItIsCompactedOrTheQueryDiffers() {
    Chunk first = first("all", 0);
    passSeconds(10);
    resume(first, 1);
    passSeconds(10);
    assertThat(resume(first, 1)).isNotNull();

    assertThat(first("all", 0).index()).isEqualTo(2);
    assertThat(first("all", 3).index()).isEqualTo(3);
    assertThat(first("some", 0).index()).isEqualTo(4);
  }

  @Test
  void anAbandonedTransferFreesCapacityForAnotherLargeState() {
    state = Buffer.buffer(new byte[129 * 1024 * 1024]);
    Chunk abandoned = first("all", 0);
    Future<Chunk> second = begin("other", 0);
    scheduler.run();
    assertThat(second.cause()).hasMessageContaining("would exceed 268435456: retry later");

    passSeconds(15);
    assertThat(resume(abandoned, 1)).isNull();
    assertThat(first("other", 0)).isNotNull();
  }

  @Test
  void aClientThatDoesNotReadChunksGetsTheWholeState() {
    first("all", 0);
    Future<Buffer> answer =
        transfers.begin("n1", ClientRequest.feed(0, 0, Buffer.buffer("all")), 0);
    scheduler.run();

    assertThat(answer.result()).isEqualTo(FeedCodec.state(StateUpdate.of(2, state)));
  }

  @Test
  void offsetsOutsideTheStateContinueNothing() {
    Chunk first = first("all", 0);

    assertThat(resume(first, -1)).isNull();
    assertThat(resume(first, 3)).isNull();
  }

  @Test
  void theEncodingOfAChunkIsStableAndChecked() {
    Chunk chunk = new Chunk(9, 7, 5, 3, "n1", Buffer.buffer("de"));
    Buffer encoded = FeedCodec.chunk(chunk);
    assertThat(HexFormat.of().formatHex(encoded.getBytes()))
        .isEqualTo("040000000000000009000000000000000700000000000000050000000000000003026e316465");
    assertThat(FeedCodec.readChunk(encoded)).isEqualTo(chunk);

    for (int length = 0; length < encoded.length() - 1; length++) {
      Buffer truncated = encoded.getBuffer(0, length);
      assertThatThrownBy(() -> FeedCodec.readChunk(truncated)).isInstanceOf(Unknown.class);
    }
    assertThatThrownBy(() -> FeedCodec.readChunk(encoded.copy().appendString("f")))
        .hasMessageContaining("does not lie within the state");
  }
}
