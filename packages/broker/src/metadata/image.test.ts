import { expect, it } from "vitest";
import { EMPTY_IMAGE, type MetadataImage, topicNamed } from "./image.ts";

it("a name longer than the maximum is not looked up", () => {
  const found: string[] = [];
  const topicIdByName = { get: (name: string) => void found.push(name) };
  const image = { ...EMPTY_IMAGE, topicIdByName } as unknown as MetadataImage;
  expect(topicNamed(image, "x".repeat(250))).toBeUndefined();
  expect(topicNamed(image, "x".repeat(249))).toBeUndefined();
  expect(found).toEqual(["x".repeat(249)]);
});
