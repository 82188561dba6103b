// The tests that every test runner runs with every client. ../runners.ts writes the test files that call this one.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const fs = require("node:fs");
const net = require("node:net");
const { billing } = require("./services.cjs");

const OPTIONS_WITHOUT_FAULTS = { seeds: 1, faults: false, durationMs: 100, stableMs: 100 };

module.exports = function defineTests({ test, tracesFile, first, ...modules }) {
  const { simulate } = modules.simulator;

  test("a correct service passes, while the test keeps its real timers, clock and sockets", async () => {
    await assertRealEnvironment();
    let isRunning = true;
    const simulation = simulate({ ...billing(modules), seeds: 2 }).finally(() => {
      isRunning = false;
    });
    const watch = async () => {
      let rounds = 0;
      for (; isRunning; rounds++) await assertRealEnvironment();
      assert.ok(rounds > 1, "the simulation blocked the test's timers or sockets");
    };
    const [{ runs }] = await Promise.all([simulation, watch()]);
    await assertRealEnvironment();
    fs.writeFileSync(tracesFile, runs.map(({ trace }) => trace).join(" "));
  });

  // The slowest test, so only one of the two test files has it.
  if (first === "library") {
    test("a buggy service is caught", async () => {
      const faults = { brokerCrashes: false, networkPartitions: false, lostResponses: false, processPauses: false };
      const options = { ...billing(modules, { isBuggy: true }), faults, seeds: 20, settleMs: 30_000 };
      await assert.rejects(simulate(options), { kind: "check", message: /processed more than once/ });
    });
  }

  test("a process is restarted after an uncaught exception, an unhandled rejection and process.exit()", async () => {
    const fail = (message) => {
      throw new Error(message);
    };
    const lives = [
      () => fail("thrown by the main function"),
      () => setTimeout(fail, 10, "thrown by a timer"),
      () => process.nextTick(fail, "thrown by a tick"),
      () => void Promise.reject(new Error("not handled")),
      () => process.exit(1),
      (store) => store.set("done", true),
    ];
    const { runs } = await simulate({
      ...OPTIONS_WITHOUT_FAULTS,
      processes: {
        async fragile({ store }) {
          const life = (await store.get("life")) ?? 0;
          await store.set("life", life + 1);
          await lives[life](store);
        },
      },
      check: ({ store }) => assert.equal(store.get("done"), true),
    });
    assert.match(runs[0].errors.join(), /main function.*a timer.*a tick.*not handled/);
  });

  test("an escape is reported with the caller's stack, and reaches nothing", async () => {
    let connections = 0;
    const server = await listen((socket) => {
      connections++;
      socket.destroy();
    });
    const { port } = server.address();
    const leak = () => void net.connect(port, "127.0.0.1");
    try {
      await assert.rejects(simulate({ ...OPTIONS_WITHOUT_FAULTS, processes: { leak }, check() {} }), (error) => {
        assert.equal(error.kind, "escape");
        assert.ok(error.message.includes(`127.0.0.1:${port}`), error.message);
        assert.match(error.cause.stack, /leak.*suite\.cjs:\d+/);
        return true;
      });
      await assertRealEnvironment();
      assert.equal(connections, 0);
    } finally {
      server.close();
    }
  });
};

async function assertRealEnvironment() {
  const startedAtMs = Date.now();
  assert.ok(Math.abs(startedAtMs - performance.timeOrigin - performance.now()) < 60_000, "Date is not the real time");
  await new Promise((resolve) => setTimeout(resolve, 50));
  assert.ok(Date.now() - startedAtMs >= 40, "a timer fired early");
  const server = await listen((socket) => socket.end("hello"));
  try {
    const [reply] = await once(net.connect(server.address().port, "127.0.0.1"), "data");
    assert.equal(reply.toString(), "hello");
  } finally {
    server.close();
  }
}

async function listen(onConnection) {
  const server = net.createServer(onConnection).listen(0, "127.0.0.1");
  await once(server, "listening");
  return server;
}
