import type { BrokerNode, SchemaLogPage } from "@chronik/broker";
import type { SchemaLog } from "@chronik/schema-registry";

/** Adapts the broker's `_schemas` log to the registry's port. */
export function brokerLog(broker: () => Pick<BrokerNode, "schemaLog">): Required<SchemaLog> {
  return {
    async read(offset) {
      const page = await settled<SchemaLogPage>((done) => broker().schemaLog.read(offset, done));
      const records = page.records.map(({ offset, key, value }) => ({ offset, key: copy(key), value: copy(value) }));
      return { ...page, records };
    },
    append: (records, expected) => settled<boolean>((done) => broker().schemaLog.append(records, expected, done)),
    recordHighestId: (id, logId) => settled<boolean>((done) => broker().schemaLog.recordHighestId(id, logId, done)),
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
