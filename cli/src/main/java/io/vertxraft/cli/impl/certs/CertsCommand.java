package io.vertxraft.cli.impl.certs;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.certs.CertificateAuthority.Identity;
import io.vertxraft.cli.impl.certs.CertificateAuthority.Role;
import io.vertxraft.impl.files.FileModes;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.tls.CertsDirectory;
import io.vertxraft.impl.tls.Pem;
import io.vertxraft.spi.GroupIdentity;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates a CA and TLS certificates for members and clients. */
@Command(
    name = "certs",
    description = {
      "Creates a CA and TLS certificates for members and clients.",
      "Writes PEM files and prints the options that use them. Existing files are kept.",
      "Run it again to add members, and with --renew before the certificates expire.",
      "After removing a member, run it with --deny."
    },
    mixinStandardHelpOptions = true)
public final class CertsCommand implements Callable<Integer> {
  private static final String AUTHORITY = CertsDirectory.AUTHORITY;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "DIR",
      defaultValue = "certs",
      description = "Output directory; created if absent (default: ${DEFAULT-VALUE}).")
  private Path folder;

  @Option(
      names = "--members",
      paramLabel = "ID[=HOST:PORT],...",
      description = "The members, in the format of raft-kv --members, or only their ids.")
  private String members;

  @Option(
      names = "--clients",
      paramLabel = "NAME,...",
      defaultValue = CertsDirectory.CLIENT,
      description = "Names of the client certificates (default: ${DEFAULT-VALUE}).")
  private String clients;

  @Option(
      names = "--cluster-id",
      paramLabel = "ID",
      description =
          "Restrict the member certificates to this cluster. A restore then needs new ones.")
  private String clusterId;

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "" + CertificateAuthority.DAYS,
      description = "Validity of the certificates in days (default: ${DEFAULT-VALUE}).")
  private int days;

  @Option(
      names = "--renew",
      description = "Replace existing keys and certificates, except those of the CA.")
  private boolean renew;

  @Option(
      names = "--deny",
      paramLabel = "NAME|FILE,...",
      description =
          "Instead of issuing, add to DIR/denied.txt: all certificates with a name, or only the key"
              + " of a .crt or .pem file.")
  private String deny;

  @Spec private CommandSpec spec;

  /** The role of a certificate, and its alternative names. */
  private record Holder(Role role, List<String> names) {}

  CertsCommand() {}

  @Override
  public Integer call() throws IOException {
    if ((members == null) == (deny == null)) {
      throw wrong("specify either --members, to issue certificates, or --deny");
    }
    return deny == null ? issue() : deny();
  }

  private int deny() throws IOException {
    if (!Files.isDirectory(folder)) {
      throw wrong(format("'%s' is not a directory: specify the one with the certificates", folder));
    }
    if (OptionText.list(deny).isEmpty()) {
      throw wrong("--deny is empty: name a member, a client or a certificate file");
    }
    DenyFile list = new DenyFile(folder);
    for (String one : OptionText.list(deny)) {
      boolean isFile = one.endsWith(".crt") || one.endsWith(".pem");
      Path file = isFile ? Path.of(one) : certificate(requireId("--deny", one));
      if (!Files.exists(file)) {
        throw wrong(
            format(
                "'%s' does not exist: check the name, or add the line 'name NAME' to '%s' yourself",
                file, list.path()));
      }
      X509Certificate certificate = Pem.read(file).certificates().get(0);
      if (certificate.getBasicConstraints() >= 0) {
        throw wrong(format("'%s' is a CA: remove it from the trusted files instead", file));
      }
      list.addKey(certificate);
      if (!isFile) {
        list.addName(one);
      }
    }
    list.save();
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        Locale.ROOT,
        "%s denies %s. Copy it to the --tls-deny path of every member and client.%n",
        list.path(),
        deny);
    out.flush();
    return ExitCodes.OK;
  }

  private int issue() throws IOException {
    Map<String, Holder> wanted = wanted();
    if (days < 1 || days > CertificateAuthority.DAYS) {
      throw wrong(format("--days is %d: use 1 to %d", days, CertificateAuthority.DAYS));
    }
    if (Files.isRegularFile(folder)) {
      throw wrong(format("'%s' is a file: specify a directory", folder));
    }
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder.toAbsolutePath().getParent());
      Files.createDirectory(folder, FileModes.of(folder, "rwx------"));
    }
    DenyFile denied = new DenyFile(folder);
    for (String name : wanted.keySet()) {
      if (denied.denies(name)) {
        throw wrong(
            format(
                "'%s' is denied in '%s': choose another name, or remove its 'name' line and use"
                    + " --renew",
                name, denied.path()));
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    try (CertificateAuthority authority = authority(out)) {
      X509Certificate own = authority.own().certificate();
      for (Map.Entry<String, Holder> one : wanted.entrySet()) {
        make(authority, one.getKey(), fittingDays(own), one.getValue(), out);
      }
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot issue a certificate: " + e.getMessage(), e);
    }
    explain(wanted.keySet().iterator().next(), out);
    out.flush();
    return ExitCodes.OK;
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** Returns the certificates to issue by name, members first. */
  private Map<String, Holder> wanted() {
    Map<String, Holder> wanted = new LinkedHashMap<>();
    for (String member : OptionText.list(members)) {
      int equals = member.indexOf('=');
      String id = equals < 0 ? member : member.substring(0, equals);
      List<String> names = new ArrayList<>();
      if (clusterId != null) {
        String cluster = requireId("--cluster-id", clusterId.strip());
        names.add(format("uri:raft://%s/%s", cluster, requireId("--members", id)));
      }
      names.addAll(equals < 0 ? List.of() : host(member.substring(equals + 1)));
      add(wanted, "--members", id, new Holder(Role.MEMBER, names));
    }
    if (wanted.isEmpty()) {
      throw wrong("--members is empty: name the members, such as n1,n2,n3");
    }
    for (String client : OptionText.list(clients)) {
      add(wanted, "--clients", client, new Holder(Role.CLIENT, List.of()));
    }
    return wanted;
  }

  private void add(Map<String, Holder> wanted, String option, String name, Holder holder) {
    if (requireId(option, name).equalsIgnoreCase(AUTHORITY)) {
      throw wrong(
          format(
              "%s contains '%s', which is reserved for the CA files: choose another name",
              option, name));
    }
    if (wanted.put(name, holder) != null) {
      throw wrong(format("'%s' is named twice in --members and --clients", name));
    }
  }

  private String requireId(String option, String id) {
    try {
      return GroupIdentity.requireId(option, id);
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  /**
   * Returns the host's alternative name. Members ignore it, but other TLS clients may verify it.
   */
  private static List<String> host(String address) {
    int colon = address.lastIndexOf(':');
    String host = (colon < 0 ? address : address.substring(0, colon)).replaceAll("[\\[\\]]", "");
    if (host.contains(":") || host.matches("[0-9.]+")) {
      return List.of("ip:" + host);
    }
    return host.matches("[A-Za-z][A-Za-z0-9.-]*") ? List.of("dns:" + host) : List.of();
  }

  private Path certificate(String name) {
    return Path.of(new CertsDirectory(folder.toString()).certificate(name));
  }

  private Path key(String name) {
    return Path.of(new CertsDirectory(folder.toString()).key(name));
  }

  /**
   * Returns whether the certificate and key exist. Fails if only one does, to avoid replacing it.
   */
  private boolean isThere(String name) {
    boolean hasCertificate = Files.exists(certificate(name));
    String[] files = folder.toFile().list();
    if (hasCertificate && files != null && !List.of(files).contains(name + ".crt")) {
      throw wrong(
          format(
              "'%s' differs only in case from a name in '%s', and this file system"
                  + " ignores case: choose another name or directory",
              name, folder));
    }
    if (hasCertificate != Files.exists(key(name))) {
      throw wrong(
          format(
              "'%s' exists without '%s': restore the missing file, or move the other one away",
              hasCertificate ? certificate(name) : key(name),
              hasCertificate ? key(name) : certificate(name)));
    }
    return hasCertificate;
  }

  private CertificateAuthority authority(PrintWriter out)
      throws IOException, GeneralSecurityException {
    if (isThere(AUTHORITY)) {
      Pem own = Pem.read(certificate(AUTHORITY));
      X509Certificate certificate = own.certificates().get(0);
      if (!certificate.getNotAfter().toInstant().isAfter(Instant.now())) {
        throw wrong(
            format(
                "the CA '%s' has expired: create a new one in another directory",
                certificate(AUTHORITY)));
      }
      say(out, AUTHORITY, "existing CA", certificate);
      return CertificateAuthority.open(
          folder, new Identity(Pem.read(key(AUTHORITY)).key(own), certificate));
    }
    CertificateAuthority authority = CertificateAuthority.create(folder);
    write(AUTHORITY, authority.own());
    say(out, AUTHORITY, "new CA", authority.own().certificate());
    return authority;
  }

  /** Limits the validity to the CA's remaining lifetime. */
  private int fittingDays(X509Certificate authority) {
    long left = ChronoUnit.DAYS.between(Instant.now(), authority.getNotAfter().toInstant());
    return (int) Math.max(1, Math.min(days, left));
  }

  private void make(
      CertificateAuthority authority, String name, int validDays, Holder holder, PrintWriter out)
      throws IOException, GeneralSecurityException {
    boolean isThere = isThere(name);
    if (isThere && !renew) {
      say(
          out,
          name,
          "kept; --renew replaces it",
          Pem.read(certificate(name)).certificates().get(0));
      return;
    }
    Identity made = authority.issue(name, holder.role(), validDays, holder.names());
    write(name, made);
    say(out, name, isThere ? "renewed" : "created", made.certificate());
  }

  private void write(String name, Identity identity) throws IOException, GeneralSecurityException {
    PemFile.writeKey(key(name), identity.key());
    PemFile.writeCertificate(certificate(name), identity.certificate());
  }

  private void say(PrintWriter out, String name, String what, X509Certificate certificate) {
    out.printf(
        Locale.ROOT,
        "%-24s valid until %s, %s%n",
        certificate(name),
        LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC),
        what);
  }

  private void explain(String first, PrintWriter out) {
    out.printf(
        Locale.ROOT,
        """

        Each member needs %s and its own two files, such as %s and %s.
        Start it with --certs %s, or set the option certs (RAFT_CERTS, VERTX_RAFT_CERTS) to that directory.
        Keep %s off the members: it can issue member certificates.
        """,
        certificate(AUTHORITY),
        certificate(first),
        key(first),
        folder,
        key(AUTHORITY));
  }
}
