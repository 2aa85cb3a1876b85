/** The certificate deny list format, which the transports read and {@code raftctl} writes. */
package io.vertxraft.impl.tls;
