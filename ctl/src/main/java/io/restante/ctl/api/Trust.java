package io.restante.ctl.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Input;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** The certificates that a connection trusts. */
public final class Trust {
  private Trust() {}

  /** Returns a context for plain HTTP. It saves the time to load the certificates of Java. */
  static SSLContext none() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[0], null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns a context that trusts only the certificates of a file in PEM or DER. */
  public static SSLContext of(Input file) {
    try {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(withoutMark(file)))) {
        trusted.setCertificateEntry("ca" + trusted.size(), certificate);
      }
      if (trusted.size() == 0) {
        throw noCertificate(file);
      }
      TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
      managers.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managers.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw noCertificate(file);
    }
  }

  /** DER begins with the tag of a sequence. All else is text, which an editor may have saved. */
  private static byte[] withoutMark(Input file) {
    boolean der = file.bytes().length > 0 && file.bytes()[0] == 0x30;
    return der ? file.bytes() : file.text().getBytes(UTF_8);
  }

  private static Failure noCertificate(Input file) {
    return Failure.invalid(
        file.name() + " has no certificate. Use a file with -----BEGIN CERTIFICATE-----.");
  }
}
