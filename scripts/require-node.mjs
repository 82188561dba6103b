// Exits on an unsupported Node.js. This is JavaScript, because a Node.js that cannot run TypeScript must get this far.
const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
if (major < 26 || (major === 26 && minor < 14)) {
  console.error(`Chronik needs Node.js 26.14 or newer; this is ${process.versions.node}.`);
  process.exit(1);
}
