import { expect, it } from "vitest";
import { clip, type Span } from "./chain.ts";

const span = { baseOffset: 0, endOffset: 10, dataBytes: 100, isPage: false } as Span;

it("returns no span for an empty range", () => {
  expect(clip([span], 5, 5)).toEqual([]);
});

it.each([false, true])("never overestimates the bytes before a clipped end (page: %s)", (isPage) => {
  expect(clip([{ ...span, isPage }], 0, 9)).toMatchObject([{ endOffset: 9, dataBytes: 0 }]);
  expect(clip([{ ...span, isPage }], 5, 10)).toMatchObject([{ baseOffset: 5, dataBytes: 50 }]);
});
