package io.vertxraft.app.impl.rows;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * A mapped stream that applies {@code skip} and {@code limit} before the mapping, which a stream of
 * the JDK would run for every skipped element. A proxy also forwards the methods of later JDKs.
 */
final class DecodingStream<R, T> implements InvocationHandler {
  private final Stream<R> rows;
  private final Function<R, T> decode;

  private final long size;

  /** Receives the number of rows before the first is decoded, if a limit has chosen them. */
  private final LongConsumer page;

  private final boolean hasLimit;

  /** Null until an operation needs the decoded elements. */
  private Stream<T> decoded;

  private DecodingStream(
      Stream<R> rows, Function<R, T> decode, long size, LongConsumer page, boolean hasLimit) {
    this.rows = rows;
    this.decode = decode;
    this.size = size;
    this.page = page;
    this.hasLimit = hasLimit;
  }

  static <R, T> Stream<T> of(Stream<R> rows, Function<R, T> decode, long size, LongConsumer page) {
    return new DecodingStream<>(rows, decode, size, page, false).proxy();
  }

  @SuppressWarnings("unchecked") // its elements are the results of decode
  private Stream<T> proxy() {
    return (Stream<T>)
        Proxy.newProxyInstance(
            DecodingStream.class.getClassLoader(), new Class<?>[] {Stream.class}, this);
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    String name = method.getName();
    if (name.equals("equals")) {
      return proxy == arguments[0];
    } else if (decoded == null && name.equals("skip")) {
      long count = (Long) arguments[0];
      long rest = Math.max(0, size - count);
      return new DecodingStream<>(rows.skip(count), decode, rest, page, hasLimit).proxy();
    } else if (decoded == null && name.equals("limit")) {
      long count = (Long) arguments[0];
      long rest = Math.min(size, count);
      return new DecodingStream<>(rows.limit(count), decode, rest, page, true).proxy();
    } else if (decoded == null) {
      if (hasLimit && !name.equals("count")) {
        page.accept(size);
      }
      decoded = rows.map(decode);
    }
    try {
      return method.invoke(decoded, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
