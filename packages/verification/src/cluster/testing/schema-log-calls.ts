import type { SchemaLog, SchemaLogError, SchemaLogPage, SchemaLogPosition, SchemaRecord } from "@chronik/broker";
import type { TestCluster } from "./test-cluster.ts";

export const SCHEMAS = "_schemas";

/** Returns a record whose key is the start of its value. */
export function recordOf(text: string): SchemaRecord {
  const value = new TextEncoder().encode(text);
  return { key: value.subarray(0, 32), value };
}

export const textsOf = ({ records }: SchemaLogPage): string[] =>
  records.map(({ value }) => new TextDecoder().decode(value!));

/** Synchronous calls to the schema logs of a cluster's nodes, for step-by-step tests. */
export class SchemaLogCalls {
  readonly #world: TestCluster;

  constructor(world: TestCluster) {
    this.#world = world;
  }

  /** Starts a call. The returned function waits for its result, and throws if that is an error. */
  start<Result>(node: number, call: (log: SchemaLog, done: (result: Result | SchemaLogError) => void) => void) {
    const results: (Result | SchemaLogError)[] = [];
    this.#world.cluster.simNode(node)!.post(({ schemaLog }) => call(schemaLog, (result) => results.push(result)));
    return (): Result => {
      this.#world.until(() => results.length > 0);
      if (results[0] instanceof Error) throw results[0];
      return results[0]!;
    };
  }

  read(node: number, offset = 0): SchemaLogPage {
    return this.start<SchemaLogPage>(node, (log, done) => log.read(offset, done))();
  }

  end(node: number): SchemaLogPosition {
    const { logId, endOffset } = this.read(node);
    return { logId, offset: endOffset };
  }

  append(node: number, texts: readonly string[], expected = this.end(node)): boolean {
    return this.start<boolean>(node, (log, done) => log.append(texts.map(recordOf), expected, done))();
  }

  recordId(node: number, id: number, { logId }: SchemaLogPosition): boolean {
    return this.start<boolean>(node, (log, done) => log.recordHighestId(id, logId, done))();
  }

  /** Reads all pages. */
  texts(node: number): string[] {
    const texts: string[] = [];
    for (let page = this.read(node); ; page = this.read(node, page.nextOffset)) {
      texts.push(...textsOf(page));
      if (page.nextOffset === page.endOffset) return texts;
    }
  }

  /** The node that leads the topic in the highest epoch, if any does. */
  get leader(): number | undefined {
    const { cluster } = this.#world;
    const epochOf = (node: number) =>
      [...(cluster.inspect(node)?.services.replicas.all() ?? [])].find(({ topic }) => topic === SCHEMAS)
        ?.leadingEpoch ?? -1;
    return cluster.liveNodes.filter((node) => epochOf(node) >= 0).sort((a, b) => epochOf(b) - epochOf(a))[0];
  }
}
