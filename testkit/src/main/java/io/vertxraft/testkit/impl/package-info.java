/** Internal: the images and hashes of logs that all parts of the simulator share. */
package io.vertxraft.testkit.impl;
