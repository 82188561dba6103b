import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Metafile, Plugin } from "esbuild";

/** The directories of all npm packages that are part of any bundle. */
const bundled = new Set<string>();

/** Writes the licenses of bundled npm packages next to the bundles, as those licenses require. */
export const licenses: Plugin = {
  name: "licenses",
  setup(build) {
    build.onEnd(({ metafile, errors }) => {
      if (errors.length > 0 || metafile === undefined) return;
      for (const directory of packagesIn(metafile)) bundled.add(directory);
      mkdirSync("dist", { recursive: true });
      writeFileSync("dist/THIRD-PARTY-LICENSES.txt", [...bundled].sort().map(licenseIn).join("\n"));
    });
  },
};

/** Returns the directories of the npm packages in a bundle. */
function packagesIn({ inputs }: Metafile): string[] {
  return [...new Set(Object.keys(inputs).flatMap((file) => file.match(PACKAGE_DIR) ?? []))];
}

const PACKAGE_DIR = /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/;

function licenseIn(directory: string): string {
  const { name, version } = JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
  const file = readdirSync(directory).find((one) => /^licen[cs]e(\.(md|txt))?$/i.test(one));
  const text = file === undefined ? WITHOUT_FILE[name]?.(directory) : readFileSync(join(directory, file), "utf8");
  if (text === undefined) throw new Error(`${name} is bundled, and its license was not found in ${directory}`);
  return `${name} ${version}\n\n${text}`;
}

/** The licenses of packages that declare one but do not ship its text. */
const WITHOUT_FILE: Readonly<Record<string, (directory: string) => string>> = {
  ...Object.fromEntries(
    ["credential-provider-http", "credential-provider-login", "nested-clients"].map((name) => [
      `@aws-sdk/${name}`,
      () => `Copyright Amazon.com, Inc. or its affiliates.\n${APACHE}`,
    ]),
  ),
  "@bufbuild/protobuf": (directory) =>
    ["index.js", "wire/varint.js"].map((file) => headerOf(join(directory, "dist/esm", file))).join("\n") + APACHE,
  "@cfworker/json-schema": () => `Copyright (c) Jeremy Danyow\n${MIT}`,
};

/** Returns the comment at the start of a source file. */
function headerOf(file: string): string {
  return /^(\/\/.*\n)+/.exec(readFileSync(file, "utf8"))![0].replace(/^\/\/ ?/gm, "");
}

const APACHE = "\nThe text of the Apache License, Version 2.0 is in this package's LICENSE file.\n";

const MIT = `
Permission is hereby granted, free of charge, to any person obtaining a copy of this software and associated
documentation files (the "Software"), to deal in the Software without restriction, including without limitation the
rights to use, copy, modify, merge, publish, distribute, sublicense, and/or sell copies of the Software, and to permit
persons to whom the Software is furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all copies or substantial portions of the
Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR IMPLIED, INCLUDING BUT NOT LIMITED TO THE
WARRANTIES OF MERCHANTABILITY, FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE AUTHORS OR
COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR
OTHERWISE, ARISING FROM, OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE SOFTWARE.
`;
