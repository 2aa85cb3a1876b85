/** The RxJava 3 form of the application API. Needs {@code vertx-rx-java3}. */
package io.vertxraft.app.rx;
