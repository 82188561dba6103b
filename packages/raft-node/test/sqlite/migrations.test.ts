import { expect, test } from "vitest";
import { CommandRejection } from "../../src/index.ts";
import { Rig } from "./rig.ts";

const REBUILD = `
  CREATE TABLE new (id INTEGER PRIMARY KEY, name NOT NULL); INSERT INTO new SELECT * FROM parent;
  DROP TABLE "PARENT"; ALTER TABLE new RENAME TO parent`;
const CHILDREN = [{ id: 1 }, { id: 1 }];

function schema(action = "CASCADE"): string {
  return `
    CREATE TABLE parent (id INTEGER PRIMARY KEY, name); CREATE TABLE child (id REFERENCES Parent ON DELETE ${action});
    INSERT INTO parent VALUES (1, 'a'); INSERT INTO child VALUES (1), (1)`;
}

test.each(["CASCADE", "SET NULL", "RESTRICT", "NO ACTION"])("a rebuild keeps children with ON DELETE %s", (action) => {
  const rig = new Rig();
  rig.apply(schema(action));
  rig.apply(REBUILD);
  rig.apply(`PRAGMA defer_foreign_keys = ON; ${REBUILD}`);
  rig.apply(`PRAGMA foreign_keys=OFF; ${REBUILD}; PRAGMA foreign_key_check; PRAGMA foreign_keys=ON`);
  expect(rig.machine.query("SELECT * FROM child")).toEqual(CHILDREN);
  expect(rig.fail("INSERT INTO parent VALUES (2, NULL)")).toMatchObject({ code: "SQLITE_CONSTRAINT_NOTNULL" });
  expect(rig.fail("INSERT INTO child VALUES (2)")).toMatchObject({ code: "SQLITE_CONSTRAINT_FOREIGNKEY" });
});

test.each([
  "DROP TABLE parent",
  `DELETE FROM parent; ${REBUILD}`,
  "ALTER TABLE parent RENAME TO old; CREATE TABLE parent AS SELECT * FROM old; DROP TABLE old",
  "PRAGMA foreign_keys = 0; DELETE FROM parent",
])("%s is rejected, because it leaves orphans", (sql) => {
  const rig = new Rig();
  rig.apply(schema());
  const error = rig.fail(sql, "request");
  expect(error).toMatchObject({ code: "SQLITE_CONSTRAINT_FOREIGNKEY", message: expect.stringMatching(/row of child/) });
  expect(() => rig.machine.storedResult(2)).toThrow(error as Error);
  expect(rig.machine.query("SELECT * FROM child")).toEqual(CHILDREN);
  rig.apply("DELETE FROM parent");
  expect(rig.machine.query("SELECT * FROM child")).toEqual([]);
});

test("a rebuild that removes the key of a parent is rejected", () => {
  const rig = new Rig();
  rig.apply(schema());
  expect(rig.fail(REBUILD.replace("PRIMARY KEY", ""))).toBeInstanceOf(CommandRejection);
});

test("actions run unless a command drops a parent or turns foreign keys off", () => {
  const rig = new Rig();
  rig.apply(schema());
  rig.apply("PRAGMA foreign_keys = OFF; DELETE FROM parent; INSERT INTO parent VALUES (1, 'b')");
  expect(rig.machine.query("SELECT * FROM child")).toEqual(CHILDREN);
  rig.apply("PRAGMA foreign_keys = ON; CREATE TABLE other (a); DROP TABLE other; DELETE FROM parent");
  expect(rig.machine.query("SELECT * FROM child")).toEqual([]);
  rig.apply("DROP TABLE parent; DROP TABLE child");
});

test("a rebuild in the apply option takes effect once, even if that wraps errors", () => {
  const rig = new Rig<string, unknown>({
    apply(db, sql) {
      try {
        return db.run(sql);
      } catch (error) {
        throw new CommandRejection(String(error));
      }
    },
  });
  rig.apply(schema());
  rig.apply(`INSERT INTO child VALUES (1); ${REBUILD}`);
  expect(rig.machine.query("SELECT * FROM child")).toEqual([...CHILDREN, { id: 1 }]);
});
