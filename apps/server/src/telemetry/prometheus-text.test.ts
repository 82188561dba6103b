import type { Metric } from "@chronik/broker";
import { expect, it } from "vitest";
import { prometheusText } from "./prometheus-text.ts";

function textOf(metric: Partial<Metric>): string {
  const metrics: Metric[] = [{ name: "m", type: "gauge", help: "Help", samples: () => [], ...metric }];
  return [...prometheusText([{ metrics, prepare: () => [] }])].join("");
}

it("writes HELP and TYPE lines followed by one line per sample", () => {
  const samples = () => [
    { labels: {}, value: 1.5 },
    { labels: { topic: "orders", partition: 0 }, value: 1e21 },
    { suffix: "_bucket" as const, labels: { le: "+Inf" }, value: 2 },
  ];
  expect(textOf({ samples })).toBe(
    '# HELP m Help\n# TYPE m gauge\nm 1.5\nm{topic="orders",partition="0"} 1e+21\nm_bucket{le="+Inf"} 2\n',
  );
});

it("escapes client-supplied labels and formats non-finite numbers", () => {
  const samples = () =>
    [Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY].map((value) => {
      return { labels: { group: 'a"b\\c\nd' }, value };
    });
  const label = '{group="a\\"b\\\\c\\nd"}';
  expect(textOf({ samples, help: "a\\b\nc" })).toBe(
    `# HELP m a\\\\b\\nc\n# TYPE m gauge\nm${label} NaN\nm${label} +Inf\nm${label} -Inf\n`,
  );
});

it("yields during preparation and reads metrics lazily", () => {
  const steps: string[] = [];
  const metric: Metric = {
    name: "m",
    type: "counter",
    help: "Help",
    *samples() {
      steps.push("first");
      yield { labels: {}, value: 1 };
      steps.push("second");
      yield { labels: { a: 1 }, value: 2 };
    },
  };
  const lines = prometheusText([{ metrics: [metric], prepare: () => [undefined, undefined] }])[Symbol.iterator]();
  expect([lines.next().value, lines.next().value]).toEqual(["", ""]);
  lines.next();
  expect(steps).toEqual([]);
  lines.next();
  expect(steps).toEqual(["first"]);
});
