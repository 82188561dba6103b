import { ClientError, changeQuotas, listQuotas, type Quota, type QuotaEntity, quotaEntityName } from "@chronik/client";
import { counted, UsageError } from "@chronik/common";
import { formatBytes, parseByteRate } from "@chronik/diagnostics";
import type { ConfirmFlags } from "../confirm.ts";
import { DRY_RUN, previewAndApply } from "../destructive-change.ts";
import type { Output } from "../output.ts";
import { type Columns, printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";

export interface QuotaFlags extends CommandFlags, ConfirmFlags {
  readonly user?: string;
  readonly defaultUser?: true;
  readonly clientId?: string;
  readonly defaultClientId?: true;
  readonly ip?: string;
  readonly defaultIp?: true;
}

const COLUMNS: Columns<Quota> = {
  USER: ({ user }) => formatPart(user),
  "CLIENT ID": ({ clientId }) => formatPart(clientId),
  IP: ({ ip }) => formatPart(ip),
  QUOTA: ({ quota }) => quota,
  VALUE: ({ quota, value }) => (isByteRate(quota) ? `${value} (${formatBytes(value)}/s)` : value),
};

/** `chronik quotas list`. */
export function listQuotasCommand(flags: QuotaFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    printTable(output, flags, await listQuotas(cluster, entityOf(flags)), COLUMNS);
    return 0;
  });
}

/** `chronik quotas set`. */
export async function setQuotasCommand(pairs: readonly string[], flags: QuotaFlags, output: Output): Promise<number> {
  const entity = requireEntity(flags);
  const changes = pairs.map(parseQuota);
  return withAdminCluster(flags, async (cluster) => {
    await changeQuotas(cluster, entity, changes, { validateOnly: flags.dryRun === true });
    const results = changes.map((each) => ({ ...entity, ...each, result: flags.dryRun ? "wouldSet" : "set" }));
    printTable<Quota>(output, flags, results, COLUMNS);
    if (flags.dryRun && !flags.json) output.line(DRY_RUN);
    return 0;
  });
}

/** `chronik quotas delete`. */
export async function deleteQuotasCommand(
  names: readonly string[],
  flags: QuotaFlags,
  output: Output,
): Promise<number> {
  const entity = requireEntity(flags);
  const owner = quotaEntityName(entity);
  return withAdminCluster(flags, async (cluster) => {
    const all = await listQuotas(cluster, entity, { exact: true });
    const missing = names.find((name) => !all.some(({ quota }) => quota === name));
    if (missing !== undefined || all.length === 0) {
      throw new ClientError("REFUSED", `${owner} has no ${missing ?? "quotas"}; see chronik quotas list`);
    }
    const items = all.filter(({ quota }) => names.length === 0 || names.includes(quota));
    const changes = items.map(({ quota }) => ({ quota, value: null }));
    const apply = () => changeQuotas(cluster, entity, changes);
    const what = `${counted(items.length, "quota")} of ${owner}`;
    return previewAndApply({ verb: "Delete", what, items, columns: COLUMNS, apply }, flags, output);
  });
}

function entityOf(flags: QuotaFlags): QuotaEntity {
  const parts = Object.entries({
    user: flags.defaultUser ? null : flags.user,
    clientId: flags.defaultClientId ? null : flags.clientId,
    ip: flags.defaultIp ? null : flags.ip,
  });
  return Object.fromEntries(parts.filter(([, name]) => name !== undefined));
}

function requireEntity(flags: QuotaFlags): QuotaEntity {
  const entity = entityOf(flags);
  if (Object.keys(entity).length > 0) return entity;
  throw new UsageError("specify --user, --client-id, --ip, --default-user, --default-client-id or --default-ip");
}

/** The broker validates the name and the range. */
function parseQuota(pair: string): { readonly quota: string; readonly value: number } {
  const [, quota, text] = /^([^=]+)=(.+)$/.exec(pair) ?? [];
  if (quota === undefined || text === undefined) {
    throw new UsageError(`${pair} must be quota=value, such as producer_byte_rate=10MiB`);
  }
  const value = isByteRate(quota) ? parseByteRate(text) : Number(text);
  if (value !== null && Number.isFinite(value) && value > 0) return { quota, value };
  const expected = isByteRate(quota) ? "size such as 500kB or 10MiB" : "number";
  throw new UsageError(`${quota} must be a positive ${expected}, not ${text}`);
}

function isByteRate(quota: string): boolean {
  return quota.endsWith("_byte_rate");
}

function formatPart(name: string | null | undefined): string {
  return name === null ? "<default>" : (name ?? "-");
}
