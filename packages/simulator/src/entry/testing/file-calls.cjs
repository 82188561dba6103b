/** Calls the functions of `node:fs` in every style, with and without their optional arguments, and prints the results. */
const fs = require("node:fs");
const { Readable } = require("node:stream");
const { text } = require("node:stream/consumers");
const { finished } = require("node:stream/promises");
const { pathToFileURL } = require("node:url");

/** Closed after each call, because Node.js 26 throws if it collects an open one. */
const handles = [];
async function open(...args) {
  handles.push(await fs.promises.open(...args));
  return handles.at(-1);
}

const STYLES = {
  sync: async (name, ...args) => fs[`${name}Sync`](...args),
  callback: (name, ...args) =>
    new Promise((resolve, reject) => fs[name](...args, (error, ...rest) => (error ? reject(error) : resolve(rest)))),
  promise: (name, ...args) => fs.promises[name](...args),
  handle: (name, path, ...args) => open(path, "r+").then((handle) => handle[name](...args)),
};
const { O_CREAT, O_WRONLY, COPYFILE_EXCL, W_OK, X_OK } = fs.constants;
const fd = () => fs.openSync("f", "r+");
const bytes = (length = 4) => Buffer.alloc(length);
const view = () => new DataView(new TextEncoder().encode("-view-").buffer, 1, 4);
const recursive = { recursive: true };

const DATA = () => [
  ...[["x"], ["78", "hex"], ["78", { encoding: "hex" }], ["x", null], ["x", { flag: "a" }], ["x", { flush: true }]],
  ...[[Buffer.from("x")], [new Uint16Array([0x6162])], [view()], [""], [1], [{}], [null], [undefined], ["x", "none"]],
  ...[[["a", Buffer.from("b")]], [Readable.from(["a", "b"])], [new Blob(["web"]).stream()], [["78"], "hex"]],
  ["x", { signal: AbortSignal.abort() }],
];
const ENCODINGS = [[], [undefined], [null], ["utf8"], ["hex"], [{ encoding: "hex" }], [{ encoding: null }], [{}]];
const READS = () => [
  ...[[], [bytes()], [view()], [new Uint16Array(2)], [{ buffer: bytes(), position: 2 }], [bytes(), null]],
  ...[
    [bytes(), { offset: 1, length: 2, position: 3 }],
    [bytes(), 1, 2, null],
    [bytes(), 0, 2, -1],
  ],
  ...[
    [bytes(), 0, 0, 0],
    [bytes(), 0, 9, 0],
  ],
];
const WRITES = () => [
  ...[["x"], ["x", 2], ["78", 2, "hex"], ["78", null, "hex"], [view()], [Buffer.from("xyz"), 1], [1], [{}]],
  ...[
    [Buffer.from("xyz"), 1, 1],
    [Buffer.from("xyz"), 1, 1, 4],
    [Buffer.from("xyz"), { offset: 1, position: 2 }],
  ],
];
const STATS = [[], [undefined], [{ bigint: true }], [{}]];
const TIMES = [
  [1, 2],
  ["1", "2.5"],
  [new Date(1000), new Date(2000)],
];
const on = (first, lists) => lists.map((rest) => [typeof first === "function" ? first() : first, ...rest]);
const paths = (path) => [[path], [Buffer.from(path)], [pathToFileURL(path)], ["missing/x"], [""], [undefined]];

/** The lists of arguments for each function. `f` is a file and `d` a directory. */
const BY_PATH = {
  access: () => [...paths("f"), ...on("f", [[undefined], [null], [W_OK], [X_OK]])],
  appendFile: () => [...paths("f").map(([path]) => [path, "x"]), ...on("f", DATA())],
  chmod: () => on("f", [[0o600], ["600"], []]),
  chown: () => on("f", [[-1, -1]]),
  copyFile: () => on("f", [["new"], ["d/a"], ["d/a", COPYFILE_EXCL], ["new", null], [pathToFileURL("new")]]),
  cp: () => [["f", "new"], ["f", "d/a", { force: false }], ...on("d", [["new"], ["new", recursive]])],
  link: () => on("f", [["new"], ["d/a"]]),
  lstat: () => [...paths("f"), ...on("f", STATS)],
  lutimes: () => on("f", TIMES),
  mkdir: () => [
    ...[...paths("new"), ...on("new", [[0o700], ["700"], [{ mode: 0o700 }], [undefined]])],
    ...["new/a/b", "d/new/a/", "d", "f"].map((path) => [path, recursive]),
  ],
  mkdtemp: () => [["new"], ["d/"], [`${process.cwd()}/d/`], [Buffer.from("new")], ["new", "utf8"], ["new", "buffer"]],
  open: () => [
    ...paths("f"),
    ...on("f", [[undefined], [null], ["w"], ["wx"], ["as+"]]),
    ...on("new", [[O_CREAT | O_WRONLY], ["w", "600"], ["w", null], ["w", undefined]]),
  ],
  opendir: () => [...paths("d"), ["d", { bufferSize: 1 }]],
  readFile: () => [...paths("f"), ...on("f", ENCODINGS), ["d"], ["f", { signal: AbortSignal.abort() }]],
  readdir: () => [
    ...paths("d"),
    ...on("d", [
      ...ENCODINGS,
      ["buffer"],
      [recursive],
      [{ withFileTypes: true }],
      [{ withFileTypes: true, ...recursive }],
    ]),
  ],
  readlink: () => [["f"]],
  realpath: () => [["f"], ["d/../f"], [pathToFileURL("f")], ["f", "buffer"], ["f", null]],
  rename: () => [...on("f", [["new"], ["d/a"], ["d"], ["f"], [pathToFileURL("new")]]), ...on("d", [["new"], ["f"]])],
  rm: () => [...paths("f").slice(0, 4), ["d"], ["d", recursive], ["missing", { force: true }]],
  rmdir: () => [["d"], ["f"], ["d/e"], ["d/e", {}]],
  stat: () => [...paths("f"), ...on("f", STATS)],
  truncate: () => on("f", [[], [undefined], [2], [9], [-1]]),
  unlink: () => paths("f"),
  utimes: () => on("f", TIMES),
  writeFile: () => [...paths("f").map(([path]) => [path, "x"]), ...on("f", DATA()), ["new", "x", { mode: 0o600 }]],
};
/** The arguments after the descriptor. A file handle has the same methods, without the prefix `f`. */
const BY_DESCRIPTOR = {
  appendFile: DATA,
  close: () => [[]],
  fchmod: () => [[0o600], ["600"]],
  fchown: () => [[-1, -1]],
  fdatasync: () => [[]],
  fstat: () => STATS,
  fsync: () => [[]],
  ftruncate: () => [[], [undefined], [2], [-1]],
  futimes: () => TIMES,
  read: READS,
  readFile: () => ENCODINGS,
  readv: () => [[[bytes(2), view()]], [[bytes(2)], 3], [[bytes(2)], null]],
  write: WRITES,
  writeFile: DATA,
  writev: () => [[[Buffer.from("x"), view()]], [[Buffer.from("x")], 3], [[]]],
};
/** The test has created `real/`, with `file`, `sub/a`, and the links `to-file` and `to-sub`. */
const OTHERS = {
  stdin: async () => [
    fs.readFileSync(0, "utf8"),
    fs.readSync(0, bytes()),
    await text(fs.createReadStream("", { fd: 0 })),
  ],
  "bigint position": () => {
    const buffer = bytes();
    return [fs.readSync(fd(), buffer, 0, 2, 3n), buffer];
  },
  "missing entry": () => fs.statSync("missing", { throwIfNoEntry: false }),
  "no callback": () => [fs.close(fd()), fs.stat("f")],
  exists: async () => [fs.existsSync(""), fs.existsSync(), await new Promise((resolve) => fs.exists("f", resolve))],
  "read stream": () => text(fs.createReadStream("f", { start: 1, end: 3, encoding: "hex" })),
  "write stream": () => finished(fs.createWriteStream("f", { flags: "r+", start: 1 }).end("x")),
  "handle streams": async () => {
    await finished((await open("f", "a")).createWriteStream().end("x"));
    return text((await open("f")).createReadStream({ start: 2 }));
  },
  "handle as path": async () => fs.promises.writeFile(await open("f", "w"), ["a", "b"]),
  "real entries": () => fs.readdirSync("../real", { withFileTypes: true }),
  "opened file": () => {
    const describe = () => [fs.statSync("../real/file").mode, fs.statSync("../real/file").mtimeMs];
    const before = String(describe());
    fs.openSync("../real/file");
    return before === String(describe());
  },
  "changed target": () => {
    fs.writeFileSync("../real/sub/new", "new");
    fs.appendFileSync("../real/file", "!");
    return ["to-sub/new", "to-sub/a", "to-file"].map((name) => fs.readFileSync(`../real/${name}`, "utf8"));
  },
  "opened links": () => {
    fs.appendFileSync("../real/to-file", "!");
    fs.unlinkSync("../real/to-sub/a");
    const [link, entries] = ["../real/to-file", fs.readdirSync("../real", { withFileTypes: true })];
    return [
      fs.realpathSync(link),
      fs.readlinkSync(link),
      fs.readFileSync("../real/file"),
      fs.readdirSync("../real/sub"),
      entries,
    ];
  },
  "moved links": () => {
    fs.renameSync("../real/to-file", "../real/moved");
    fs.rmSync("../real/to-sub", recursive);
    return [fs.readdirSync("../real", recursive).sort(), fs.readlinkSync("../real/moved")];
  },
};

function describe(value) {
  if (ArrayBuffer.isView(value))
    return Buffer.from(value.buffer, value.byteOffset, value.byteLength)
      .toString("latin1", 0, 99)
      .replace(/\0+$/, "\0")
      .concat(":bytes");
  if (Array.isArray(value)) return value.filter((each) => each !== undefined).map(describe);
  if (typeof value === "number" && value > 9) return "number";
  if (Object(value) !== value) return value ?? undefined;
  if ("mtime" in value)
    return [
      value instanceof fs.Stats,
      typeof value.size,
      Number(value.size),
      value.isFile(),
      typeof value.mtime.getTime(),
    ];
  if ("isFile" in value)
    return [value instanceof fs.Dirent, value.name, value.parentPath, value.isFile(), value.isSymbolicLink()];
  if ("close" in value) return [value.path, void value.close()];
  return Object.entries(value).map(([key, each]) => [key, describe(each)]);
}

/** Returns the path, mode and contents of each file, and the times that a call has set. */
function describeFiles() {
  return fs
    .readdirSync(".", recursive)
    .sort()
    .map((path) => {
      const stats = fs.statSync(path);
      return [
        path,
        stats.mode.toString(8),
        stats.isFile() && fs.readFileSync(path, "latin1"),
        stats.mtimeMs < 9999 && stats.mtimeMs,
      ].join();
    });
}

async function print(name, call) {
  for (const entry of fs.readdirSync(".")) fs.rmSync(entry, recursive);
  fs.mkdirSync("d/e", recursive);
  for (const path of ["f", "d/a"]) fs.writeFileSync(path, "abcdef");
  const result = await (async () => describe(await call()))().catch(({ code, path }) => [
    code,
    code === "ENOENT" && !name.includes("opendir") && path,
  ]);
  for (const handle of handles.splice(0)) await handle.close();
  const line = `${name}: ${JSON.stringify([result, describeFiles()])}`.replaceAll(__dirname, "");
  console.log(
    name.includes("mkdtemp")
      ? line.replace(/(new|d\/)[A-Za-z0-9]{6}/g, "$1*").replace(/\["d,.*/, (files) => files.split('"').sort())
      : line,
  );
}

async function main() {
  fs.mkdirSync("work");
  process.chdir("work");
  for (const [style, call] of Object.entries(STYLES)) {
    for (const [name, lists] of Object.entries(style === "handle" ? {} : BY_PATH)) {
      for (const [index, args] of lists().entries())
        await print(`${style} ${name} ${index}`, () => call(name, ...args));
    }
    for (const [name, lists] of Object.entries(style === "promise" ? {} : BY_DESCRIPTOR)) {
      for (const [index, args] of lists().entries()) {
        const run = () => (style === "handle" ? call(name.replace(/^f/, ""), "f", ...args) : call(name, fd(), ...args));
        await print(`${style} ${name}(fd) ${index}`, run);
      }
    }
  }
  for (const [name, call] of Object.entries(OTHERS)) await print(name, call);
}

void main();
