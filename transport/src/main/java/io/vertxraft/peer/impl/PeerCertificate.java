package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Binds a node id and the member role to the certificate that a node presents. A trusted
 * certificate of another node, or of a client, does not authenticate a member.
 */
public final class PeerCertificate {
  private static final int SAN_DNS = 2;
  private static final int SAN_URI = 6;
  private static final String NODE_SCHEME = "raft://";
  private static final String MEMBER_URI = "urn:vertx-raft:member";
  private static final String CLIENT_URI = "urn:vertx-raft:client";
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

  /**
   * The issuer of the certificates of {@code raftctl certs}, and the name of its default client.
   */
  private static final String RAFTCTL_ISSUER = "CN=vertx-raft authority";

  private static final String RAFTCTL_CLIENT = "CN=client";

  /** What a certificate may be used for. */
  enum Role {
    MEMBER,
    CLIENT,
    /** The certificate has only a name. It is a member's if that name is known as a member id. */
    UNSTATED
  }

  private PeerCertificate() {}

  /**
   * Checks that the certificate presented on a connection names the node and is not a client
   * certificate. That is sufficient for a node that is known to be a member.
   *
   * @return null if it is acceptable, else the cause and the remedy
   */
  public static String mismatch(CertificateSource connection, String clusterId, String nodeId) {
    X509Certificate leaf = leaf(connection);
    if (leaf == null) {
      return format("node '%s' presents no certificate", nodeId);
    }
    Names names = names(leaf);
    if (role(leaf) == Role.CLIENT) {
      return format(
          "node '%s' presents the client certificate %s, which is not valid for peer traffic:"
              + " give it a member certificate (raftctl certs --members)",
          nodeId, names.plain);
    }
    return names.match(clusterId, nodeId)
        ? null
        : format(
            "the certificate presented names %s, not node '%s' of cluster '%s'",
            names, nodeId, clusterId);
  }

  /** Returns whether the certificate presented on a connection states the member role. */
  static boolean statesMemberRole(CertificateSource connection) {
    X509Certificate leaf = leaf(connection);
    return leaf != null && role(leaf) == Role.MEMBER;
  }

  /** Explains the refusal of an unknown node whose certificate states no role. */
  static String unknownMember(String nodeId, String listenerId) {
    return format(
        "the certificate of '%1$s' does not state the member role, and '%2$s' does not know it"
            + " as a member: it is refused until a reachable member lists it. If this persists and"
            + " it is not a client, add it to the group or give it a member certificate (raftctl"
            + " certs --renew --members %1$s, or the URI %3$s as a subject alternative name)",
        nodeId, listenerId, MEMBER_URI);
  }

  private static X509Certificate leaf(CertificateSource connection) {
    List<Certificate> chain = chain(connection);
    return !chain.isEmpty() && chain.get(0) instanceof X509Certificate leaf ? leaf : null;
  }

  /** Returns the certificates presented on a connection; none if it is in plain text. */
  static List<Certificate> chain(CertificateSource connection) {
    try {
      List<Certificate> chain = connection.peerCertificates();
      return chain == null ? List.of() : chain;
    } catch (SSLPeerUnverifiedException e) {
      return List.of();
    }
  }

  /** Returns the role that a certificate states, or that follows from how raftctl issued it. */
  static Role role(X509Certificate certificate) {
    try {
      Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
      boolean isMember = false;
      for (List<?> name : alternatives == null ? List.<List<?>>of() : alternatives) {
        String uri = name.get(0).equals(SAN_URI) ? name.get(1).toString() : "";
        if (uri.equalsIgnoreCase(CLIENT_URI)) {
          return Role.CLIENT;
        }
        isMember |= uri.equalsIgnoreCase(MEMBER_URI) || isNodeUri(uri);
      }
      if (isMember) {
        return Role.MEMBER;
      }
      List<String> usages = certificate.getExtendedKeyUsage();
      if (!certificate.getIssuerX500Principal().getName().equals(RAFTCTL_ISSUER)
          || usages == null
          || !usages.contains(SERVER_AUTH)) {
        return Role.UNSTATED;
      }
      // Before it stated roles, raftctl gave a host name or address to members only.
      if (alternatives != null) {
        return Role.MEMBER;
      }
      return certificate.getSubjectX500Principal().getName().equals(RAFTCTL_CLIENT)
          ? Role.CLIENT
          : Role.UNSTATED;
    } catch (CertificateParsingException e) {
      return Role.UNSTATED;
    }
  }

  private static boolean isNodeUri(String uri) {
    return uri.regionMatches(true, 0, NODE_SCHEME, 0, NODE_SCHEME.length());
  }

  /**
   * The names in a certificate.
   *
   * @param plain the common name and the alternative names of type DNS
   * @param nodes the alternative names of type URI that begin with {@code raft://}
   */
  record Names(Set<String> plain, Set<String> nodes) {
    /**
     * Returns whether the certificate names the node. One with a {@code raft://} URI is valid only
     * for that cluster and node, whatever its plain names are.
     */
    boolean match(String clusterId, String nodeId) {
      return nodes.isEmpty()
          ? plain.contains(nodeId)
          : nodes.contains(NODE_SCHEME + clusterId + "/" + nodeId);
    }

    @Override
    public String toString() {
      Set<String> all = new LinkedHashSet<>(plain);
      all.addAll(nodes);
      return all.toString();
    }
  }

  /** Reads the names that may stand for a node. */
  static Names names(X509Certificate certificate) {
    Names names = new Names(new LinkedHashSet<>(), new LinkedHashSet<>());
    try {
      for (Rdn rdn : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
        if (rdn.getType().equalsIgnoreCase("CN")) {
          names.plain.add(rdn.getValue().toString());
        }
      }
      Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
      for (List<?> name : alternatives == null ? List.<List<?>>of() : alternatives) {
        String text = name.get(1).toString();
        if (name.get(0).equals(SAN_DNS)) {
          names.plain.add(text);
        } else if (name.get(0).equals(SAN_URI) && isNodeUri(text)) {
          names.nodes.add(text);
        }
      }
    } catch (InvalidNameException | CertificateParsingException e) {
      // The unreadable part may contradict the names read so far.
      return new Names(Set.of(), Set.of());
    }
    return names;
  }
}
