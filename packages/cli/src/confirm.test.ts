import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { confirm } from "./confirm.ts";

function terminal(typed: string, isTTY = true) {
  return { input: Object.assign(new PassThrough().end(typed), { isTTY }), output: new PassThrough() };
}

test.each(["y\n", " YES \r\n"])("proceeds after %j, and escapes the question", async (typed) => {
  const used = terminal(typed);
  await confirm("Delete \u001b[2J?", {}, { terminal: used });
  expect(String(used.output.read())).toMatch(/^Delete \\.+\? \[y\/N\] $/);
});

test.each(["\n", "n\n", "yep\n", ""])("cancels after %j", async (typed) => {
  await expect(confirm("Delete?", {}, { terminal: terminal(typed) })).rejects.toMatchObject({ code: "CANCELED" });
});

test("without a terminal, requires --yes unless released scripts run the command", async () => {
  const piped = { terminal: terminal("y\n", false) };
  await expect(confirm("Delete?", {}, piped)).rejects.toThrow("Add --yes");
  await expect(confirm("Delete?", { yes: true }, piped)).resolves.toBeUndefined();
  await expect(confirm("Delete?", {}, { ...piped, proceedsInScripts: true })).resolves.toBeUndefined();
});

test("a released command does not ask in a script that runs on a terminal", async () => {
  const options = { terminal: { ...terminal("n\n"), isScripted: true }, proceedsInScripts: true };
  await expect(confirm("Delete?", {}, options)).resolves.toBeUndefined();
});
