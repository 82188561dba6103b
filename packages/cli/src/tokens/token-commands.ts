import {
  ClientError,
  type Cluster,
  createToken,
  type DelegationToken,
  expireToken,
  listTokens,
  renewToken,
} from "@chronik/client";
import type { ConfirmFlags } from "../confirm.ts";
import { previewAndApply } from "../destructive-change.ts";
import { type Output, printOutcome } from "../output.ts";
import { type Columns, formatTime, printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";

export interface CreateTokenFlags extends CommandFlags {
  readonly owner?: string;
  readonly renewer: readonly string[];
  readonly maxLifetime?: number;
}

type PublicToken = Omit<DelegationToken, "hmac">;

const COLUMNS: Columns<PublicToken> = {
  "TOKEN ID": ({ tokenId }) => tokenId,
  OWNER: ({ owner }) => owner,
  RENEWERS: ({ renewers }) => renewers.join(";") || "-",
  EXPIRES: ({ expiryTime }) => formatTime(expiryTime),
  "RENEWABLE UNTIL": ({ maxTime }) => formatTime(maxTime),
};
const WITH_HMAC: Columns<DelegationToken> = { ...COLUMNS, HMAC: ({ hmac }) => hmac };

/** `chronik tokens list`. */
export function listTokensCommand(flags: CommandFlags & { readonly showHmac?: true }, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const tokens = await listTokens(cluster);
    if (flags.showHmac) printTable(output, flags, tokens, WITH_HMAC);
    else printTable(output, flags, tokens.map(withoutHmac), COLUMNS);
    return 0;
  });
}

/** `chronik tokens create`. */
export function createTokenCommand(flags: CreateTokenFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const { owner, renewer: renewers, maxLifetime: maxLifetimeMs } = flags;
    const token = await createToken(cluster, { owner, renewers, maxLifetimeMs });
    printTable<DelegationToken & { result: string }>(output, flags, [{ ...token, result: "created" }], WITH_HMAC);
    return 0;
  });
}

/** `chronik tokens renew`. */
export function renewTokenCommand(tokenId: string, flags: CommandFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const expiryTime = await renewToken(cluster, await findToken(cluster, tokenId));
    const text = `token ${tokenId} now expires at ${formatTime(expiryTime)}`;
    printOutcome(output, flags, text, { tokenId, expiryTime, result: "renewed" });
    return 0;
  });
}

/** `chronik tokens expire`. */
export function expireTokenCommand(id: string, flags: CommandFlags & ConfirmFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const token = await findToken(cluster, id);
    const apply = () => expireToken(cluster, token);
    const items = [withoutHmac(token)];
    return previewAndApply({ verb: "Expire", what: `token ${id}`, items, columns: COLUMNS, apply }, flags, output);
  });
}

async function findToken(cluster: Cluster, id: string): Promise<DelegationToken> {
  const found = (await listTokens(cluster)).find(({ tokenId }) => tokenId === id);
  if (found !== undefined) return found;
  // The argument is not repeated, because it may be an HMAC, which Kafka's tool takes in its place.
  throw new ClientError("REFUSED", "no token that you may see has this id; list the ids with chronik tokens list");
}

function withoutHmac({ hmac: _, ...token }: DelegationToken): PublicToken {
  return token;
}
