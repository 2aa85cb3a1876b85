/**
 * The peer transport over plain TCP connections: the same streams and guarantees as over gRPC, at a
 * fraction of its cost, for members only.
 *
 * <p>{@link io.vertxraft.socket.SocketTransport} is the way in. What is written: each end of a
 * connection begins with a greeting, and then sends frames. All numbers are big-endian.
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
 * <p>On a port of {@link io.vertxraft.grpc.GrpcTransport} the opener asks for the socket first,
 * with an HTTP/1.1 request for {@code /vertx-raft} that wants to upgrade to {@code vertx-raft}; the
 * answer is 101, and the greetings follow.
 *
 * <p>The opener's greeting has the keys {@code raft-version}, {@code raft-cluster}, {@code
 * raft-from}, {@code raft-to} and {@code raft-stream} (CONTROL, BULK or SNAPSHOT). The listener
 * answers with {@code raft-version}, {@code raft-cluster} and {@code raft-node}, or with {@code
 * raft-status} and {@code raft-message} if it refuses, and then closes. The opener sends nothing
 * else before it has verified the answer. Both ends may add {@code raft-speaker}, a random number
 * of their process, and {@code raft-identities}, the identities of their groups as {@code
 * group:hex,group:hex}. Keys that are not known are ignored.
 *
 * <pre>
 * type  content
 *  0    an Envelope of vertxraft.proto: all messages that have no type of their own
 *  1    AppendEntries       group, u64 term, u64 prev index, u64 prev term, u64 commit, u32 count,
 *                           count times u32 length and the entry as it stands in the log
 *  2    AppendEntriesReply  group, u64 term, u8 accepted, u64 match, u64 conflict term,
 *                           u64 conflict index
 *  3    Heartbeat           group, u64 term, u64 commit, u64 commit term, s64 sent at nanos,
 *                           u64 heal index
 *  4    HeartbeatReply      group, u64 term, s64 sent at nanos, s64 clock nanos, u64 damaged term,
 *                           u32 features
 *  5    ping                nothing; sent by the opener
 *  6    pong                nothing; the listener's answer
 *
 * group                     u8 length, and the group's id in ASCII
 * </pre>
 *
 * <p>Behind the content of types 1 to 4 stands what an Envelope says as well: u64 identity of the
 * group, u64 incarnation of the sender's directory; nothing if both are 0. Earlier versions leave
 * out this, and the features.
 *
 * <p>Behind that a heartbeat has an u8 of 1 if nobody relies on the leader's lease, and its reply a
 * u64 with the bytes of the sender's window and a u64 with the nanoseconds of its lease promise.
 * Earlier versions leave out the promise, and the window if it is 0.
 *
 * <p>Frames of other types are dropped, and bytes behind the content are ignored, so that later
 * versions may add to both.
 */
package io.vertxraft.socket;
