/**
 * The peer transport over gRPC. Each node opens two long-lived streams to each peer, and one for
 * snapshots on demand. All groups share them.
 *
 * <p>Members use {@link io.vertxraft.grpc.GrpcTransport}, and remote clients {@link
 * io.vertxraft.grpc.GrpcClientChannel}.
 *
 * <h2>Unreadable messages</h2>
 *
 * <p>An unreadable message ends its stream with the status that the gRPC specification requires. On
 * a client's stream, earlier calls are answered first and later ones are not executed. Responses
 * carry {@code grpc-accept-encoding: identity}.
 *
 * <ul>
 *   <li>{@code UNIMPLEMENTED}: the message is compressed, with any encoding.
 *   <li>{@code INTERNAL}: the compressed flag is set, but {@code grpc-encoding} is absent or {@code
 *       identity}; or a client's call cannot be parsed.
 *   <li>{@code RESOURCE_EXHAUSTED}: a client's call is larger than {@code messageBytesMax}, or a
 *       peer's frame larger than 513 MiB or a third of the heap.
 * </ul>
 *
 * <p>The counter {@code droppedTooLarge} counts the last kind, and {@code droppedMalformed} the
 * others. A peer's frame that cannot be parsed is counted and skipped, because the stream carries
 * the traffic of all groups and Raft tolerates lost messages.
 */
package io.vertxraft.grpc;
