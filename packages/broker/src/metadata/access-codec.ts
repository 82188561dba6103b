import { ACCESS_KINDS, type AccessChange, type AccessImage, NO_ACCESS } from "./access.ts";
import type { chronik } from "./generated/metadata.js";
import { present } from "./wire.ts";

type Wire = chronik.metadata.v1.AccessEntry.$Properties;

export function writeAccessChange({ kind, key, value }: AccessChange): Wire {
  return { kind: ACCESS_KINDS.indexOf(kind), key, ...(value !== null && { value }) };
}

export function readAccessChange({ kind, key, value }: Wire): AccessChange {
  return { kind: present(ACCESS_KINDS[kind ?? 0], "a known kind of access"), key: key ?? "", value: value ?? null };
}

export function writeAccess(access: AccessImage): Wire[] {
  return ACCESS_KINDS.flatMap((kind) =>
    Array.from(access[kind], ([key, value]) => writeAccessChange({ kind, key, value })),
  );
}

export function readAccess(entries: readonly Wire[]): AccessImage {
  return withAccess(NO_ACCESS, entries.map(readAccessChange));
}

/** Applies the changes. Returns the same object if nothing changes. */
export function withAccess(access: AccessImage, changes: readonly AccessChange[]): AccessImage {
  let changed = access;
  for (const { kind, key, value } of changes) {
    const entries = value === null ? changed[kind].without(key) : changed[kind].with(key, value);
    if (entries !== changed[kind]) changed = { ...changed, [kind]: entries };
  }
  return changed;
}
