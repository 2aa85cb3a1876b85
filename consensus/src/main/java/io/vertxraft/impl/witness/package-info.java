/** The rule for witnesses that the options and the consensus core share. */
package io.vertxraft.impl.witness;
