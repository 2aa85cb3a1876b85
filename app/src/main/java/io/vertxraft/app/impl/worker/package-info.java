/** Internal: runs the application's workers on the leader, and reports their attempts. */
package io.vertxraft.app.impl.worker;
