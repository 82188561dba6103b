import { ClientError } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { failureOf, failureOfChange, RetryTimeout } from "./failure.ts";

test.each([
  [new ClientError("TIMED_OUT", "no response"), true],
  [new ClientError("UNREACHABLE", "closed the connection"), true],
  [new ClientError("NOT_NOW", "timed out", { kafkaCode: errorCodes.REQUEST_TIMED_OUT }), true],
  [new RetryTimeout("late", { cause: new ClientError("NOT_NOW", "not the controller") }), true],
  [new ClientError("REFUSED", "the topic exists"), false],
])("after %s, a change may still take effect: %s", (error, isUnknown) => {
  expect(failureOfChange(error, false)!.body.isOutcomeUnknown ?? false).toBe(isUnknown);
  expect(failureOf(error, false)!.body).not.toHaveProperty("isOutcomeUnknown");
});
