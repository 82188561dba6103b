import type { SaslClient, SaslExchange } from "./exchange.ts";

export interface Password {
  readonly username: string;
  readonly password: string;
}

/** SASL/PLAIN (RFC 4616), which sends the password itself. */
export function plain({ username, password }: Password): SaslClient {
  return { mechanism: "PLAIN", principal: `User:${username}`, begin, httpCredentials: () => ({ username, password }) };

  function* begin(): SaslExchange {
    yield Buffer.from(`\0${username}\0${password}`);
  }
}
