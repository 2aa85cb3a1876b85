/** The formats and checks that hosts, consoles and offline tools share for backups and restores. */
package io.vertxraft.impl.backup;
