import { BlockList, isIP } from "node:net";
import { expect, it } from "vitest";
import { hostAt, hostTest, rangeBits } from "./hosts.ts";

const ADDRESSES = [
  "10.0.0.0",
  "10.1.2.3",
  "10.255.255.255",
  "11.0.0.1",
  "192.168.1.17",
  "127.0.0.1",
  "::1",
  "fd00::17",
  "fd00:0:0:1::",
  "2001:db8::ff00:42:8329",
  "fe80::1",
];
const RANGES = [
  "10.0.0.0/8",
  "10.1.2.3/32",
  "192.168.1.16/28",
  "0.0.0.0/0",
  "::/0",
  "fd00::/8",
  "fd00::/64",
  "::1/128",
];

it.each(RANGES)("%s matches the same addresses as Node's BlockList", (range) => {
  const [network, length] = range.split("/") as [string, string];
  const type = (address: string) => (isIP(address) === 4 ? "ipv4" : "ipv6");
  const list = new BlockList();
  list.addSubnet(network, Number(length), type(network));
  const isIn = hostTest(range);
  const expected = ADDRESSES.filter((address) => type(address) === type(network) && list.check(address, type(address)));
  expect(ADDRESSES.filter((address) => isIn(hostAt(`/${address}`)))).toEqual(expected);
});

it("different spellings of an address are equal", () => {
  for (const written of ["::1", "0:0:0:0:0:0:0:1", "0000::0001", "::0.0.0.1"]) {
    expect(hostTest(written)(hostAt("/::1"))).toBe(true);
  }
  expect(hostTest("127.0.0.1")(hostAt("/::ffff:127.0.0.1"))).toBe(true);
  expect(hostTest("FE80::1")(hostAt("/fe80::1%eth0"))).toBe(true);
  expect(hostTest("127.0.0.1")(hostAt("/127.0.0.2"))).toBe(false);
  expect(hostTest("*")(hostAt("/anything"))).toBe(true);
});

it.each([
  "10.0.0.0/33",
  "10.0.0/8",
  "10.0.0.256/8",
  "::/129",
  "1::2::3/8",
  "1:2:3:4:5:6:7:8:9/8",
  "example.com/8",
  "10.0.0.0/",
  "/8",
  "10.0.0.0/8/8",
])("%s is not a range", (text) => expect(rangeBits(text)).toBeUndefined());
