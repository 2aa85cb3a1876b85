package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.dns.DnsResponseCode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramPacket;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertxraft.peer.impl.Dialer.Ending;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A missing name shows that a peer is absent; a failed or silent name server does not. */
class NameServerFailureTest {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int HEADER_BYTES = 12;
  private static final int RESPONSE_FLAGS = 0x8180;

  private final Vertx vertx = Vertx.vertx();
  private final DatagramSocket server = vertx.createDatagramSocket().listen(0, LOOPBACK).await();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void aNameThatDoesNotExistIsUnresolved() {
    assertThat(endingAfter(DnsResponseCode.NXDOMAIN)).isEqualTo(Ending.UNRESOLVED);
  }

  @Test
  void anErrorOfTheNameServerSaysNothingAboutThePeer() {
    assertThat(endingAfter(DnsResponseCode.SERVFAIL)).isEqualTo(Ending.BROKEN);
  }

  @Test
  void aSilentNameServerSaysNothingAboutThePeer() {
    assertThat(endingOfLookup(20)).isEqualTo(Ending.BROKEN);
  }

  private Ending endingAfter(DnsResponseCode code) {
    server.handler(query -> answer(query, code));
    return endingOfLookup(60_000);
  }

  /** Returns the header and the question, without the additional records. */
  private void answer(DatagramPacket query, DnsResponseCode code) {
    Buffer data = query.data();
    int nameEnd = HEADER_BYTES;
    while (data.getByte(nameEnd) != 0) {
      nameEnd += data.getByte(nameEnd) + 1;
    }
    Buffer response =
        data.getBuffer(0, nameEnd + 1 + 2 * Short.BYTES)
            .setUnsignedShort(2, RESPONSE_FLAGS | code.intValue())
            .setUnsignedShort(HEADER_BYTES - Short.BYTES, 0);
    server.send(response, query.sender().port(), LOOPBACK);
  }

  private Ending endingOfLookup(long timeoutMs) {
    AddressResolverOptions resolver =
        new AddressResolverOptions()
            .setServers(List.of(LOOPBACK + ":" + server.localAddress().port()))
            .setSearchDomains(List.of())
            .setQueryTimeout(timeoutMs);
    Vertx client = Vertx.vertx(new VertxOptions().setAddressResolverOptions(resolver));
    try {
      Throwable cause =
          NameLookup.find(client, "n2.raft.test", 1)
              .transform(lookup -> Future.succeededFuture(lookup.cause()))
              .await();
      return Failure.of(cause).ending();
    } finally {
      client.close().await();
    }
  }
}
