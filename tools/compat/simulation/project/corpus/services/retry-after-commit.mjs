import postgres from "postgres";
import { BALANCES, balancesAreSums } from "../balances.mjs";
import { consume, topics } from "../common.mjs";

export const report = /took effect although billing-1 got an error, and was sent again/;

export const simulation = (isFixed) => ({
  topics,
  postgres: { setup: BALANCES },
  processes: {
    billing(context) {
      const sql = postgres(context.postgresUrl);
      return consume(context, async (order) => {
        if ((await sql`SELECT FROM processed WHERE order_id = ${order.id}`).count > 0) return;
        const apply = () =>
          sql.begin(async (tx) => {
            const { count } = await tx`INSERT INTO processed VALUES (${order.id}) ON CONFLICT DO NOTHING`;
            if (isFixed && count === 0) return;
            await tx`UPDATE balances SET cents = cents + ${order.cents} WHERE customer = ${order.customer}`;
          });
        await apply().catch(apply);
      });
    },
  },
  check: balancesAreSums,
});
