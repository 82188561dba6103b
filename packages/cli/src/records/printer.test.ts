import type { ConsumedRecord } from "@chronik/client";
import { expect, it } from "vitest";
import { OutputClosed } from "../output.ts";
import { NonBlockingOutput } from "./non-blocking-output.ts";
import { Printer, type PrinterOptions } from "./printer.ts";
import { chooseFormat } from "./record-format.ts";

const record = (partition: number, offset: number, value: string): ConsumedRecord => ({
  topic: "t",
  partition,
  offset,
  timestamp: 1,
  key: null,
  headers: [],
  value: Buffer.from(value),
});

/** An output that accepts a few bytes at a time, and sometimes none. */
function slowOutput(): { written: () => string; output: NonBlockingOutput } {
  let written = "";
  let calls = 0;
  const write = (_: number, bytes: Uint8Array) => {
    if (++calls % 3 === 0) throw Object.assign(new Error("full"), { code: "EAGAIN" });
    written += Buffer.from(bytes.subarray(0, 2)).toString();
    return Math.min(bytes.length, 2);
  };
  return { written: () => written, output: new NonBlockingOutput({ fd: 1, write }) };
}

const options: PrinterOptions = { format: chooseFormat({}), recordsMax: Number.POSITIVE_INFINITY };

it("prints whole lines to a slow reader and tracks its position", async () => {
  const { written, output } = slowOutput();
  const printer = new Printer(output, { ...options, format: chooseFormat({ keySeparator: "=" }) });
  await printer.print([record(0, 4, "one"), record(1, 9, "two"), record(0, 5, "three")]);
  expect(written()).toBe("=one\n=two\n=three\n");
  expect([...printer.printed]).toEqual([
    ["t-0", 6],
    ["t-1", 10],
  ]);
});

it("stops at the record limit and counts only printed records", async () => {
  const { written, output } = slowOutput();
  const printer = new Printer(output, { ...options, recordsMax: 2 });
  await printer.print([record(0, 0, "a")]);
  expect(printer.isFull).toBe(false);
  await printer.print([record(0, 1, "b"), record(1, 0, "c")]);
  expect([written(), printer.isFull, printer.count]).toEqual(["a\nb\n", true, 2]);
  expect([...printer.printed]).toEqual([["t-0", 2]]);
});

it("does not count records that could not be written", async () => {
  const write = () => {
    throw Object.assign(new Error("gone"), { code: "EPIPE" });
  };
  const printer = new Printer(new NonBlockingOutput({ fd: 1, write }), options);
  await expect(printer.print([record(0, 0, "a")])).rejects.toThrow(OutputClosed);
  expect(printer.printed.size).toBe(0);
});
