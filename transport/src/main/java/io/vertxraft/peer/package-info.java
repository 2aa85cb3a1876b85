/**
 * The common supertypes of the peer transports and of their options. {@link
 * io.vertxraft.peer.MessageCodec} defines the wire form of each message, for a custom transport.
 */
package io.vertxraft.peer;
