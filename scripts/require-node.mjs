// Exits on an unsupported Node.js. This is JavaScript, because a Node.js that cannot run TypeScript must get this far.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`Chronik needs Node.js 26 or newer; this is ${process.versions.node}.`);
  process.exit(1);
}
