/** The rules by which members recognize their peers: which addresses, and which process. */
package io.vertxraft.impl.peer;
