import { expect, test } from "vitest";
import { otherConsoles } from "./other-consoles.ts";

const HOSTS = ["https://a:9292/", "https://b:9292/", "https://c:9292/"];
const LOCAL = ["http://127.0.0.1:9292/", "http://127.0.0.1:9293/"];

test.each([
  ["at the node's own address", HOSTS, "https://a:9292/#/topics", [2, 3]],
  ["on the nodes' machine", LOCAL, "http://localhost:9292/", [2]],
  ["through a load balancer", HOSTS, "https://kafka.example:9292/", []],
  ["through a proxy on the node's host", HOSTS, "https://a/", []],
  ["under a path prefix", HOSTS, "https://a:9292/kafka/", []],
  ["through a tunnel", HOSTS, "https://localhost:9292/", []],
  ["through a tunnel to the only node on loopback", [LOCAL[0]!, HOSTS[1]!], "http://localhost:9292/", []],
  ["from another machine than that of a node on loopback", [HOSTS[0]!, LOCAL[0]!], "https://a:9292/", []],
  ["in one of several containers", [LOCAL[0]!, LOCAL[0]!], "http://localhost:9292/", []],
])("offers the right consoles to a viewer %s", (_, urls, page, offered) => {
  const consoles = urls.map((url, index) => ({ nodeId: index + 1, url }));
  expect(otherConsoles(consoles, 1, new URL(page)).map(({ nodeId }) => nodeId)).toEqual(offered);
});
