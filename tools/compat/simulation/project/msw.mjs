// Checks that MSW mocks axios and fetch in a simulated process.
import assert from "node:assert/strict";
import { simulate } from "@chronik/simulator";
import axios from "axios";
import { HttpResponse, http } from "msw";
import { setupServer } from "msw/node";

const URL = "https://prices.example.com/tea";
const server = setupServer();
server.listen({ onUnhandledRequest: "error" });

async function app({ store }) {
  await store.set("prices", [(await axios.get(URL, { proxy: false })).data, await (await fetch(URL)).json()]);
}

await simulate({
  seeds: 2,
  beforeRun: ({ seed }) => server.resetHandlers(http.get(URL, () => HttpResponse.json(seed))),
  processes: { app },
  check: ({ store, seed }) => assert.deepEqual(store.get("prices"), [seed, seed]),
});
server.close();
