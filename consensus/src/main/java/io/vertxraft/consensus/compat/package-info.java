/** The capabilities of peers, and what members of earlier releases need in messages. */
package io.vertxraft.consensus.compat;
