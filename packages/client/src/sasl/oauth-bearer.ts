import { type SaslClient, type SaslExchange, untrusted } from "./exchange.ts";

export interface OauthBearerOptions {
  /**
   * Returns a signed JWT. Called for each connection, since the token may be renewed. @throws Error if it cannot be
   * read.
   */
  readonly token: () => string;
  /** SASL extensions by name. */
  readonly extensions: ReadonlyMap<string, string>;
}

const END = "\x01";

/** RFC 7628. */
export function oauthBearer({ token, extensions }: OauthBearerOptions): SaslClient {
  return { mechanism: "OAUTHBEARER", principal: null, begin, httpCredentials: () => ({ token: token() }) };

  function* begin(): SaslExchange {
    const more = [...extensions].map(([name, value]) => `${name}=${value}${END}`).join("");
    const problem = yield Buffer.from(`n,,${END}auth=Bearer ${token()}${END}${more}${END}`);
    if (problem.length === 0) return;
    // The server expects an acknowledgment of its error before it fails the authentication.
    yield Buffer.from(END);
    throw untrusted(`the broker rejected the token: ${Buffer.from(problem)}`);
  }
}
