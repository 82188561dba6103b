import { errorCodes, type RecordsReport, type SchemaIdUse } from "@chronik/kafka-protocol";
import type { BrokerPorts } from "../../../ports.ts";
import { type RejectedBatch, rejected } from "./produced-batch.ts";
import { SchemaLookups, type SubjectSchema } from "./schema-lookups.ts";

type Done = (rejection: RejectedBatch | null) => void;
type Use = SchemaIdUse & SubjectSchema;

/** Checks that the schema ids of a batch belong to the subjects of its topic. Fails closed. */
export class SchemaValidation {
  readonly #timers: BrokerPorts["timers"];
  /** Null if this node runs no registry. */
  readonly #lookups: SchemaLookups | null;

  constructor(ports: Pick<BrokerPorts, "clock" | "timers" | "subjects">) {
    this.#timers = ports.timers;
    this.#lookups = ports.subjects === undefined ? null : new SchemaLookups(ports.subjects, ports);
  }

  /** Returns the ids of a batch that must go through {@link verify}, or null if there are none. */
  unconfirmed(topic: string, report: RecordsReport): Use[] | null {
    if (!report.ok || report.schemaIds === undefined) return null;
    const uses = report.schemaIds
      .map(({ part, id, index }) => ({ part, id, index, subject: `${topic}-${part}` }))
      .filter((use) => this.#lookups?.stateOf(use) !== "confirmed");
    return uses.length === 0 ? null : uses;
  }

  /** Calls `done` once, asynchronously, with null if all ids are valid. */
  verify(uses: readonly Use[], done: Done): void {
    const lookups = this.#lookups;
    if (lookups === null) return this.#timers.defer(() => done(noRegistry()));
    // Look up one new id at a time, so that a batch of arbitrary bytes costs one lookup.
    const [firstNew, ...later] = uses.filter((use) => lookups.stateOf(use) === "new");
    const now = uses.filter((use) => use === firstNew || lookups.stateOf(use) !== "new");
    let left = now.length;
    let rejection: RejectedBatch | null = null;
    for (const use of now) {
      lookups.lookUp(use, (result) => {
        if (result !== true) rejection ??= result === false ? notInSubject(use) : unavailable(result);
        if (--left > 0) return;
        if (rejection !== null || later.length === 0) done(rejection);
        else this.verify(later, done);
      });
    }
  }
}

function notInSubject({ part, id, index, subject }: Use): RejectedBatch {
  const message = `the ${part} has schema id ${id}, which is not registered under the subject ${subject}`;
  const summary = `record ${index} of the batch is invalid: ${message}`;
  return rejected(errorCodes.INVALID_RECORD, summary, [{ index, message }]);
}

/** All clients retry NOT_ENOUGH_REPLICAS, without refreshing their metadata. */
function unavailable({ message }: Error): RejectedBatch {
  return rejected(errorCodes.NOT_ENOUGH_REPLICAS, `cannot validate schema ids: ${message}`);
}

function noRegistry(): RejectedBatch {
  const message =
    "the topic requires schema id validation, but its leader runs no schema registry; set " +
    "chronik.schema.registry.listener on every node, or disable the validation";
  return rejected(errorCodes.INVALID_CONFIG, message);
}
