import { setTimeout as sleep } from "node:timers/promises";
import { inOrderPerKey } from "@chronik/simulator";
import { chargedOnce, consume, id, poolOf, topics, twice } from "../common.mjs";

export const report = /out of order[\s\S]*The first attempt for .* failed, and .* was processed before the retry/;

export const simulation = (isFixed) => ({
  topics,
  postgres: { setup: "CREATE TABLE charges (position serial, order_id text UNIQUE)" },
  processes: twice((context) => {
    const pool = poolOf(context);
    async function charge(order) {
      try {
        await pool.query("INSERT INTO charges (order_id) VALUES ($1) ON CONFLICT DO NOTHING", [order.id]);
      } catch {
        const retry = sleep(500).then(() => charge(order));
        if (isFixed) await retry;
      }
    }
    return consume(context, charge);
  }),
  async check(result) {
    const rows = await result.sql("SELECT order_id FROM charges ORDER BY position");
    inOrderPerKey(result.records("orders"), rows, { id, outputId: (row) => row.order_id });
    await chargedOnce(result);
  },
});
