/**
 * The protocol between hosts: {@link io.vertxraft.runtime.host.wire.HostProtocol} lists the calls,
 * and each request and reply is a record with its JSON form.
 *
 * <p>Hosts of different releases exchange these messages. A receiver ignores unknown fields and
 * refuses unknown kinds. A release may therefore add fields that are safe to ignore, and must read
 * them as optional; any other change needs a new kind. {@code HostCallsGoldenTest} records the
 * format.
 */
package io.vertxraft.runtime.host.wire;
