/** The formats that hosts, consoles and offline tools share to back up and restore a cluster. */
package io.vertxraft.impl.backup;
