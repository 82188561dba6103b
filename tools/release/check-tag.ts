// Usage: node tools/release/check-tag.ts <tag>
// Exits with code 1 unless the tag can release the current commit. It is the first step of the release workflow.
import { root } from "../../scripts/bootstrap.mjs";
import { checkoutProblems, tagProblems } from "./preconditions.ts";

const [tag] = process.argv.slice(2);
const problems = tag
  ? [...checkoutProblems(root), ...tagProblems(root, tag)]
  : ["usage: node tools/release/check-tag.ts <tag>"];
if (problems.length > 0) {
  console.error(problems.join("\n"));
  process.exit(1);
}
console.log(`${tag} can release this commit`);
