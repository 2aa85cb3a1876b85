/** Streams the backup of any group to the host that an operator has asked. */
package io.vertxraft.runtime.host.backup;
