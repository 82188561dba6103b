import assert from "node:assert/strict";
import {
  atLeastOnce,
  caughtUp,
  exactlyOnce,
  inOrderPerKey,
  type RunResult,
  type SimulationOptions,
  type TopicRecord,
} from "@chronik/simulator";
import type { Order } from "../src/billing.ts";
import { type OrderHandler, runService } from "../src/service.ts";

const CUSTOMERS = ["ada", "ben", "cleo", "dev", "eva", "finn", "gia", "hugo"];

/** The last order but two is large enough for a fraud review. */
const ORDERS: Order[] = Array.from({ length: 40 }, (_, index) => ({
  id: `order-${index + 1}`,
  customer: CUSTOMERS[index % CUSTOMERS.length],
  cents: index === 37 ? 250_000 : 1000 + 50 * index,
}));

/** Describes two instances of the service with the given handler, their input, and the expected result. */
export function simulationOf(handler: OrderHandler): SimulationOptions {
  return {
    topics: {
      orders: { partitions: 6, input: ORDERS.map((order) => ({ key: order.customer, value: JSON.stringify(order) })) },
      invoices: {},
    },
    processes: {
      billing: { instances: 2, run: ({ brokers, store }) => runService({ brokers, database: store }, handler) },
    },
    check,
  };
}

function check({ records, store, group }: RunResult): void {
  const orders = records("orders");
  const invoices = records("invoices");
  const id = (record: TopicRecord): string => JSON.parse(String(record.value)).id;

  caughtUp(group("billing"));
  exactlyOnce(orders, store.entries<Order>("charges/"), { id, outputId: ({ value }) => value.id });
  atLeastOnce(orders, invoices, { id });
  inOrderPerKey(orders, invoices, { id });

  for (const customer of CUSTOMERS) {
    const total = ORDERS.filter((order) => order.customer === customer).reduce((sum, { cents }) => sum + cents, 0);
    assert.equal(store.get(`balances/${customer}`), total, `the balance of ${customer} is not the sum of the orders`);
  }
}
