// The service accepts that a crash loses its buffer, but a deployment must not.
import { CHARGE, CHARGES, chargedOnce, consume, poolOf, topics, twice } from "../common.mjs";

export const report = /receives SIGTERM[\s\S]*added no handler for SIGTERM[\s\S]*committed it at .* found no output/;

export const simulation = (isFixed) => ({
  topics,
  postgres: { setup: CHARGES },
  faults: ["processTerminations", "brokerCrashes"],
  processes: twice(async (context) => {
    const pool = poolOf(context);
    const buffer = [];
    let flushed = Promise.resolve();
    function flush() {
      flushed = flushed.then(async () => {
        for (const order of buffer.splice(0)) await pool.query(CHARGE, [order.id, order.cents]);
      });
      return flushed;
    }
    setInterval(flush, 1000);
    let isDraining = false;
    // A handler that never returns keeps its offset from being committed. KafkaJS's disconnect() can loop forever.
    consume(context, async (order) => (isDraining ? new Promise(() => {}) : buffer.push(order)));
    if (!isFixed) return;
    process.once("SIGTERM", async () => {
      isDraining = true;
      await flush();
      process.exit();
    });
  }),
  check: chargedOnce,
});
