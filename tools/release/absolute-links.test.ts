import { expect, test } from "vitest";
import { absoluteLinks } from "./absolute-links.ts";

const repository = { url: "https://example.com/owner/chronik", commit: "abc123" };
const BLOB = `${repository.url}/blob/abc123`;
const RAW = `${repository.url}/raw/abc123`;
const rewrite = (markdown: string): string => absoluteLinks(markdown, "packages/wal/README.md", repository);

test.each([
  ["[a](../../docs/a.md#b)", `[a](${BLOB}/docs/a.md#b)`],
  ['[a](./a.md "Title") [b](examples/)', `[a](${BLOB}/packages/wal/a.md "Title") [b](${BLOB}/packages/wal/examples/)`],
  ["[a](/LICENSE) [b](../..)", `[a](${BLOB}/LICENSE) [b](${BLOB}/)`],
  ["[`a[0]`\nwrapped](../queue)", `[\`a[0]\`\nwrapped](${BLOB}/packages/queue)`],
  ["([a](/a_(1).md)) [b](</b c.md>)", `([a](${BLOB}/a_(1).md)) [b](<${BLOB}/b c.md>)`],
  ["[![a](/a.svg)](/a.md)", `[![a](${RAW}/a.svg)](${BLOB}/a.md)`],
  ["[a]: ../../a.md\r\n[b]: /b.png 'B'\r\n", `[a]: ${BLOB}/a.md\r\n[b]: ${RAW}/b.png 'B'\r\n`],
  ["<a href='/a.md'><img\n src=\"/a.png\"></a>", `<a href='${BLOB}/a.md'><img\n src="${RAW}/a.png"></a>`],
  ["- a\n  - b\n\n    [c](/c.md)", `- a\n  - b\n\n    [c](${BLOB}/c.md)`],
  ["a stray `\n\n[a](/a.md) `b`", `a stray \`\n\n[a](${BLOB}/a.md) \`b\``],
])("rewrites %j", (markdown, expected) => {
  expect(rewrite(markdown)).toBe(expected);
  expect(rewrite(expected)).toBe(expected);
});

test.each([
  "[a](https://example.org/a) [b](//example.org) [c](mailto:a@example.org) [d](#api)",
  "`handlers[0](event)` and ``a ` [b](c)``",
  "\\[a\\](b) <!-- [a](b) -->",
  "[^1]: A footnote",
  "```js\nhandlers[0](event);\n\n[key]: value\n```",
  "````md\n```\n[a](b)\n```\n[a](b)\n````",
  "~~~html\n<img src='a.png'>\n~~~",
  "1. Step\n\n   ```js\n   a[0](b);\n\n   ```",
  "> ```js\n> a[0](b);\n> ```",
  "Text\n\n    a[0](b);\n    c[0](d);",
  "- Item\n\n      a[0](b);",
])("leaves %j alone, and continues after it", (markdown) => {
  expect(rewrite(`${markdown}\n\n[z](/z.md)\n`)).toBe(`${markdown}\n\n[z](${BLOB}/z.md)\n`);
});

test("rejects a link that leads out of the repository", () => {
  expect(() => rewrite("[a](../../../a.md)")).toThrow("packages/wal/README.md: the link to ../../../a.md leads out");
});
