// The example in docs/testing/simulation-postgres.md.
import { CHARGE, CHARGES, chargedOnce, consume, poolOf, topics, twice } from "../common.mjs";

export const report = /never repeated the statement that failed .* and committed an offset/;

export const simulation = (isFixed) => ({
  topics,
  postgres: { setup: CHARGES },
  processes: twice((context) => {
    const pool = poolOf(context);
    return consume(context, async (order) => {
      try {
        await pool.query(CHARGE, [order.id, order.cents]);
      } catch (error) {
        console.error(`cannot charge ${order.id}: ${error.message}`);
        if (isFixed) throw error;
      }
    });
  }),
  check: chargedOnce,
});
