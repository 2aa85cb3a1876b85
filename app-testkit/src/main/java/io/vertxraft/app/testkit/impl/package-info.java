/** Snapshots and calls as the test tools hold them. Internal. */
package io.vertxraft.app.testkit.impl;
