/** The parts of a purge of deleted data that groups and hosts share. Internal. */
package io.vertxraft.impl.purge;
