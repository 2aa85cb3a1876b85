/**
 * A member's connection to its peers: messages, RPCs, and the addresses that the transport may
 * dial.
 *
 * <p>May call no other package of the runtime.
 */
package io.vertxraft.runtime.peers;
