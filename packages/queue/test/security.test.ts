/** @module-tag long */

import { expect, it, vi } from "vitest";
import { manualHandler, openNode, openQueue, openWorker, roundTrip, until } from "./fixture.ts";

const SASL_LISTENER = { "listener.security.protocol.map": "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT" };

it.for(["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"] as const)("connects with TLS and %s", async (mechanism) => {
  const kafka = await openNode({ security: { protocol: "SASL_SSL", mechanism } });
  await roundTrip("jobs", kafka.clientSettings.kafkajs);
});

it("closes a misconfigured worker, and names the option to change", async () => {
  const settings = (await openNode({ security: "SASL_SSL" })).clientSettings.kafkajs;
  const start = (options: object) => openWorker("jobs", () => {}, { ...settings, ...options }).worker.waitUntilReady();
  await expect(start({ ssl: true })).rejects.toThrow(/not signed by a trusted CA .*; set ssl.ca$/);
  await expect(start({ ssl: { ...settings.ssl, servername: "other" } })).rejects.toThrow("for other hosts");
  await expect(start({ sasl: { ...settings.sasl, password: "wrong" } })).rejects.toThrow("check sasl.username");
  await start({ ssl: { rejectUnauthorized: false } });
});

it("renews an OAUTHBEARER session without losing its locks", { tags: "long" }, async () => {
  const { brokers } = await openNode({
    configs: {
      ...SASL_LISTENER,
      "sasl.enabled.mechanisms": "OAUTHBEARER",
      "connections.max.reauth.ms": 3000,
      "listener.name.plaintext.oauthbearer.sasl.jaas.config":
        'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="a";',
    },
  });
  const parts = [{ alg: "none" }, { sub: "ada", exp: Math.floor(Date.now() / 1000) + 3600 }];
  const value = `${parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".")}.`;
  const oauthBearerProvider = vi.fn(async () => ({ value }));
  const options = { brokers, sasl: { mechanism: "oauthbearer", oauthBearerProvider } } as const;
  await openQueue("jobs", options).add(1);
  oauthBearerProvider.mockRejectedValueOnce(new Error("the identity provider is down"));
  const { handler, calls } = manualHandler();
  const { completed, errors } = openWorker("jobs", handler, { ...options, concurrency: 2 });
  await until(() => calls.length === 1);
  const before = oauthBearerProvider.mock.calls.length;
  await until(() => oauthBearerProvider.mock.calls.length >= before + 4);
  calls[0]!.finish();
  await until(() => completed.length === 1);
  expect(calls).toHaveLength(1);
  expect(errors[0]!.message).toContain("the identity provider is down");
});

it("keeps a failed job for its backoff if its credential has stopped working", async () => {
  const { brokers } = await openNode({
    configs: {
      ...SASL_LISTENER,
      "sasl.enabled.mechanisms": "OAUTHBEARER",
      "listener.name.plaintext.oauthbearer.sasl.jaas.config":
        'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="a";',
    },
  });
  const parts = [{ alg: "none" }, { sub: "ada", exp: Math.floor(Date.now() / 1000) + 3600 }];
  const valid = `${parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".")}.`;
  const optionsOf = (token: () => string) =>
    ({ brokers, sasl: { mechanism: "oauthbearer", oauthBearerProvider: async () => ({ value: token() }) } }) as const;
  const queue = openQueue(
    "jobs",
    optionsOf(() => valid),
  );
  await queue.setup({ partitions: 1 });
  await queue.add(1, { attempts: 3, backoff: 1500 });
  const runs: number[] = [];
  const handler = () => {
    if (runs.push(performance.now()) === 1) throw new Error("failed");
  };
  const { errors } = openWorker(
    "jobs",
    handler,
    optionsOf(() => (runs.length === 0 ? valid : "invalid")),
  );
  await until(() => runs.length === 2);
  expect(errors.map(({ message }) => message).join()).toMatch(/authenticat/i);
  expect(runs[1]! - runs[0]!).toBeGreaterThanOrEqual(1400);
});
