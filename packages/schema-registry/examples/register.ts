import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { MemorySchemaLog, SchemaRegistry } from "@chronik/schema-registry";
import { httpTransport, RecordCodec, RegistryClient, readFrame } from "@chronik/schema-registry/serde";

const registry = new SchemaRegistry({ log: new MemorySchemaLog() });
const server = createServer(registry.handle).listen(0, "127.0.0.1");
await once(server, "listening");
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

const client = new RegistryClient(httpTransport({ url }));
const schema = JSON.stringify({ type: "record", name: "Order", fields: [{ name: "total", type: "int" }] });
const id = await client.register("orders-value", { schemaType: "AVRO", schema, references: [] });

const codec = new RecordCodec(client);
const encode = await codec.encoder(id);
const value = encode('{"total": 42}');
const { json } = await codec.decode(readFrame({ key: null, value, headers: [] }, "value")!);
console.log(`schema ${id}: ${json}`); // schema 1: {"total":42}

registry.close();
server.close();
