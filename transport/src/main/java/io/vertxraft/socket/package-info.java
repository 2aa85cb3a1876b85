/**
 * The peer transport over plain TCP, for members only. It has the same streams and guarantees as
 * gRPC at a fraction of the cost.
 *
 * <p>Applications use {@link io.vertxraft.socket.SocketTransport}. On the wire, each end of a
 * connection sends a greeting and then frames. All numbers are big-endian.
 *
 * <pre>
 * greeting   8 bytes "RAFT", CR, LF, CR, LF
 *            u16     length of the text, at most 4,096
 *            text    UTF-8, lines of key=value, each ended by LF
 *
 * frame      u32     length of what follows
 *            u8      type
 *            content by type
 * </pre>
 *
 * <p>On a port of {@link io.vertxraft.grpc.GrpcTransport}, the opener first sends an HTTP/1.1
 * request for {@code /vertx-raft} with an upgrade to {@code vertx-raft}. The greetings follow the
 * 101 response.
 *
 * <p>The opener's greeting has the keys {@code raft-version}, {@code raft-cluster}, {@code
 * raft-from}, {@code raft-to} and {@code raft-stream} (CONTROL, BULK or SNAPSHOT). The listener
 * answers with {@code raft-version}, {@code raft-cluster} and {@code raft-node}. To refuse, it
 * answers with {@code raft-status} and {@code raft-message} and closes the connection. The opener
 * sends nothing else before it has verified the answer. Both ends may add {@code raft-speaker}, a
 * random number of their process, and {@code raft-identities}, the identities of their groups as
 * {@code group:hex,group:hex}. {@code raft-host} is 1 if the sender runs a host, and 0 otherwise; a
 * greeting without it is refused. A host adds {@code raft-cluster-identity} in hexadecimal once it
 * has one. The opener adds its {@code raft-address}, and a listener that ignores it answers with
 * {@code raft-expected-at}. Unknown keys are ignored.
 *
 * <pre>
 * type  content
 *  0    an Envelope of vertxraft.proto: all messages that have no type of their own
 *  1    AppendEntries       group, u64 term, u64 prev index, u64 prev term, u64 commit, u32 count,
 *                           count times u32 length and the entry in its log encoding
 *  2    AppendEntriesReply  group, u64 term, u8 accepted, u64 match, u64 conflict term,
 *                           u64 conflict index
 *  3    Heartbeat           group, u64 term, u64 commit, u64 commit term, s64 sent at nanos,
 *                           u64 heal index
 *  4    HeartbeatReply      group, u64 term, s64 sent at nanos, s64 clock nanos, u64 damaged term,
 *                           u32 features
 *  5    ping                nothing; sent by the opener
 *  6    pong                nothing; the listener's answer
 *  7    host message        the payload
 *
 * group                     u8 length, and the group's id in ASCII
 * </pre>
 *
 * <p>The content of types 1 to 4 is followed by the origin, as in an Envelope: the u64 group
 * identity and the u64 incarnation of the sender's directory. It is omitted if both are 0 and
 * nothing follows.
 *
 * <p>After the origin, AppendEntries has a u64 with the id of the previous term. A heartbeat has a
 * u8 of 1 if the leader's lease is not in use, a u64 with the index at which the follower is to
 * quiesce, and a u64 with the id of the commit term. A heartbeat reply has a u64 with the sender's
 * window in bytes, a u64 with its lease promise in nanoseconds, and a u32 with its protocol level.
 * A field that is omitted counts as 0.
 *
 * <p>Frames of other types are dropped and trailing bytes are ignored, so that later versions can
 * add both.
 */
package io.vertxraft.socket;
