/**
 * Internal: the code that the peer transports share: groups, long-lived streams, queues, limits,
 * peer authentication and message encoding.
 *
 * <h2>Design decisions</h2>
 *
 * <p><b>Connections run on the group's event loop.</b> Waking a thread costs tens of microseconds,
 * more than processing a small message. With a host, the port and the streams run on the host's
 * event loop, and its groups on other ones. Incoming snapshots use an event loop of their own, and
 * outgoing ones that of the group.
 *
 * <p><b>Clients use a separate service on the peer port</b>, so there is one address to configure
 * and no client can act as a member.
 *
 * <p><b>Optional TLS uses a relay</b> ({@code OptionalTlsPort}), which needs no hook in the Netty
 * pipeline, and costs a copy only during a migration.
 *
 * <p><b>Parsers allocate in proportion to the bytes received.</b> Declared lengths are checked
 * against the data, and protobuf frames are parsed one envelope at a time without unknown fields.
 *
 * <p><b>Administrative calls travel inside the group</b>, in the forwarding message, which is
 * already deduplicated. HTTP credentials therefore never leave the console that the operator named.
 *
 * <p><b>Votes and heartbeats, entries, and snapshots use separate connections</b>, because streams
 * on one connection share its window and would block each other.
 *
 * <p><b>Two protocols share one port.</b> gRPC suits proxies, meshes and other languages, and plain
 * sockets need far less CPU for small messages. They share queues, limits, identity checks and
 * tests.
 */
package io.vertxraft.peer.impl;
