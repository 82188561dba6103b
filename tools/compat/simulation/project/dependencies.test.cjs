// Runs under Jest, whose realm and module loader are the hardest case for PGlite and for the mock libraries.
const { expect, test } = require("@jest/globals");
const { simulate } = require("@chronik/simulator");
const axios = require("axios");
const nock = require("nock");

const QUICK = { seeds: 2, faults: false, durationMs: 100, stableMs: 100, settleMs: 1000 };

test("sql() returns rows of the test's own realm", async () => {
  await simulate({
    ...QUICK,
    postgres: { setup: "CREATE TABLE t AS SELECT ARRAY[1] AS list, '{\"a\":1}'::json AS json, now() AS at" },
    processes: { app() {} },
    check: async ({ sql }) =>
      expect(await sql("TABLE t")).toStrictEqual([{ list: [1], json: { a: 1 }, at: expect.any(Date) }]),
  });
});

test("nock works beside a handler, and beforeRun renews its mocks", async () => {
  async function app({ store }) {
    const mocked = await axios.get("http://prices.example.com/tea", { proxy: false });
    await store.set("results", [mocked.data, await (await fetch("https://stock.example.com/tea")).json()]);
  }
  await simulate({
    ...QUICK,
    beforeRun: () => nock("http://prices.example.com").get("/tea").reply(200, "450"),
    http: { "https://stock.example.com": () => Response.json(7) },
    processes: { app },
    check: ({ store }) => expect(store.get("results")).toEqual([450, 7]),
  });
});
