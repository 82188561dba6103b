import { ClientError } from "@chronik/client";
import { UsageError } from "@chronik/common";
import { expect, it } from "vitest";
import { failureObject, printsJson } from "./note.ts";

it("errors are JSON for commands that print JSON, but not for those that read it", () => {
  const asked = (words: string) => printsJson(words.split(" "));
  expect([asked("topics list --json"), asked("consume orders --json"), asked("status --json --wait 5")]).toEqual(
    Array(3).fill(true),
  );
  expect([asked("topics list"), asked("produce orders --json"), asked("topics describe -- --json")]).toEqual(
    Array(3).fill(false),
  );
});

it("a JSON error has a stable code, the Kafka error name if a broker returned one, and the message", () => {
  const rejected = new ClientError("REFUSED", "no", { kafkaCode: 29 });
  expect(failureObject(rejected)).toEqual({
    error: "REFUSED",
    kafkaError: "TOPIC_AUTHORIZATION_FAILED",
    message: "no",
  });
  expect(failureObject(new UsageError("say what"))).toEqual({ error: "USAGE", message: "say what" });
  expect(failureObject(new TypeError("x is not a function"))).toMatchObject({ error: "UNEXPECTED" });
});
