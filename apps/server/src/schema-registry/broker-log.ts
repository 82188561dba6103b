import type { BrokerNode, SchemaLogPage } from "@chronik/broker";
import type { SchemaLog } from "@chronik/schema-registry";

/**
 * Adapts the broker's `_schemas` log to the registry's port.
 *
 * @param forkSchemaId The id after which a fork continues.
 */
export function brokerLog(broker: () => Pick<BrokerNode, "schemaLog">, forkSchemaId = 0): Required<SchemaLog> {
  const recordHighestId = (id: number, logId: string) =>
    settled<boolean>((done) => broker().schemaLog.recordHighestId(id, logId, done));
  return {
    async read(offset) {
      const page = await settled<SchemaLogPage>((done) => broker().schemaLog.read(offset, done));
      const records = page.records.map(({ offset, key, value }) => ({ offset, key: copy(key), value: copy(value) }));
      if ((page.highestId ?? forkSchemaId) >= forkSchemaId) return { ...page, records };
      // Nodes that join later learn of it from the metadata. If the log has changed, the next read tries again.
      await recordHighestId(forkSchemaId, page.logId);
      return { ...page, records, highestId: forkSchemaId };
    },
    append: (records, expected) => settled<boolean>((done) => broker().schemaLog.append(records, expected, done)),
    recordHighestId,
  };
}

function settled<Result>(start: (done: (result: Result | Error) => void) => void): Promise<Result> {
  return new Promise((resolve, reject) =>
    start((result) => (result instanceof Error ? reject(result) : resolve(result))),
  );
}

/** A message to another thread would otherwise carry the whole buffer of which the bytes are a view. */
export function copy(bytes: Uint8Array | null): Uint8Array | null {
  return bytes && new Uint8Array(bytes);
}
