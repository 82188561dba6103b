import { consume, topics, twice } from "../common.mjs";
import { http, PAYMENTS, paidOnce } from "../payments.mjs";

export const report = /status 503[\s\S]*never repeated the request that failed/;

export const simulation = (isFixed) => ({
  topics,
  http,
  processes: twice((context) =>
    consume(context, async (order) => {
      const headers = { "idempotency-key": order.id };
      const response = await fetch(`${PAYMENTS}/charges`, { method: "POST", headers, body: JSON.stringify(order) });
      if (isFixed && !response.ok) throw new Error(`the payment failed with ${response.status}`);
    }),
  ),
  check: paidOnce,
});
