import { expect, test } from "vitest";
import type { ApiRequest } from "../api-request.ts";
import { createUser } from "./users.ts";

test("rejects a principal as the name of a new user", async () => {
  const request = { body: Buffer.from('{"user": "User:eve", "password": "tide"}') } as unknown as ApiRequest;
  await expect(createUser(request)).rejects.toThrow('without the prefix "User:"');
});
