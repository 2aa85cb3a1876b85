package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.vertxraft.grpc.proto.AppendEntries;
import io.vertxraft.grpc.proto.Envelope;
import io.vertxraft.grpc.proto.Frame;
import io.vertxraft.protocol.EntryCodec;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Parses the protobuf messages of peers in a heap proportional to their size. Protobuf alone makes
 * an object of dozens of bytes from a repeated or unknown field of two.
 */
final class EnvelopeParser {
  /** Smaller envelopes are harmless whatever they hold, and no introduction is larger. */
  private static final int UNCHECKED_BYTES_MAX = 512 * 1024;

  private static final Parser<Envelope> PARSER = DiscardUnknownFieldsParser.wrap(Envelope.parser());

  private EnvelopeParser() {}

  /**
   * Parses the envelopes of a frame, one at a time.
   *
   * @throws ProtocolException at the first one that is malformed
   */
  static void parseFrame(byte[] bytes, Consumer<Envelope> each) {
    CodedInputStream in = open(UnsafeByteOperations.unsafeWrap(bytes));
    try {
      for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
        if (tag == delimited(Frame.ENVELOPES_FIELD_NUMBER)) {
          each.accept(parse(in.readBytes()));
        } else {
          skip(in, tag);
        }
      }
    } catch (IOException e) {
      throw new ProtocolException(format("frame of %d bytes cannot be parsed", bytes.length), e);
    }
  }

  /**
   * Parses one envelope.
   *
   * @throws ProtocolException if it is malformed
   */
  static Envelope parseEnvelope(byte[] bytes) {
    try {
      return parse(UnsafeByteOperations.unsafeWrap(bytes));
    } catch (IOException e) {
      throw new ProtocolException(format("envelope of %d bytes cannot be parsed", bytes.length), e);
    }
  }

  private static Envelope parse(ByteString bytes) throws IOException {
    if (bytes.size() > UNCHECKED_BYTES_MAX) {
      checkRepeatedFields(open(bytes));
    }
    CodedInputStream in = open(bytes);
    Envelope envelope = PARSER.parseFrom(in);
    in.checkLastTagWas(0);
    if (envelope.getGroupId().isEmpty() && !envelope.hasHostPayload()) {
      throw new ProtocolException("envelope without a group id");
    }
    return envelope;
  }

  private static void checkRepeatedFields(CodedInputStream in) throws IOException {
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (tag == delimited(Envelope.APPEND_ENTRIES_FIELD_NUMBER)) {
        checkEntries(open(in.readBytes()));
      } else if (tag == delimited(Envelope.INTRODUCTION_REQUEST_FIELD_NUMBER)
          || tag == delimited(Envelope.INTRODUCTION_REPLY_FIELD_NUMBER)) {
        throw new ProtocolException(
            format("introduction of more than %d bytes", UNCHECKED_BYTES_MAX));
      } else {
        skip(in, tag);
      }
    }
  }

  private static void checkEntries(CodedInputStream in) throws IOException {
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (tag != delimited(AppendEntries.ENTRIES_FIELD_NUMBER)) {
        skip(in, tag);
      } else if (in.readBytes().size() < EntryCodec.HEADER_BYTES) {
        throw new ProtocolException("entry shorter than its header");
      }
    }
  }

  private static void skip(CodedInputStream in, int tag) throws IOException {
    if (!in.skipField(tag)) {
      throw new IOException("a group ends that has not begun");
    }
  }

  private static int delimited(int field) {
    return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }

  /** With aliasing, each entry is copied only once, into its own array. */
  private static CodedInputStream open(ByteString bytes) {
    CodedInputStream in = bytes.newCodedInput();
    in.enableAliasing(true);
    return in;
  }
}
