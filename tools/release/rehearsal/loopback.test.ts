import { execSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { confineToLoopback } from "./loopback.ts";

const LOCAL = "http://127.0.0.1:4873/";
const OTHER = "https://registry.example.com/";
const home = mkdtempSync(join(tmpdir(), "loopback-"));
afterAll(() => rmSync(home, { recursive: true }));

test.each([undefined, OTHER, "http://127.0.0.1:1@example.com/", "http://127.0.0.1.example.com:1/"])(
  "rejects the registry %s",
  (registry) => {
    expect(() => confineToLoopback({ npm_config_registry: registry }, home)).toThrow("only to a registry on 127.0.0.1");
  },
);

test("overrides the scope's registry in the user's npmrc", { timeout: 60_000 }, () => {
  writeFileSync(join(home, ".npmrc"), `@chronik:registry=${OTHER}\nupdate-notifier=false\n`);
  const user = { PATH: process.env.PATH, HOME: home, USERPROFILE: home, npm_config_registry: LOCAL };
  const workspace = join(home, "workspace");
  mkdirSync(workspace);
  writeFileSync(join(workspace, "package.json"), "{}");
  // This reads the configuration, and sends no request.
  const registryIn = (env: NodeJS.ProcessEnv) =>
    execSync("npm config get @chronik:registry", { cwd: workspace, env, encoding: "utf8" }).trim();
  expect(registryIn(user)).toBe(OTHER);
  expect(registryIn(confineToLoopback(user, workspace))).toBe(LOCAL);
});

test("drops registries, proxies, tokens and the workflow's identity from the environment", () => {
  const names = [
    "NPM_CONFIG_@chronik:registry",
    "http_proxy",
    "NPM_TOKEN",
    "GITHUB_ACTIONS",
    "ACTIONS_ID_TOKEN_REQUEST_URL",
  ];
  const env = { ...Object.fromEntries(names.map((name) => [name, OTHER])), npm_config_registry: LOCAL };
  expect(Object.values(confineToLoopback(env, home))).not.toContain(OTHER);
});
