// The installation command of the manual. It checks the version of Node.js before it loads any TypeScript.
import "./require-node.mjs";

await import("./install-packages.ts");
