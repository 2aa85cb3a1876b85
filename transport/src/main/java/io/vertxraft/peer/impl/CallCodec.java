package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.peer.impl.Checked.id;
import static io.vertxraft.peer.impl.Checked.number;

import com.google.protobuf.UnsafeByteOperations;
import io.vertxraft.grpc.proto.Envelope;
import io.vertxraft.peer.MessageCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.PeerRpc;
import io.vertxraft.protocol.ReadIndexReply;
import io.vertxraft.protocol.ReadIndexRequest;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.protocol.TermStart;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes the RPC requests and replies between members. See {@link MessageCodec}. */
public final class CallCodec {
  /** The largest snapshot chunk that may be requested or sent. */
  public static final int PIECE_BYTES_MAX = 4 * 1024 * 1024;

  private CallCodec() {}

  public static void encode(Envelope.Builder envelope, PeerRpc call) {
    if (call instanceof ForwardRequest m) {
      envelope
          .getForwardRequestBuilder()
          .setRequestId(m.requestId())
          .setTerm(m.term())
          .setType(m.type() == EntryType.COMMAND ? 0 : m.type().code())
          .setCallTimeoutMs((int) Math.min(m.callTimeoutMs(), Integer.MAX_VALUE))
          .setOverflows(m.overflows())
          .setCommand(UnsafeByteOperations.unsafeWrap(m.command()));
    } else if (call instanceof ForwardReply m) {
      envelope.setForwardReply(encodeForwardReply(m));
    } else if (call instanceof ReadIndexRequest m) {
      envelope.getReadIndexRequestBuilder().setRequestId(m.requestId()).setLease(m.lease());
    } else if (call instanceof ReadIndexReply m) {
      encodeReadIndexReply(envelope, m);
    } else if (call instanceof StatusRequest m) {
      envelope
          .getStatusRequestBuilder()
          .setRequestId(m.requestId())
          .setMembersOnly(m.membersOnly())
          .setChecksumsOnly(m.checksumsOnly());
    } else if (call instanceof StatusReply m) {
      envelope
          .getStatusReplyBuilder()
          .setRequestId(m.requestId())
          .setJson(UnsafeByteOperations.unsafeWrap(m.json()));
    } else if (call instanceof SnapshotRequest m) {
      envelope
          .getSnapshotRequestBuilder()
          .setRequestId(m.requestId())
          .setLastIndex(m.lastIndex())
          .setFile(m.file())
          .setOffset(m.offset())
          .setBytesMax(m.bytesMax())
          .setDeflate(m.deflate());
    } else if (call instanceof SnapshotReply m) {
      envelope.setSnapshotReply(encodeSnapshotReply(m));
    } else if (call instanceof IntroductionRequest m) {
      encodeIntroduction(envelope, m);
    } else if (call instanceof IntroductionReply m) {
      encodeIntroductionReply(envelope, m);
    } else {
      throw new IllegalArgumentException("no wire form for " + call.getClass().getName());
    }
  }

  private static void encodeIntroduction(Envelope.Builder envelope, IntroductionRequest m) {
    var request =
        envelope
            .getIntroductionRequestBuilder()
            .setRequestId(m.requestId())
            .setFounded(m.founded())
            .setLastIndex(m.lastIndex())
            .setContradicts(m.contradicts())
            .setClaim(ConsensusCodec.encodeMembers(m.claim()))
            .addAllStrays(m.strays())
            .setMinTerm(m.minTerm())
            .setAwaitsEntries(m.awaitsEntries());
    ConsensusCodec.encodeHistory(m.history(), request::setHistory);
  }

  private static void encodeIntroductionReply(Envelope.Builder envelope, IntroductionReply m) {
    var reply =
        envelope
            .getIntroductionReplyBuilder()
            .setRequestId(m.requestId())
            .setFounded(m.founded())
            .setTerm(m.term())
            .setHeldIndex(m.heldIndex())
            .setHeldTerm(m.heldTerm())
            .setLeads(m.leads())
            .setBeganAnewFrom(m.ancestry().from())
            .addAllFormerGroupIdentities(m.ancestry().formerIds())
            .setCommitIndex(m.commitIndex())
            .setCommitTerm(m.commitTerm())
            .addAllTerms(m.terms().stream().map(TermStart::term).toList())
            .addAllTermFirstIndexes(m.terms().stream().map(TermStart::firstIndex).toList())
            .setMembers(ConsensusCodec.encodeMembers(m.members()))
            .setCounts(m.counts());
    ConsensusCodec.encodeHistory(m.history(), reply::setHistory);
  }

  private static void encodeReadIndexReply(Envelope.Builder envelope, ReadIndexReply m) {
    var reply =
        envelope
            .getReadIndexReplyBuilder()
            .setRequestId(m.requestId())
            .setGranted(m.granted())
            .setIndex(m.index());
    if (m.leaderId() != null) {
      reply.setLeaderId(m.leaderId());
    }
  }

  private static io.vertxraft.grpc.proto.ForwardReply encodeForwardReply(ForwardReply m) {
    var reply =
        io.vertxraft.grpc.proto.ForwardReply.newBuilder()
            .setRequestId(m.requestId())
            .setOutcome(
                switch (m.outcome()) {
                  case APPLIED -> io.vertxraft.grpc.proto.ForwardReply.Outcome.APPLIED;
                  case REJECTED -> io.vertxraft.grpc.proto.ForwardReply.Outcome.REJECTED;
                  case UNKNOWN -> io.vertxraft.grpc.proto.ForwardReply.Outcome.UNKNOWN;
                  case FATAL -> io.vertxraft.grpc.proto.ForwardReply.Outcome.FATAL;
                })
            .setReason(m.reason())
            .setDetail(m.message())
            .setTerm(m.term())
            .setIndex(m.index())
            .setReply(UnsafeByteOperations.unsafeWrap(m.reply()));
    if (m.leaderId() != null) {
      reply.setLeaderId(m.leaderId());
    }
    return reply.build();
  }

  private static io.vertxraft.grpc.proto.SnapshotReply encodeSnapshotReply(SnapshotReply m) {
    return io.vertxraft.grpc.proto.SnapshotReply.newBuilder()
        .setRequestId(m.requestId())
        .setOutcome(
            switch (m.outcome()) {
              case OK -> io.vertxraft.grpc.proto.SnapshotReply.Outcome.OK;
              case NOT_FOUND -> io.vertxraft.grpc.proto.SnapshotReply.Outcome.NOT_FOUND;
              case FAILED -> io.vertxraft.grpc.proto.SnapshotReply.Outcome.FAILED;
            })
        .setData(UnsafeByteOperations.unsafeWrap(m.data()))
        .setDeflated(m.deflated())
        .setLength(m.length())
        .build();
  }

  /**
   * Returns the request or reply in an envelope.
   *
   * @throws ProtocolException as {@link MessageCodec#decode}
   */
  public static PeerRpc decode(Envelope envelope) {
    return switch (envelope.getMessageCase()) {
      case FORWARD_REQUEST -> {
        var m = envelope.getForwardRequest();
        yield new ForwardRequest(
            m.getRequestId(),
            number("term", m.getTerm()),
            type(m.getType()),
            m.getCommand().toByteArray(),
            Integer.toUnsignedLong(m.getCallTimeoutMs()),
            m.getOverflows());
      }
      case FORWARD_REPLY -> decodeForwardReply(envelope.getForwardReply());
      case READ_INDEX_REQUEST -> {
        var m = envelope.getReadIndexRequest();
        yield new ReadIndexRequest(m.getRequestId(), m.getLease());
      }
      case READ_INDEX_REPLY -> {
        var m = envelope.getReadIndexReply();
        yield new ReadIndexReply(
            m.getRequestId(),
            m.getGranted(),
            number("index", m.getIndex()),
            m.hasLeaderId() ? id("leader_id", m.getLeaderId()) : null);
      }
      case STATUS_REQUEST -> {
        var m = envelope.getStatusRequest();
        yield new StatusRequest(m.getRequestId(), m.getMembersOnly(), m.getChecksumsOnly());
      }
      case STATUS_REPLY -> {
        var m = envelope.getStatusReply();
        yield new StatusReply(m.getRequestId(), m.getJson().toByteArray());
      }
      case SNAPSHOT_REQUEST -> decodeSnapshotRequest(envelope.getSnapshotRequest());
      case SNAPSHOT_REPLY -> decodeSnapshotReply(envelope.getSnapshotReply());
      case INTRODUCTION_REQUEST -> {
        var m = envelope.getIntroductionRequest();
        yield new IntroductionRequest(
            m.getRequestId(),
            m.getFounded(),
            number("last_index", m.getLastIndex()),
            m.getContradicts(),
            ConsensusCodec.members(m.getClaim()),
            m.getStraysList(),
            ConsensusCodec.history(m.hasHistory(), m.getHistory()),
            number("min_term", m.getMinTerm()),
            m.getAwaitsEntries());
      }
      case INTRODUCTION_REPLY -> decodeIntroductionReply(envelope.getIntroductionReply());
      default -> throw new IllegalArgumentException(envelope.getMessageCase() + " is not an RPC");
    };
  }

  private static IntroductionReply decodeIntroductionReply(
      io.vertxraft.grpc.proto.IntroductionReply m) {
    return new IntroductionReply(
        m.getRequestId(),
        m.getFounded(),
        number("term", m.getTerm()),
        number("held_index", m.getHeldIndex()),
        number("held_term", m.getHeldTerm()),
        m.getLeads(),
        new MembershipEntry.Ancestry(m.getBeganAnewFrom(), m.getFormerGroupIdentitiesList()),
        number("commit_index", m.getCommitIndex()),
        number("commit_term", m.getCommitTerm()),
        terms(m),
        ConsensusCodec.history(m.hasHistory(), m.getHistory()),
        ConsensusCodec.members(m.getMembers()),
        m.getCounts());
  }

  private static List<TermStart> terms(io.vertxraft.grpc.proto.IntroductionReply m) {
    if (m.getTermsCount() != m.getTermFirstIndexesCount()) {
      throw new ProtocolException(
          format("%d terms and %d first indexes", m.getTermsCount(), m.getTermFirstIndexesCount()));
    }
    List<TermStart> terms = new ArrayList<>();
    for (int i = 0; i < m.getTermsCount(); i++) {
      terms.add(
          new TermStart(
              number("terms", m.getTerms(i)),
              number("term_first_indexes", m.getTermFirstIndexes(i))));
    }
    return terms;
  }

  private static ForwardReply decodeForwardReply(io.vertxraft.grpc.proto.ForwardReply m) {
    ForwardReply.Outcome outcome =
        switch (m.getOutcome()) {
          case APPLIED -> ForwardReply.Outcome.APPLIED;
          case REJECTED -> ForwardReply.Outcome.REJECTED;
          case UNKNOWN -> ForwardReply.Outcome.UNKNOWN;
          case FATAL -> ForwardReply.Outcome.FATAL;
          case OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
              throw new ProtocolException("forward reply outcome " + m.getOutcomeValue());
        };
    return new ForwardReply(
        m.getRequestId(),
        outcome,
        m.getReason(),
        m.getDetail(),
        m.hasLeaderId() ? id("leader_id", m.getLeaderId()) : null,
        number("term", m.getTerm()),
        number("index", m.getIndex()),
        m.getReply().toByteArray());
  }

  /** Decodes an entry type that may be forwarded; 0 is a plain command. */
  private static EntryType type(int code) {
    if (code == 0) {
      return EntryType.COMMAND;
    }
    for (EntryType type : List.of(EntryType.ENVELOPE, EntryType.CONFIGURATION)) {
      if (code == type.code()) {
        return type;
      }
    }
    throw new ProtocolException("an entry of type " + code + " cannot be forwarded");
  }

  private static SnapshotRequest decodeSnapshotRequest(io.vertxraft.grpc.proto.SnapshotRequest m) {
    return new SnapshotRequest(
        m.getRequestId(),
        number("last_index", m.getLastIndex()),
        Checked.snapshotFile(m.getFile()),
        number("offset", m.getOffset()),
        Checked.within("bytes_max", m.getBytesMax(), 1, PIECE_BYTES_MAX),
        m.getDeflate());
  }

  private static SnapshotReply decodeSnapshotReply(io.vertxraft.grpc.proto.SnapshotReply m) {
    SnapshotReply.Outcome outcome =
        switch (m.getOutcome()) {
          case OK -> SnapshotReply.Outcome.OK;
          case NOT_FOUND -> SnapshotReply.Outcome.NOT_FOUND;
          case FAILED -> SnapshotReply.Outcome.FAILED;
          case OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
              throw new ProtocolException("snapshot reply outcome " + m.getOutcomeValue());
        };
    // The stated length bounds the decompression.
    int length = Checked.within("length", m.getLength(), 0, PIECE_BYTES_MAX);
    Checked.within("data", m.getData().size(), 0, PIECE_BYTES_MAX);
    return new SnapshotReply(
        m.getRequestId(), outcome, m.getData().toByteArray(), m.getDeflated(), length);
  }
}
