import { setTimeout as sleep } from "node:timers/promises";
import { atLeastOnce } from "@chronik/simulator";
import { eq } from "drizzle-orm";
import { drizzle } from "drizzle-orm/node-postgres";
import { integer, pgTable, text } from "drizzle-orm/pg-core";
import { CHARGES, consume, id, invoicer, poolOf, topics, twice } from "../common.mjs";

export const report = /delivered (twice|\d+ times).* no output for it in invoices\. .* last write to the database/;

const charges = pgTable("charges", { orderId: text("order_id"), cents: integer("cents") });
const outbox = pgTable("outbox", { orderId: text("order_id") });

export const simulation = (isFixed) => ({
  topics: { ...topics, invoices: {} },
  postgres: { setup: `${CHARGES}; CREATE TABLE outbox (order_id text)` },
  processes: twice(async (context) => {
    const db = drizzle(poolOf(context));
    const invoice = await invoicer(context);
    await consume(context, async (order) => {
      const isNew = await db.transaction(async (tx) => {
        const { rowCount } = await tx.insert(charges).values({ orderId: order.id, cents: 1 }).onConflictDoNothing();
        if (isFixed && rowCount > 0) await tx.insert(outbox).values({ orderId: order.id });
        return rowCount > 0;
      });
      if (!isFixed && isNew) await invoice(order.id);
    });
    while (isFixed) {
      for (const { orderId } of await db.select().from(outbox)) {
        await invoice(orderId);
        await db.delete(outbox).where(eq(outbox.orderId, orderId));
      }
      await sleep(1000);
    }
  }),
  check: ({ records }) => atLeastOnce(records("orders"), records("invoices"), { id, outputId: ({ key }) => key }),
});
