import { withRetries } from "../../../../packages/client/src/index.ts";
import { connect, type Request } from "../../registry/endpoint.ts";
import { expectSame, until } from "../expect.ts";
import type { Workload } from "./workload.ts";

/** Each version differs from the others, and is compatible with them. */
const SCHEMAS = Object.entries({
  AVRO: (n: number) =>
    JSON.stringify({ type: "record", name: "Order", fields: [{ name: `f${n}`, type: "int", default: 0 }] }),
  JSON: (n: number) => JSON.stringify({ type: "object", title: `Order ${n}` }),
  PROTOBUF: (n: number) => `syntax = "proto3";\n\nmessage Order {\n  int32 f${n} = ${n + 1};\n}\n`,
});

class UnavailableError extends Error {}

/** Sends a request to the registries in turn, until one of them is up and can serve it. Returns the body. */
function send<Body>(urls: readonly string[], request: Request): Promise<Body> {
  let attempts = 0;
  const attempt = async () => {
    const { status, body } = await connect(urls[attempts++ % urls.length]!)(request);
    if (status === 200) return body as Body;
    const message = `${request.method} ${request.path} returned ${status}: ${JSON.stringify(body)}`;
    throw status >= 500 ? new UnavailableError(message) : new Error(message);
  };
  const isRetriable = (error: unknown) =>
    error instanceof UnavailableError ||
    /^(ECONNREFUSED|ECONNRESET|EPIPE)$/.test((error as NodeJS.ErrnoException).code ?? "");
  return withRetries(attempt, { isRetriable });
}

export const schemas: Workload = {
  name: "schemas",
  needs: "schemas",
  async start({ registries }) {
    const registered: { subject: string; version: number; id: number; schema: string }[] = [];
    await send(registries, { method: "PUT", path: "/config/AVRO", body: { compatibility: "FULL" } });
    await send(registries, { method: "POST", path: "/subjects/deleted/versions", body: { schema: '"string"' } });
    await send(registries, { method: "DELETE", path: "/subjects/deleted" });
    return {
      async write(round) {
        const [subject, schemaAt] = SCHEMAS[round % SCHEMAS.length]!;
        const body = { schemaType: subject, schema: schemaAt(round) };
        const { id } = await send<{ id: number }>(registries, {
          method: "POST",
          path: `/subjects/${subject}/versions`,
          body,
        });
        expectSame(
          `the earlier schemas with the id ${id}`,
          registered.filter((other) => other.id === id),
          [],
        );
        registered.push({ subject, version: 1 + Math.floor(round / SCHEMAS.length), id, schema: body.schema });
      },
      async check(target) {
        for (const url of target.registries) {
          const get = <Body>(path: string) => send<Body>([url], { method: "GET", path });
          let found: typeof registered = [];
          await until(
            target.signal,
            () => `${url} to have ${registered.length} schemas, not ${found.length}`,
            async () => {
              found = await get("/schemas");
              return found.length >= registered.length;
            },
          );
          const listed = found.map(({ subject, version, id, schema }) => ({ subject, version, id, schema }));
          expectSame(
            `the schemas of ${url}`,
            listed.sort((a, b) => a.id - b.id),
            registered,
          );
          expectSame("the compatibility of a subject", await get("/config/AVRO"), { compatibilityLevel: "FULL" });
          expectSame("the versions of a deleted subject", await get("/subjects/deleted/versions?deleted=true"), [1]);
        }
      },
    };
  },
};
