import type { AnyApi } from "@chronik/kafka-protocol";

export function hasVersion(api: AnyApi, version: number): boolean {
  return version >= api.versionMin && version <= api.versionMax;
}
