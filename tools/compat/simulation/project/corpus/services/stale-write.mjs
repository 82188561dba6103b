import assert from "node:assert/strict";
import postgres from "postgres";
import { CUSTOMERS, consume, ORDERS, topics, twice } from "../common.mjs";

export const report = /directly after its pause, although billing-\d had taken over/;

export const simulation = (isFixed) => ({
  topics,
  postgres: { setup: "CREATE TABLE latest (customer text PRIMARY KEY, order_id text, version int)" },
  processes: twice((context) => {
    const sql = postgres(context.postgresUrl);
    return consume(
      context,
      (order, { offset }) => sql`INSERT INTO latest VALUES (${order.customer}, ${order.id}, ${offset})
        ON CONFLICT (customer) DO UPDATE SET order_id = excluded.order_id, version = excluded.version
        ${isFixed ? sql`WHERE latest.version < excluded.version` : sql``}`,
    );
  }),
  async check({ sql }) {
    const expected = CUSTOMERS.map((name) => ({ order_id: ORDERS.findLast((each) => each.customer === name).id }));
    assert.deepEqual(await sql("SELECT order_id FROM latest ORDER BY customer"), expected);
  },
});
