import { PassThrough } from "node:stream";
import { text } from "node:stream/consumers";
import { afterEach, expect, it, vi } from "vitest";
import { readNewPassword } from "./new-password.ts";

afterEach(() => vi.unstubAllEnvs());

function terminalWith(typed: string | Buffer, isTTY: boolean) {
  return { input: Object.assign(new PassThrough().end(typed), { isTTY }), output: new PassThrough() };
}

it("prompts twice without showing the password", async () => {
  const terminal = terminalWith(" sécret\r sécret\r", true);
  expect(await readNewPassword("alice", {}, terminal)).toBe(" sécret");
  expect(await text(terminal.output.end())).toBe("New password for alice: \nRepeat the password: \n");
});

it.each([
  ["one\rtwo\r", "the passwords do not match"],
  ["\r\r", "is empty"],
  ["sec\x03", "canceled"],
])("rejects %j at the prompt", async (typed, message) => {
  await expect(readNewPassword("alice", {}, terminalWith(typed, true))).rejects.toThrow(message);
});

it("reads one line from standard input, and only on request", async () => {
  const flags = { passwordStdin: true } as const;
  expect(await readNewPassword("alice", flags, terminalWith("\uFEFFa b \r\n", false))).toBe("a b ");
  await expect(readNewPassword("alice", flags, terminalWith("a\nb\n", false))).rejects.toThrow("several lines");
  await expect(readNewPassword("alice", {}, terminalWith("bob\n", false))).rejects.toThrow("--password-stdin");
});

it("ignores blank lines after the password, and reports whitespace around it", async () => {
  using stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const read = (text: string) => readNewPassword("alice", { passwordStdin: true }, terminalWith(text, false));
  expect(await read("secret\n  \n")).toBe("secret");
  expect(stderr).not.toHaveBeenCalled();
  expect(await read("secret \r\n")).toBe("secret ");
  expect(stderr).toHaveBeenCalledWith(expect.stringContaining("ends with whitespace"));
});

it("rejects a password on standard input that it would read as other characters", async () => {
  const terminal = terminalWith(Buffer.from("sécret", "latin1"), false);
  const reading = readNewPassword("al", { passwordStdin: true }, terminal);
  await expect(reading).rejects.toThrow("standard input is not valid UTF-8");
});

it("prefers an option to the variable", async () => {
  vi.stubEnv("CHRONIK_NEW_PASSWORD", "variable");
  expect(await readNewPassword("alice", {}, terminalWith("", true))).toBe("variable");
  expect(await readNewPassword("alice", { password: "flag" }, terminalWith("", true))).toBe("flag");
  expect(await readNewPassword("alice", { passwordStdin: true }, terminalWith("piped", false))).toBe("piped");
});
