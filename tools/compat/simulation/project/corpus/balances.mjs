// The schema and the check of the services that add orders to balances.
import assert from "node:assert/strict";
import { CUSTOMERS, ORDERS } from "./common.mjs";

export const BALANCES = `CREATE TABLE processed (order_id text PRIMARY KEY);
  CREATE TABLE balances (customer text PRIMARY KEY, cents int NOT NULL DEFAULT 0);
  INSERT INTO balances SELECT unnest('{${CUSTOMERS}}'::text[])`;

export async function balancesAreSums({ sql }) {
  const sum = (name) => ORDERS.reduce((total, order) => total + (order.customer === name ? order.cents : 0), 0);
  const expected = CUSTOMERS.map((customer) => ({ customer, cents: sum(customer) }));
  assert.deepEqual(await sql("SELECT * FROM balances ORDER BY customer"), expected);
}
