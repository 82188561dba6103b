import { expect, test } from "vitest";
import { loadConfig } from "../config/load.ts";
import { placeOf } from "./node-place.ts";

function listenersOf(settings: Record<string, string>): string {
  const flags = Object.entries(settings).map(([name, value]) => ({ name, value, origin: "test" }));
  const { config } = loadConfig({ file: undefined, environment: {}, overrides: [], flags, workingDir: "/" });
  return placeOf(config, { path: import.meta.dirname, clusterId: "c", directoryId: "d" }).listeners;
}

test("the place has the listeners as configured, so that neither a new IP address nor a chosen port changes it", () => {
  const pod = {
    listeners: "PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9192",
    "advertised.listeners": "PLAINTEXT://chronik-0.chronik:9092,CONTROLLER://chronik-0.chronik:9192",
  };
  expect(listenersOf(pod)).toBe(
    "PLAINTEXT://chronik-0.chronik:9092 (bound to 0.0.0.0:9092), controller chronik-0.chronik:9192",
  );
  expect(listenersOf({ listeners: "PLAINTEXT://localhost:0" })).toBe("PLAINTEXT://localhost:0, controller 127.0.0.1:0");
});
