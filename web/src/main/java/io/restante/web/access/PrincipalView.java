package io.restante.web.access;

import io.restante.access.service.Grant;
import io.restante.access.service.GrantWarnings;
import io.restante.access.service.IssuedToken;
import io.restante.access.service.PrincipalKind;
import io.restante.access.service.PrincipalPolicy;
import io.restante.access.service.PrincipalState;
import io.restante.access.service.TokenState;
import io.restante.node.ThisNode;
import io.restante.platform.dispatch.DispatchState;
import io.restante.platform.precondition.TaggedSettings;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A principal. */
@Schema(name = "Principal")
public record PrincipalView(
    String principalId,
    String name,
    PrincipalKind kind,
    long policyEpoch,
    Instant createdAt,
    Instant disabledAt,
    String subject,
    Instant erasingSince,
    Device device,
    String etag,
    List<GrantsRequest.Item> grants)
    implements TaggedSettings {
  static PrincipalView of(PrincipalState state) {
    return of(state, null);
  }

  /**
   * @param grants null to leave them out
   */
  static PrincipalView of(PrincipalState state, List<Grant> grants) {
    return new PrincipalView(
        state.principalId(),
        state.name(),
        state.kind(),
        state.policyEpoch(),
        state.createdAt(),
        state.disabledAt(),
        state.subject(),
        state.erasingSince(),
        state.device() == null
            ? null
            : new Device(state.device().domain(), state.device().mailbox()),
        state.etag(),
        grants == null ? null : grants.stream().map(GrantsRequest.Item::of).toList());
  }

  /** The device for which a principal was enrolled. */
  @Schema(name = "DeviceAddress")
  public record Device(String domain, String name) {}

  /** All principals, or a page of them with the other components. */
  @Schema(name = "PrincipalList")
  public record Page(
      Iterable<PrincipalView> principals, Long total, Boolean hasMore, String nextCursor) {}

  /** The grants of a principal, with the policy epoch that a change must name. */
  public record Grants(long policyEpoch, List<GrantsRequest.Item> grants, List<String> warnings) {
    static Grants of(PrincipalPolicy policy, List<String> missingDomains) {
      List<String> warnings =
          Stream.concat(
                  missingDomains.stream().map(GrantWarnings::ofMissingDomain),
                  policy.grants().stream().map(GrantWarnings::of).flatMap(Optional::stream))
              .distinct()
              .toList();
      return new Grants(
          policy.principal().policyEpoch(),
          policy.grants().stream().map(GrantsRequest.Item::of).toList(),
          warnings.isEmpty() ? null : warnings);
    }
  }

  /**
   * The principal of the caller.
   *
   * @param version the version of Restante
   * @param commit the commit of the build, or null
   * @param dispatch the dispatch state of the installation
   */
  @Schema(name = "Caller")
  public record Self(
      String principalId,
      String name,
      PrincipalKind kind,
      long policyEpoch,
      List<GrantsRequest.Item> grants,
      String version,
      String commit,
      DispatchState dispatch) {
    static Self of(PrincipalPolicy policy, ThisNode node, DispatchState dispatch) {
      PrincipalState principal = policy.principal();
      return new Self(
          principal.principalId(),
          principal.name(),
          principal.kind(),
          principal.policyEpoch(),
          policy.grants().stream().map(GrantsRequest.Item::of).toList(),
          node.version(),
          node.commit().orElse(null),
          dispatch);
    }
  }

  /** A new token. No later response shows it. */
  @Schema(name = "IssuedToken")
  public record NewToken(String tokenId, String token) {
    static NewToken of(IssuedToken issued) {
      return new NewToken(issued.tokenId(), issued.token());
    }

    @Override
    public String toString() {
      return "NewToken[" + tokenId + "]";
    }
  }

  /** The description of a token, without the token itself. */
  @Schema(name = "TokenInfo")
  public record Token(
      String tokenId,
      String label,
      Instant createdAt,
      Instant expiresAt,
      Instant revokedAt,
      Instant lastUsedAt) {
    static Token of(TokenState state) {
      return new Token(
          state.tokenId(),
          state.label(),
          state.createdAt(),
          state.expiresAt(),
          state.revokedAt(),
          state.lastUsedOn());
    }
  }

  /** The tokens of a principal. */
  @Schema(name = "TokenList")
  public record Tokens(Iterable<Token> tokens) {}
}
