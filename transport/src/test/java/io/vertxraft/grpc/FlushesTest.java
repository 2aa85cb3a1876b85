package io.vertxraft.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class FlushesTest {
  private int flushes;

  @Test
  void theMessagesOfOneTurnShareAFlushAlsoAcrossStreams() {
    EmbeddedChannel channel =
        new EmbeddedChannel(
            new ChannelOutboundHandlerAdapter() {
              @Override
              public void flush(ChannelHandlerContext handler) {
                flushes++;
              }
            });
    Flushes.oncePerTurn(channel);
    Flushes.oncePerTurn(channel);

    for (int i = 0; i < 10; i++) {
      channel.pipeline().flush();
    }
    assertThat(flushes).isZero();
    channel.runPendingTasks();

    assertThat(flushes).isOne();
  }
}
