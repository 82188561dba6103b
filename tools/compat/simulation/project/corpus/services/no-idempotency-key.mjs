import axios from "axios";
import { consume, topics, twice } from "../common.mjs";
import { http, PAYMENTS, paidOnce } from "../payments.mjs";

export const report = /processed more than once[\s\S]*sends POST https:[\s\S]*sends POST https:/;

export const simulation = (isFixed) => ({
  topics,
  http,
  processes: twice((context) =>
    consume(context, (order) => {
      const headers = isFixed ? { "idempotency-key": order.id } : {};
      return axios.post(`${PAYMENTS}/charges`, order, { headers, timeout: 2000, proxy: false });
    }),
  ),
  check: paidOnce,
});
