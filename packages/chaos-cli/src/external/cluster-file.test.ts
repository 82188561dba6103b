import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readClusterFile } from "./cluster-file.ts";
import { formatCommand } from "./command-template.ts";

const EXAMPLES = join(import.meta.dirname, "../../examples");
const directory = mkdtempSync(join(tmpdir(), "chaos-cluster-file-"));
afterAll(() => rmSync(directory, { recursive: true }));

const VALID = {
  bootstrapServers: ["a:9092"],
  nodes: [1, 2, 3],
  commands: { kill: ["ctl", "kill", "{id}"], start: ["ctl", "start", "{id}"] },
};

function read(content: string | Buffer | object) {
  const file = join(directory, "cluster.yaml");
  const isText = typeof content === "string" || Buffer.isBuffer(content);
  writeFileSync(file, isText ? content : JSON.stringify({ ...VALID, ...content }));
  return readClusterFile(file);
}

function withValue(value: string, ...command: string[]) {
  const nodes = { 1: { value }, 2: { value: "b" }, 3: { value: "c" } };
  return { nodes, commands: { kill: command, start: VALID.commands.start } };
}

it.each(readdirSync(EXAMPLES))("the example %s has the five commands for each node", (name) => {
  const { nodes } = readClusterFile(join(EXAMPLES, name));
  expect([...nodes.values()].map((commands) => Object.keys(commands).sort().join())).toEqual(
    Array(3).fill("kill,pause,resume,start,stop"),
  );
});

const VARIABLE = `\${HOME}`;

it("keeps every argument as it was written, also in a file from Windows", () => {
  const text = [
    "bootstrapServers: a:9092, b:9092",
    "commandConfig: client.properties",
    "nodes: [10, 0, 2]",
    "commands:",
    `  kill: [ctl, -9, 010, no, "x-{id}", "${VARIABLE}", "{{end}}", "{.status}"]`,
    '  start: [ctl, "{id}"]',
  ].join("\r\n");
  const file = read(Buffer.from(`\ufeff${text}`, "utf16le"));
  expect([...file.nodes.keys()]).toEqual([0, 2, 10]);
  expect(file.nodes.get(0)?.kill).toEqual(["ctl", "-9", "010", "no", "x-0", VARIABLE, "{{end}}", "{.status}"]);
  expect(file).toMatchObject({
    bootstrapServers: ["a:9092", "b:9092"],
    commandConfig: join(directory, "client.properties"),
  });
});

it("puts a value into one argument, and does not expand it again", () => {
  const { nodes } = read(withValue("a b; $(c) {id}", "ctl", "{value}"));
  expect(nodes.get(1)?.kill).toEqual(["ctl", "a b; $(c) {id}"]);
});

it("leaves braces with a space in them alone", () => {
  const { nodes } = read({ commands: { start: ["awk", "{ print }", "{id}"] } });
  expect(nodes.get(1)?.start).toEqual(["awk", "{ print }", "1"]);
});

it.each([
  ["", "it must be a map"],
  ["nodes: [1\n", "line 2"],
  [{ bootstrapServer: "a:1" }, "unknown key bootstrapServer; did you mean bootstrapServers?"],
  [{ bootstrapServers: ["a"] }, '"a" is not host:port'],
  [{ nodes: [1, 2, 2] }, "at least three brokers"],
  [{ nodes: [1, 2, 3, 2] }, "nodes lists node 2 twice"],
  [{ commands: { start: ["awk", "{print}", "{id}"] } }, "for literal braces, write { print }"],
  [{ nodes: ["kafka-1", 2, 3] }, '"kafka-1" is not a node id'],
  [{ commands: { kill: ["ctl", "{id}"] } }, "commands has kill, so it also needs start"],
  [{ commands: { start: "ctl start {id}" } }, "must be a list of a program and its arguments"],
  [{ commands: { start: ["ctl", { id: "" }] } }, "with quotes around each placeholder"],
  [{ commands: { start: ["ctl", "{host}"] } }, "uses {host}, but node 1 has no host"],
  [{ commands: { start: ["ctl", "kafka-1"] } }, "commands.start is the same for two nodes"],
  [withValue("a; reboot", "sudo", "/usr/bin/ssh", "host", "{value}"), "/usr/bin/ssh passes it to a shell"],
  [withValue("-oProxyCommand=x", "ssh", "{value}"), "cannot start with a dash"],
  [{ topicConfig: { "cleanup.policy": "compact" } }, "topicConfig cannot set cleanup.policy"],
  [{ prefix: "a b" }, "prefix must be the start of a topic name"],
  [{ timeoutSeconds: "3m" }, "timeoutSeconds must be a number of seconds"],
])("rejects %j", (content, message) => {
  expect(() => read(content)).toThrow(message);
});

it("shows a command so that a shell would run the same one, and a terminal sees no escape code", () => {
  const words = ["a b", "it's", "$(id)", "", "\u001b[2J\n'\\"];
  const text = formatCommand(["printf", "%s|", ...words]);
  expect(text).toMatch(/^[ -~]+$/);
  expect(execFileSync("bash", ["-c", text], { encoding: "utf8" })).toBe(`${words.join("|")}|`);
});

it("rejects Windows-1252", () => {
  const file = Buffer.from(`# comment\r${JSON.stringify({ ...VALID, commandConfig: "é" })}`, "latin1");
  expect(() => read(file)).toThrow("it is not valid UTF-8 in line 2");
});
