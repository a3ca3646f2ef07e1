package io.restante.test.access;

import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.TestServer;
import io.restante.test.start.Timers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An identity provider that the shared server accepts until it is closed. It writes its public keys
 * to a file, and signs tokens with the private keys.
 */
public final class IdentityProvider implements AutoCloseable {

  public static final String ISSUER = "https://id.example/realms/bank";

  private final LiveSettings settings;
  private final Map<String, KeyPair> keys = new TreeMap<>();
  private final Path file;

  /** Publishes an RSA key {@code rsa} and an EC key {@code ec}. */
  IdentityProvider(Path directory) {
    this(directory, TestServer.settings());
    publish();
  }

  private IdentityProvider(Path directory, LiveSettings settings) {
    this.settings = settings;
    file = directory.resolve("jwks.json");
    addKey("rsa", "RSA", 2_048);
    addKey("ec", "EC", 256);
  }

  /** Returns a provider for other nodes than the shared server. It is not to be closed. */
  public static IdentityProvider withoutServer(Path directory) {
    return new IdentityProvider(directory, null);
  }

  /** Makes the server accept tokens of this provider. */
  void introduce() {
    introduce(settings);
  }

  public LiveSettings introduce(LiveSettings ofNode) {
    return ofNode
        .set("restante.jwt.issuer", ISSUER)
        .set("restante.jwt.audience", "restante")
        .set("restante.jwt.jwks", file.toString())
        .apply();
  }

  void addKey(String id, String kind, int bits) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(kind);
      generator.initialize(bits);
      keys.put(id, generator.generateKeyPair());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  void removeKey(String id) {
    keys.remove(id);
  }

  /** Writes the public keys, and lets the server read them. */
  void publish() {
    write();
    TestServer.passTime(Duration.ofSeconds(10));
    Timers.trigger("refresh the signing keys");
  }

  /** Replaces the file atomically, because the nodes read it in the background. */
  public void write() {
    String jwks =
        keys.entrySet().stream()
            .map(key -> jwk(key.getKey(), key.getValue()))
            .collect(Collectors.joining(",", "{\"keys\":[", "]}"));
    try {
      Files.move(
          Files.writeString(file.resolveSibling("next.json"), jwks),
          file,
          StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the claims of a valid token, which a test may change. */
  static Map<String, Object> claims(String subject) {
    Map<String, Object> claims = new LinkedHashMap<>();
    claims.put("iss", ISSUER);
    claims.put("aud", "restante");
    claims.put("sub", subject);
    claims.put("exp", seconds(300));
    return claims;
  }

  /** Returns a time as claims have it, in seconds. */
  static long seconds(long fromNow) {
    return Instant.now().getEpochSecond() + fromNow;
  }

  /** Returns a valid token of the subject, signed with the key. */
  public String token(String key, String subject) {
    return sign(key, claims(subject));
  }

  String sign(String key, Map<String, Object> claims) {
    boolean rsa = keys.get(key).getPublic() instanceof RSAPublicKey;
    return sign(key, key, rsa ? "RS256" : "ES256", claims);
  }

  /** Returns a token with this header and these claims, signed with the key. */
  String sign(String key, String kid, String algorithm, Map<String, Object> claims) {
    KeyPair pair = keys.get(key);
    String head = part(json(Map.of("alg", algorithm, "kid", kid))) + "." + part(json(claims));
    try {
      Signature signature =
          Signature.getInstance(
              pair.getPublic() instanceof RSAPublicKey
                  ? "SHA256withRSA"
                  : "SHA256withECDSAinP1363Format");
      signature.initSign(pair.getPrivate());
      signature.update(head.getBytes(StandardCharsets.US_ASCII));
      return head + "." + encode(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the public key, which an attacker may try as a shared secret. */
  byte[] publicKey(String key) {
    return keys.get(key).getPublic().getEncoded();
  }

  static String part(String json) {
    return encode(json.getBytes(StandardCharsets.UTF_8));
  }

  static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  static String json(Map<String, Object> object) {
    return object.entrySet().stream()
        .map(
            field ->
                "\"%s\":%s"
                    .formatted(
                        field.getKey(),
                        field.getValue() instanceof String text
                            ? "\"" + text + "\""
                            : field.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  @Override
  public void close() {
    settings.close();
  }

  private static String jwk(String id, KeyPair pair) {
    if (pair.getPublic() instanceof RSAPublicKey rsa) {
      return "{\"kid\":\"%s\",\"kty\":\"RSA\",\"use\":\"sig\",\"n\":\"%s\",\"e\":\"%s\"}"
          .formatted(id, encode(rsa.getModulus(), 256), encode(rsa.getPublicExponent(), 3));
    }
    ECPublicKey ec = (ECPublicKey) pair.getPublic();
    return "{\"kid\":\"%s\",\"kty\":\"EC\",\"crv\":\"P-256\",\"x\":\"%s\",\"y\":\"%s\"}"
        .formatted(id, encode(ec.getW().getAffineX(), 32), encode(ec.getW().getAffineY(), 32));
  }

  private static String encode(BigInteger number, int length) {
    byte[] signed = number.toByteArray();
    byte[] bytes = new byte[length];
    int size = Math.min(length, signed.length);
    System.arraycopy(signed, signed.length - size, bytes, length - size, size);
    return encode(bytes);
  }
}
