/** The formats of keys, certificates and deny lists, which the ports and {@code raftctl} share. */
package io.vertxraft.impl.tls;
