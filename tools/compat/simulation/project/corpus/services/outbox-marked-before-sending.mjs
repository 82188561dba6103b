import { setTimeout as sleep } from "node:timers/promises";
import { atLeastOnce } from "@chronik/simulator";
import { consume, id, invoicer, poolOf, topics } from "../common.mjs";

export const report = /UPDATE outbox SET is_sent[\s\S]*relay-1 made the last write to the database/;

export const simulation = (isFixed) => ({
  topics: { ...topics, invoices: {} },
  postgres: { setup: "CREATE TABLE outbox (id serial, order_id text UNIQUE, is_sent boolean DEFAULT false)" },
  processes: {
    billing(context) {
      const pool = poolOf(context);
      const sql = "INSERT INTO outbox (order_id) VALUES ($1) ON CONFLICT DO NOTHING";
      return consume(context, (order) => pool.query(sql, [order.id]));
    },
    async relay(context) {
      const pool = poolOf(context);
      const invoice = await invoicer(context);
      for (;;) {
        for (const { order_id: key } of (await pool.query("SELECT * FROM outbox WHERE NOT is_sent ORDER BY id")).rows) {
          if (isFixed) await invoice(key);
          await pool.query("UPDATE outbox SET is_sent = true WHERE order_id = $1", [key]);
          if (!isFixed) await invoice(key);
        }
        await sleep(500);
      }
    },
  },
  check: ({ records }) => atLeastOnce(records("orders"), records("invoices"), { id, outputId: ({ key }) => key }),
});
