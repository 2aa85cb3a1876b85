/** What the library's own programs and console share with a host. */
package io.vertxraft.impl.host;
