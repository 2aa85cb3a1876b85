package io.vertxraft.grpc;

import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.common.GrpcMessage;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertxraft.peer.impl.FrameReader;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.peer.impl.StreamKind;

/** The methods of the peer service, one for each kind of stream, and the frames on them. */
final class PeerMethod {
  private static final ServiceName NAME = ServiceName.create("vertxraft.v1", "Peer");

  private static final String PATH = "/" + NAME.fullyQualifiedName() + "/";

  private PeerMethod() {}

  // This project encodes and parses the frames, so that it controls how a malformed one is handled.

  static ServiceMethod<Buffer, Buffer> client(StreamKind kind) {
    return ServiceMethod.client(
        NAME, method(kind), GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY);
  }

  static ServiceMethod<Buffer, Buffer> server(StreamKind kind) {
    return ServiceMethod.server(
        NAME, method(kind), GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY);
  }

  /** Returns whether a request path belongs to the peer service. */
  static boolean isPeers(String path) {
    return path != null && path.startsWith(PATH);
  }

  private static String method(StreamKind kind) {
    return switch (kind) {
      case CONTROL -> "Control";
      case BULK -> "Bulk";
      case SNAPSHOT -> "Snapshot";
    };
  }

  /** Forwards a frame to the reader. */
  static void read(GrpcMessage frame, FrameReader reader) {
    if (frame.encoding().equals("identity")) {
      reader.readFrame(frame.payload().getBytes());
    } else {
      // Members never compress, and the size of a decompressed frame cannot be bounded in advance.
      reader.malformed(new ProtocolException("frame is compressed with " + frame.encoding()));
    }
  }
}
