/** Kafka's unsecured OAUTHBEARER tokens, which are meant for tests: any client can write one for any user. */
import { loginOptions } from "./login-options.ts";
import type { AuthenticatorTools } from "./mechanism.ts";
import type { SaslSettings } from "./sasl-settings.ts";
import { type CheckToken, TokenError, translateErrors, userOf } from "./token-check.ts";
import { HANDLER_SETTING, URL_SETTING } from "./token-rules.ts";

const HANDLER = "OAuthBearerUnsecuredValidatorCallbackHandler";
const SKEW_OPTION = "unsecuredValidatorAllowableClockSkewMs";
/** Any of these shows that the operator expects tokens to be verified. */
const VERIFICATION_SETTINGS = [URL_SETTING, "sasl.oauthbearer.expected.audience", "sasl.oauthbearer.expected.issuer"];

/**
 * Returns whether the settings explicitly ask for unsigned tokens. Unlike in Kafka, they are never the default.
 *
 * @throws ServerError if they also ask for verification.
 */
export function usesUnsignedTokens(settings: SaslSettings): boolean {
  const handler = settings.text(HANDLER_SETTING)?.split(".").at(-1);
  const verification = VERIFICATION_SETTINGS.find((name) => settings.text(name) !== null);
  if (handler === HANDLER && verification !== undefined) {
    const problem = `it accepts unsigned tokens, but ${verification} is also set; remove one of them`;
    throw settings.problem(HANDLER_SETTING, problem);
  }
  if (handler !== undefined) return handler === HANDLER;
  // Kafka configurations for signed tokens often have unsecuredLoginStringClaim_sub too, for the broker's own login.
  if (verification !== undefined) return false;
  return [...loginOptions(settings).keys()].some((name) => /^unsecured(Login|Validator)/.test(name));
}

/** @throws ServerError if an option is invalid. */
export function unsignedTokenCheck(settings: SaslSettings, { clock, logger }: AuthenticatorTools): CheckToken {
  const options = loginOptions(settings);
  const option = (name: string, standard: string) => options.get(name)?.trim() || standard;
  const userClaim = option("unsecuredValidatorPrincipalClaimName", "sub");
  const scopeClaim = option("unsecuredValidatorScopeClaimName", "scope");
  const requiredScopes = scopesIn(option("unsecuredValidatorRequiredScope", ""));
  const skewMs = option(SKEW_OPTION, "0");
  if (!/^\d+$/.test(skewMs))
    throw settings.problem("sasl.jaas.config", `${SKEW_OPTION} must be a non-negative integer`);
  logger.warn(
    "OAUTHBEARER accepts unsigned tokens, so any client can authenticate as any user; outside of tests, " +
      `set ${URL_SETTING}`,
  );
  return (token) =>
    translateErrors(async () => {
      const { UnsecuredJWT } = await import("jose");
      const { payload } = UnsecuredJWT.decode(token, {
        requiredClaims: ["exp"],
        clockTolerance: Number(skewMs) / 1000,
        currentDate: new Date(clock.nowMs()),
      });
      const scopes = scopesIn(payload[scopeClaim]);
      const missing = requiredScopes.find((scope) => !scopes.includes(scope));
      if (missing !== undefined) throw new TokenError(`it lacks the scope ${missing}`);
      return { user: userOf(payload, userClaim), endsAtMs: Math.round(payload.exp! * 1000) };
    });
}

function scopesIn(claim: unknown): readonly unknown[] {
  return typeof claim === "string" ? (claim.match(/\S+/g) ?? []) : [claim].flat();
}
