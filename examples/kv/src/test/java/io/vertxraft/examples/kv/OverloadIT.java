package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftStatus;
import io.vertxraft.grpc.GrpcClientChannel;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.grpc.proto.ClientCall;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.Launcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server with the documented heap and a limit on open files. */
@Tag("long")
class OverloadIT extends ProcessStory {
  private static final Path PRLIMIT = Path.of("/usr/bin/prlimit");
  private static final int MIB = 1 << 20;

  /** More than the kernel buffers for a connection. */
  private static final int VALUE_BYTES = 7 * MIB;

  private final List<Socket> sockets = new ArrayList<>();
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient grpc =
      vertx.createHttpClient(
          new HttpClientOptions()
              .setProtocolVersion(HttpVersion.HTTP_2)
              .setHttp2ClearTextUpgrade(false)
              .setHttp2MultiplexingLimit(1),
          new PoolOptions().setHttp2MaxSize(1_000));
  private ChildProcess server;
  private int peerPort;

  private void serve(String... more) throws IOException {
    describe("n1");
    addArguments("--serve-clients", "1", "--cluster-id", "c", "--value-bytes-max", "7MiB");
    addArguments(more);
    String members = arguments.get("n1")[3];
    peerPort = Integer.parseInt(members.substring(members.lastIndexOf(':') + 1));
    List<String> jvm = List.of("-Xmx512m", "-XX:TieredStopAtLevel=1");
    server = ChildProcess.start(directory, httpPorts.get("n1"), jvm, arguments.get("n1"));
    running.put("n1", server);
    server.awaitHealthy();
    assertThat(served(() -> server.http().call("PUT", "/kv/large", new byte[VALUE_BYTES])).status())
        .isEqualTo(200);
  }

  @AfterEach
  void disconnect() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    vertx.close().await();
  }

  private Socket connect(int port) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(16 * 1024);
    socket.connect(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port));
    return socket;
  }

  private void limitFiles(int max) throws Exception {
    assumeTrue(Files.isExecutable(PRLIMIT), "needs prlimit");
    Launcher.of(PRLIMIT.toString(), "--pid=" + server.pid(), "--nofile=" + max + ":").runChecked();
  }

  private void assertServes() throws IOException {
    try (Socket probe = server.http().open()) {
      HttpStory.send(probe, "GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n");
      assertThat(Http.readAnswer(probe)).as(server.output()).startsWith("HTTP/1.1 200");
    }
    assertThat(served(() -> server.http().put("/kv/small", "v")).status()).isEqualTo(200);
    assertThat(server.output()).doesNotContain("OutOfMemory", "Exception in thread");
  }

  private void burstOfSlowReaders() throws Exception {
    for (int i = 0; i < 200; i++) {
      connect(httpPorts.get("n1"));
    }
    // All requests arrive in one batch.
    server.signal("STOP");
    for (Socket socket : sockets) {
      HttpStory.send(socket, "GET /kv/large HTTP/1.1\r\nHost: localhost\r\n\r\n");
    }
    server.signal("CONT");

    server.awaitOutput("HTTP responses are overloaded");
    assertServes();
    assertThat(served(() -> server.http().get("/kv/large")).bytes()).hasSize(VALUE_BYTES);
  }

  @Test
  @Tag("extended")
  void a_burst_of_slow_readers_is_shed() throws Exception {
    serve();
    burstOfSlowReaders();
  }

  @Test
  @Tag("extended")
  void a_burst_of_slow_readers_of_a_shard_is_shed() throws Exception {
    serve("--shards", "2", "--replicas", "1");
    burstOfSlowReaders();
  }

  @Test
  @Tag("extended")
  void silent_connections_leave_descriptors_free_and_a_shortage_passes() throws Exception {
    serve();
    limitFiles(16);
    connect(httpPorts.get("n1"));
    server.awaitOutput("cannot accept connections");
    server.awaitOutput("all 16 file descriptors");

    limitFiles(1_024);
    server.awaitOutput("file descriptors are free again");
    for (int i = 0; i < 1_200; i++) {
      connect(httpPorts.get("n1"));
      connect(peerPort);
    }

    assertServes();
    assertThat(server.output())
        .contains("HTTP connections are overloaded", "have opened no stream")
        .doesNotContain("all 1024 file descriptors");
  }

  /** Sends bytes on a new client stream, and never reads its replies. */
  private void stream(Buffer bytes) {
    HttpClientRequest request =
        grpc.request(HttpMethod.POST, peerPort, "127.0.0.1", "/vertxraft.v1.Client/Call").await();
    request.exceptionHandler(closed -> {}).setChunked(true);
    request.putHeader("content-type", "application/grpc");
    request.response().onSuccess(response -> response.exceptionHandler(closed -> {}).pause());
    Future<Void> written = request.write(bytes).otherwiseEmpty();
    Await.until(written::isComplete);
  }

  private static Buffer reads(int count) {
    Buffer reads = Buffer.buffer();
    Buffer query = KvCodec.encode(new KvQuery.Get(KvKey.of("large")));
    for (int id = 1; id <= count; id++) {
      byte[] call =
          ClientCall.newBuilder()
              .setClusterId("c")
              .setGroupId("default")
              .setCallId(id)
              .setKind(ClientCall.Kind.READ)
              .setConsistency("linearizable")
              .setTimeoutMs(Await.TIMEOUT_MS)
              .setBody(ByteString.copyFrom(query.getBytes()))
              .build()
              .toByteArray();
      reads.appendByte((byte) 0).appendInt(call.length).appendBytes(call);
    }
    return reads;
  }

  @Test
  void large_reads_that_do_not_fit_are_rejected_and_displace_none() throws Exception {
    serve();
    for (int i = 0; i < 30; i++) {
      stream(reads(1));
    }

    server.awaitOutput("gRPC client buffers are overloaded");
    assertServes();
    Await.value(
        "the warning",
        () -> sampledStatus("n1").getAttributes().get(RaftStatus.WARNING),
        text -> text != null && text.contains("gRPC client buffers"));
    assertThat(server.output()).doesNotContain("had transferred least");
  }

  @Test
  void one_slow_client_leaves_room_for_the_reads_of_another() throws Exception {
    serve();
    stream(reads(100));
    server.awaitOutput("gRPC client buffers are overloaded");

    GrpcClientChannelOptions options =
        new GrpcClientChannelOptions()
            .setClusterId("c")
            .addMember(new Member("n1", "127.0.0.1", peerPort));
    Buffer query = KvCodec.encode(new KvQuery.Get(KvKey.of("large")));
    ClientReply reply =
        GrpcClientChannel.create(vertx, options)
            .send(null, ClientRequest.read("linearizable", 0, query), Await.TIMEOUT_MS)
            .await();

    assertThat(reply.body().length()).as(reply.message()).isGreaterThan(VALUE_BYTES);
  }

  @Test
  @Tag("extended")
  void grpc_clients_that_do_not_read_or_complete_their_calls_are_shed() throws Exception {
    serve();
    stream(reads(100));
    stream(reads(100));
    Buffer incomplete =
        Buffer.buffer().appendByte((byte) 0).appendInt(7 * MIB).appendBytes(new byte[6 * MIB]);
    for (int i = 0; i < 40; i++) {
      stream(incomplete);
    }

    server.awaitOutput("closed a client stream");
    assertServes();
  }
}
