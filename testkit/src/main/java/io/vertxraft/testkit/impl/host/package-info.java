/** Runs hosts with many groups in virtual time. Not API. */
package io.vertxraft.testkit.impl.host;
