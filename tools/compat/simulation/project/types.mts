// Only compiled, as an ES module and as CommonJS.
import { exactlyOnce, type ProcessContext, type SimulationSummary, simulate } from "@chronik/simulator";

async function billing({ store, brokers }: ProcessContext): Promise<void> {
  await store.set("broker", brokers[0]);
}

export const summary: Promise<SimulationSummary> = simulate({
  processes: { billing },
  check: ({ records, store }) => exactlyOnce(records("orders"), store.entries<string>(), { outputId: (e) => e.value }),
});

// @ts-expect-error: The options are typed, not `any`.
simulate({ processes: { billing }, check() {}, seeds: "many" });
