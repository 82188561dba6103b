import { expect, test } from "vitest";
import { kindOf } from "./sql-text.ts";

test.for([
  ["WITH due AS (SELECT 1) UPDATE t SET n = 1", "write"],
  ["SELECT charge($1)", "write"],
  ["SELECT * FROM billing.charge($1)", "write"],
  ["SELECT count(*) FROM t WHERE note = 'insert' FOR UPDATE", "read"],
  ["SELECT * FROM generate_series(1, 3)", "read"],
  ["/* delete */ COMMIT", "commit"],
  ["ROLLBACK TO SAVEPOINT a", "begin"],
] as const)("%s is a %s", ([sql, kind]) => expect(kindOf(sql)).toBe(kind));
