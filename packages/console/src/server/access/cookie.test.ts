import { expect, it } from "vitest";
import { SessionCookie } from "./cookie.ts";

const node = { clusterId: "orders", nodeId: 1 };

it("is specific to this node, which may share its host with others", () => {
  const [own, neighbor] = [new SessionCookie(node, false), new SessionCookie({ ...node, nodeId: 2 }, false)];
  const header = `theme=dark; ${own.write("mine").split(";")[0]}; ${neighbor.write("theirs").split(";")[0]}`;
  expect([own.read(header), neighbor.read(header), own.read("theme=dark"), own.read(undefined)]).toEqual([
    "mine",
    "theirs",
    null,
    null,
  ]);
});

it("is HttpOnly and SameSite, and Secure if the node uses HTTPS", () => {
  expect(new SessionCookie(node, false).write("x")).toMatch(/=x; HttpOnly; SameSite=Strict$/);
  expect(new SessionCookie(node, true).write("x")).toMatch(/; SameSite=Strict; Secure$/);
});
