/** Opens and closes a member. Needs neither the console, nor metrics, nor picocli. */
package io.vertxraft.server.impl.member;
