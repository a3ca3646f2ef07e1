package io.restante.amqp.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Caller;
import io.restante.access.service.TokenAuthenticator;
import io.restante.amqp.link.LinkServices;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.protocol.ErrorConditions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.qpid.proton.engine.Sasl;
import org.apache.qpid.proton.engine.SaslListener;
import org.apache.qpid.proton.engine.Transport;

/** Authenticates a connection by SASL, and checks later that its token is still valid. */
final class SaslLogin implements SaslListener {
  private static final List<String> TOKEN_MECHANISMS = List.of("PLAIN", "OAUTHBEARER", "XOAUTH2");
  private static final List<String> HEADER_MECHANISMS = List.of("ANONYMOUS", "EXTERNAL");
  private static final Pattern BEARER = Pattern.compile("\u0001auth=([^\u0001]*)");

  /** Only a failure is cached. A cached success would delay a revocation. */
  private static final Duration FAILURE_CACHE_TTL = Duration.ofSeconds(1);

  private final TokenAuthenticator authenticator;
  private final LinkServices shared;
  private final String address;
  private String token;
  private Caller caller;
  private boolean refused;

  /** Null if the WebSocket request had no token. */
  private Sasl.SaslOutcome headerOutcome;

  private volatile long checked;
  private volatile RestanteException lastFailure;

  SaslLogin(TokenAuthenticator authenticator, LinkServices shared, String address) {
    this.authenticator = authenticator;
    this.shared = shared;
    this.address = address;
  }

  /**
   * Begins the exchange.
   *
   * @param ofHeader the token of the WebSocket request. If it is valid, the client needs no other
   */
  void offer(Sasl sasl, Optional<String> ofHeader) {
    headerOutcome = ofHeader.isPresent() ? logIn(ofHeader) : null;
    // A client that finds no mechanism would not learn that it can try again.
    boolean byHeader = caller != null || headerOutcome == Sasl.SaslOutcome.PN_SASL_TEMP;
    sasl.server();
    sasl.allowSkip(caller != null);
    sasl.setMechanisms(
        Stream.concat(
                TOKEN_MECHANISMS.stream(), byHeader ? HEADER_MECHANISMS.stream() : Stream.empty())
            .toArray(String[]::new));
    sasl.setListener(this);
  }

  boolean isRefused() {
    return refused;
  }

  /** Returns the caller without a check, or null before the login. */
  Caller owner() {
    return caller;
  }

  /** Returns the time of the last check. */
  long checked() {
    return checked;
  }

  /**
   * Returns the caller after a check of its token. After the login, any thread may call this.
   *
   * @throws RestanteException UNAUTHENTICATED if the token has ended, or stands for another
   *     principal now; another code if it cannot be checked
   */
  Caller check() {
    RestanteException refusal = lastFailure;
    if (refusal == null || shared.ticker().nanos() - checked >= FAILURE_CACHE_TTL.toNanos()) {
      try {
        refusal =
            authenticator.isStillValid(token, caller)
                ? null
                : new RestanteException(
                    ErrorCode.UNAUTHENTICATED,
                    "The token is revoked or expired. Connect with another one.");
      } catch (RuntimeException failure) {
        refusal = ErrorConditions.refusal(failure);
      }
      lastFailure = refusal;
      checked = shared.ticker().nanos();
    }
    if (refusal != null) {
      throw refusal;
    }
    return caller;
  }

  @Override
  public void onSaslInit(Sasl sasl, Transport transport) {
    if (sasl.pending() == 0 && TOKEN_MECHANISMS.contains(mechanism(sasl))) {
      sasl.send(new byte[0], 0, 0);
    } else {
      onSaslResponse(sasl, transport);
    }
  }

  @Override
  public void onSaslResponse(Sasl sasl, Transport transport) {
    byte[] response = new byte[sasl.pending()];
    sasl.recv(response, 0, response.length);
    String mechanism = mechanism(sasl);
    Sasl.SaslOutcome outcome =
        headerOutcome != null && !refused && HEADER_MECHANISMS.contains(mechanism)
            ? headerOutcome
            : logIn(token(mechanism, new String(response, UTF_8)));
    refused = outcome != Sasl.SaslOutcome.PN_SASL_OK;
    sasl.done(outcome);
  }

  // The engine calls the next three methods only in a client.

  @Override
  public void onSaslMechanisms(Sasl sasl, Transport transport) {}

  @Override
  public void onSaslChallenge(Sasl sasl, Transport transport) {}

  @Override
  public void onSaslOutcome(Sasl sasl, Transport transport) {}

  private Sasl.SaslOutcome logIn(Optional<String> sent) {
    try {
      caller = authenticator.authenticate(address, sent).orElse(null);
    } catch (RuntimeException failure) {
      caller = null;
      shared.metrics().refused(ErrorConditions.refusal(failure).code());
      return Sasl.SaslOutcome.PN_SASL_TEMP;
    }
    if (caller == null) {
      shared.metrics().refused(ErrorCode.UNAUTHENTICATED);
      return Sasl.SaslOutcome.PN_SASL_AUTH;
    }
    token = sent.orElseThrow();
    checked = shared.ticker().nanos();
    return Sasl.SaslOutcome.PN_SASL_OK;
  }

  /** Returns the token in the response of a client. */
  static Optional<String> token(String mechanism, String response) {
    if (mechanism.equals("PLAIN")) {
      String[] parts = response.split("\0", -1);
      return parts.length == 3 && !parts[2].isBlank()
          ? Optional.of(parts[2].strip())
          : Optional.empty();
    }
    Matcher field = BEARER.matcher("\u0001" + response);
    return TOKEN_MECHANISMS.contains(mechanism) && field.find()
        ? TokenAuthenticator.bearer(field.group(1))
        : Optional.empty();
  }

  private static String mechanism(Sasl sasl) {
    String[] chosen = sasl.getRemoteMechanisms();
    return chosen.length == 0 ? "" : chosen[0];
  }
}
