package io.vertxraft.app.impl.state;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A mapped stream that applies {@code skip} and {@code limit} before the mapping, which a stream of
 * the JDK would run for every skipped element. A proxy also forwards the methods of later JDKs.
 */
final class DecodingStream<R, T> implements InvocationHandler {
  private final Stream<R> rows;
  private final Function<R, T> decode;

  /** Null until an operation needs the decoded elements. */
  private Stream<T> decoded;

  private DecodingStream(Stream<R> rows, Function<R, T> decode) {
    this.rows = rows;
    this.decode = decode;
  }

  @SuppressWarnings("unchecked") // its elements are the results of decode
  static <R, T> Stream<T> of(Stream<R> rows, Function<R, T> decode) {
    return (Stream<T>)
        Proxy.newProxyInstance(
            DecodingStream.class.getClassLoader(),
            new Class<?>[] {Stream.class},
            new DecodingStream<>(rows, decode));
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    String name = method.getName();
    if (name.equals("equals")) {
      return proxy == arguments[0];
    } else if (decoded == null && (name.equals("skip") || name.equals("limit"))) {
      long count = (Long) arguments[0];
      return of(name.equals("skip") ? rows.skip(count) : rows.limit(count), decode);
    } else if (decoded == null) {
      decoded = rows.map(decode);
    }
    try {
      return method.invoke(decoded, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
