// Runs one case with @kafkajs/confluent-schema-registry. See `clients.ts` for the input and output.
// This is JavaScript, because the client and its types are installed only when the check runs.
import { requireClient, roundTrip, testCase } from "./round-trip.ts";

const { SchemaRegistry } = requireClient("@kafkajs/confluent-schema-registry");
const { registry: host, type, subject, reference } = testCase;
const writer = new SchemaRegistry({ host });
// A second client has no cached schemas, so it has to fetch them.
const reader = new SchemaRegistry({ host });

await writer.register({ type, schema: reference.schema }, { subject: reference.subject });
const references = [{ name: reference.name, subject: reference.subject, version: 1 }];

await roundTrip({
  async encode({ schema, value }) {
    const { id } = await writer.register({ type, schema, references }, { subject });
    return writer.encode(id, value);
  },
  decode: (bytes) => reader.decode(bytes),
  statusOf: (error) => error.status,
});
