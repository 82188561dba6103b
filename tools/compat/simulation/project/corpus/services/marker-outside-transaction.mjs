import knex from "knex";
import { BALANCES, balancesAreSums } from "../balances.mjs";
import { consume, topics, twice } from "../common.mjs";

export const report = /insert into "processed"[\s\S]*update "balances"[\s\S]*outside a transaction.* never made/;

const connect = ({ postgresUrl }) => knex({ client: "pg", connection: postgresUrl });

export const simulation = (isFixed) => ({
  topics,
  postgres: {
    async setup(context) {
      const db = connect(context);
      const migrationSource = {
        getMigrations: async () => ["balances"],
        getMigrationName: String,
        getMigration: async () => ({ up: (tx) => tx.raw(BALANCES), down() {} }),
      };
      await db.migrate.latest({ migrationSource });
      await db.destroy();
    },
  },
  processes: twice((context) => {
    const db = connect(context);
    async function apply(tx, order) {
      const { rowCount } = await tx("processed").insert({ order_id: order.id }).onConflict().ignore();
      if (rowCount > 0) await tx("balances").where({ customer: order.customer }).increment("cents", order.cents);
    }
    return consume(context, (order) => (isFixed ? db.transaction((tx) => apply(tx, order)) : apply(db, order)));
  }),
  check: balancesAreSums,
});
