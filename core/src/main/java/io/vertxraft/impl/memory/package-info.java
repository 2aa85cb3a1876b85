/** Storage and transport that need neither disk nor sockets, for tests and development modes. */
package io.vertxraft.impl.memory;
