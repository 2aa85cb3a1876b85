/** The rules about host names, addresses and peers that need no I/O. */
package io.vertxraft.impl.net;
