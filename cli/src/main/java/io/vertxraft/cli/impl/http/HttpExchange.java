package io.vertxraft.cli.impl.http;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * One HTTP/1.1 request on its own connection. Redirects are never followed.
 *
 * <p>{@code java.net.http} starts slowly, and does not report whether a failed request was sent,
 * which decides whether it may be repeated. {@code HttpURLConnection} tries only the first address
 * of a name, takes a truncated body for a complete one, keeps the read timeout with which it has
 * connected, and cannot be closed while another thread reads.
 */
public final class HttpExchange implements Closeable {
  private static final int CONNECT_MS_MAX = 10_000;

  /** A name can stand for several members, and only the one that has begun an action knows it. */
  private static final Map<String, InetAddress> CONNECTED = new ConcurrentHashMap<>();

  private static final int LINE_CHARS_MAX = 16 * 1024;
  private static final int HEADERS_MAX = 200;

  private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final long timeoutMs;
  private final long beganNanos = System.nanoTime();
  private Socket socket;
  private InputStream in;
  private boolean sent;
  private int status;

  /** The limit of each read in milliseconds, 0 for none; negative while the timeout applies. */
  private int silenceMs = -1;

  /** Starts the timeout, which covers everything up to the end of the response body. */
  HttpExchange(long timeoutMs) {
    this.timeoutMs = timeoutMs;
  }

  /**
   * Sends a request and reads the response headers.
   *
   * @param tls null for plain HTTP
   * @param body the body of a POST, or null for a GET
   */
  void send(URI uri, ClientTls tls, Map<String, String> requestHeaders, RequestBody body)
      throws IOException {
    String host = uri.getHost().replace("[", "").replace("]", "");
    int port = uri.getPort() >= 0 ? uri.getPort() : tls == null ? 80 : 443;
    connect(uri, host, port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(leftMs());
    Socket channel = tls == null ? socket : tls.handshake(socket, host, port);
    in = new BufferedInputStream(channel.getInputStream(), 64 * 1024);
    OutputStream out = channel.getOutputStream();
    sent = true;
    out.write(head(uri, requestHeaders, body));
    if (body != null) {
      body.content().writeTo(out);
    }
    out.flush();
    do {
      readHead();
    } while (status < 200);
  }

  private void connect(URI uri, String host, int port) throws IOException {
    if (System.getProperty(uri.getScheme().toLowerCase(Locale.ROOT) + ".proxyHost") != null) {
      Proxy proxy = ProxySelector.getDefault().select(uri).get(0);
      if (proxy.type() != Proxy.Type.DIRECT) {
        connect(proxy, InetSocketAddress.createUnresolved(host, port));
        return;
      }
    }
    InetAddress[] addresses = InetAddress.getAllByName(host);
    InetAddress previous = CONNECTED.get(host + ":" + port);
    Arrays.sort(addresses, Comparator.comparing(address -> !address.equals(previous)));
    for (int i = 0; ; i++) {
      try {
        connect(Proxy.NO_PROXY, new InetSocketAddress(addresses[i], port));
        CONNECTED.put(host + ":" + port, addresses[i]);
        return;
      } catch (IOException e) {
        close();
        if (i == addresses.length - 1) {
          throw e;
        }
      }
    }
  }

  private void connect(Proxy proxy, InetSocketAddress address) throws IOException {
    socket = new Socket(proxy);
    socket.connect(address, Math.min(leftMs(), CONNECT_MS_MAX));
  }

  private static byte[] head(URI uri, Map<String, String> requestHeaders, RequestBody body) {
    URI ascii = URI.create(uri.toASCIIString());
    StringBuilder head = new StringBuilder(body == null ? "GET " : "POST ");
    head.append(ascii.getRawPath());
    if (ascii.getRawQuery() != null) {
      head.append('?').append(ascii.getRawQuery());
    }
    head.append(" HTTP/1.1\r\nHost: ").append(ascii.getRawAuthority());
    head.append("\r\nConnection: close\r\n");
    for (Map.Entry<String, String> header : requestHeaders.entrySet()) {
      head.append(header.getKey()).append(": ").append(header.getValue()).append("\r\n");
    }
    if (body != null) {
      head.append("Content-Length: ").append(body.length()).append("\r\n");
    }
    return head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  private void readHead() throws IOException {
    String[] first = line().split(" ", 3);
    if (first.length < 2 || !first[0].startsWith("HTTP/1.") || first[1].length() != 3) {
      throw new IOException("the response is not HTTP");
    }
    status = (int) number(first[1], 10);
    headers.clear();
    int count = 0;
    for (String line = line(); !line.isEmpty(); line = line()) {
      int colon = line.indexOf(':');
      if (colon < 1 || ++count > HEADERS_MAX) {
        throw new IOException("the response has invalid headers");
      }
      headers.put(line.substring(0, colon), line.substring(colon + 1).strip());
    }
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    while (line.length() <= LINE_CHARS_MAX) {
      limitRead();
      int next = in.read();
      if (next < 0) {
        throw closedEarly();
      } else if (next == '\n') {
        return line.toString();
      } else if (next != '\r') {
        line.append((char) next);
      }
    }
    throw new IOException("the response is not HTTP");
  }

  private static long number(String text, int radix) throws IOException {
    try {
      long number = Long.parseLong(text.strip(), radix);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw new IOException("the response has an invalid status or length");
  }

  private static EOFException closedEarly() {
    return new EOFException("the connection was closed before the response was complete");
  }

  private void limitRead() throws IOException {
    socket.setSoTimeout(silenceMs < 0 ? leftMs() : silenceMs);
  }

  private int leftMs() throws SocketTimeoutException {
    long left = timeoutMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
    if (left <= 0) {
      throw new SocketTimeoutException();
    }
    return (int) left;
  }

  /** Returns whether the server may have received the request. */
  boolean wasSent() {
    return sent;
  }

  int status() {
    return status;
  }

  /** Returns a response header, or the empty string. */
  public String header(String name) {
    return headers.getOrDefault(name, "");
  }

  /** Replaces the timeout with a limit for each read; 0 means none. */
  HttpExchange unbounded(int newSilenceMs) {
    silenceMs = newSilenceMs;
    return this;
  }

  /** Returns the response body; call it once. Closing it, on any thread, ends the exchange. */
  public InputStream body() throws IOException {
    if (header("Transfer-Encoding").equalsIgnoreCase("chunked")) {
      return new Body(true, 0);
    }
    String length = header("Content-Length");
    return new Body(false, length.isEmpty() ? -1 : number(length, 10));
  }

  @Override
  public void close() {
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      // Nothing more is read or written.
    }
  }

  /** Removes the framing, and fails if the connection ends within it. */
  private final class Body extends InputStream {
    private boolean hasMoreChunks;
    private boolean isFirstChunk = true;

    /** The rest of the body or chunk; negative if the body ends with the connection. */
    private long left;

    Body(boolean chunked, long length) {
      this.hasMoreChunks = chunked;
      this.left = length;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      Objects.checkFromIndexSize(offset, length, into.length);
      try {
        return length == 0 ? 0 : readSome(into, offset, length);
      } catch (SocketTimeoutException e) {
        long seconds = (silenceMs < 0 ? timeoutMs : silenceMs) / 1_000;
        throw new SocketTimeoutException(
            "timed out after " + seconds + " s; --timeout sets another limit");
      }
    }

    private int readSome(byte[] into, int offset, int length) throws IOException {
      if (left == 0 && hasMoreChunks) {
        nextChunk();
      }
      if (left == 0) {
        return -1;
      }
      limitRead();
      int count = in.read(into, offset, left < 0 ? length : (int) Math.min(length, left));
      if (left > 0) {
        if (count < 0) {
          throw closedEarly();
        }
        left -= count;
      }
      return count;
    }

    private void nextChunk() throws IOException {
      if (!isFirstChunk && !line().isEmpty()) {
        throw new IOException("a chunk of the response is longer than declared");
      }
      isFirstChunk = false;
      left = number(line().split(";", 2)[0], 16);
      hasMoreChunks = left > 0;
    }

    @Override
    public void close() {
      HttpExchange.this.close();
    }
  }
}
