import os, { tmpdir } from "node:os";
import { expect, it, vi } from "vitest";
import { loadConfig } from "./load.ts";
import { addressesOf } from "./own-address.ts";

it("names the remedy if a sandbox hides the machine's addresses from a joining node", () => {
  vi.spyOn(os, "networkInterfaces").mockImplementation(() => {
    throw new Error("uv_interface_addresses returned Unknown system error 97");
  });
  const overrides = [
    "cluster.id=orders",
    "listeners=PLAINTEXT://:9092,CONTROLLER://:9192",
    "controller.quorum.bootstrap.servers=host1.test:9192",
  ];
  const sources = { file: undefined, environment: {}, overrides, flags: [], workingDir: tmpdir() };
  expect(() => loadConfig(sources)).toThrow(/error 97.*add AF_NETLINK to RestrictAddressFamilies/);
});

it("finds the addresses of a name in a hosts file", () => {
  const hosts =
    "# 10.0.0.9 kafka-0\n127.0.0.1\tlocalhost\n10.0.0.1 Kafka-0.kafka.svc kafka-0 # pod\n\nfe00::1 kafka-0\n";
  expect(addressesOf("kafka-0", hosts)).toEqual(["10.0.0.1", "fe00::1"]);
  expect(addressesOf("kafka-0.kafka.svc", hosts)).toEqual(["10.0.0.1"]);
  expect(addressesOf("kafka-1", hosts)).toEqual([]);
});
