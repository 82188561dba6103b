import { CHARGE, CHARGES, chargedOnce, consume, poolOf, topics, twice } from "../common.mjs";

export const report = /committed it at [\d.]+ s\. The check found no output for it in the database/;

export const simulation = (isFixed) => ({
  topics,
  postgres: { setup: CHARGES },
  processes: twice((context) => {
    const pool = poolOf(context);
    return consume(context, async (order, { commit }) => {
      if (!isFixed) await commit();
      await pool.query(CHARGE, [order.id, order.cents]);
    });
  }),
  check: chargedOnce,
});
