import { expect, test } from "vitest";
import { PASSWORD, TOKEN } from "./mock/server.ts";
import { browserSessions, heading } from "./visit.ts";

const visit = browserSessions();

test("asks for the admin token, then shows the requested view", async () => {
  const { page } = await visit("#/topics", { prepare: ({ state }) => Object.assign(state, { needsToken: true }) });
  await heading(page, "Access token").waitFor();
  await page.getByLabel("Token").fill("wrong");
  await page.keyboard.press("Enter");
  await page.getByText("This is not the token of this node.").waitFor();
  await page.getByLabel("Token").fill(TOKEN);
  await page.keyboard.press("Enter");
  await page.getByRole("link", { name: "orders" }).waitFor();
});

test("users sign in and out", async () => {
  const { page, mock } = await visit("#/groups", {
    prepare: ({ state }) => Object.assign(state, { session: { ...state.session, needsSignIn: true } }),
  });
  await heading(page, "Sign in").waitFor();
  expect(mock.state.requests.filter((request) => !request.endsWith("/session"))).toEqual([]);
  await page.getByLabel("Name").fill("ada");
  await page.getByLabel("Password").fill("wrong");
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.getByText("Wrong name or password.").waitFor();
  await page.getByLabel("Password").fill(PASSWORD);
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.getByRole("link", { name: "billing" }).waitFor();
  await page.getByRole("button", { name: "Sign out" }).click();
  await heading(page, "Sign in").waitFor();
  expect(await page.getByRole("link", { name: "billing" }).count()).toBe(0);
});

test("asks for the token again if the node requires it, then continues", async () => {
  const { page, mock } = await visit("#/");
  await heading(page, "All partitions are in sync").waitFor();
  mock.state.needsToken = true;
  await page.getByLabel("Token").fill(TOKEN);
  await page.keyboard.press("Enter");
  await heading(page, "All partitions are in sync").waitFor();
});
