// Prints the pages and words of the manual at a commit: `node tools/docs/count.ts [<commit>]`.
import { root } from "../../scripts/bootstrap.mjs";
import { git } from "../release/git.ts";

/** Marks a whole page. Pages that only contain generated lists count as written. */
const GENERATED = /^# .*\n\n<!-- Generated from /;

const [commit = "HEAD"] = process.argv.slice(2);
const pages = git(root, "ls-tree", "-r", "--name-only", commit, "--", "docs")
  .split("\n")
  .filter((path) => path.endsWith(".md"))
  .map((path) => ({ path, text: git(root, "show", `${commit}:${path}`) }));
const groups = Object.groupBy(pages, ({ path, text }) => {
  if (GENERATED.test(text)) return "generated references";
  return path.startsWith("docs/internals/") ? "written internals" : "written user pages";
});
const wordsOf = (group: typeof pages) => group.reduce((sum, { text }) => sum + text.split(/\s+/).length, 0);
const rows = Object.entries({ ...groups, total: pages });
console.table(Object.fromEntries(rows.map(([name, group]) => [name, { pages: group.length, words: wordsOf(group) }])));
