// Starts Chromium as the console's browser tests do. Their helper needs the workspace.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { type Browser, chromium } from "playwright-core";
import { SiteError } from "./site-error.ts";

const NAMES = ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];

/** Starts a browser that can reach only the loopback interface. */
export function openBrowser(): Promise<Browser> {
  const directories = (process.env.PATH ?? "").split(delimiter);
  const candidates = NAMES.flatMap((name) => directories.map((directory) => join(directory, name)));
  const executablePath = process.env.CHROMIUM ?? candidates.find((file) => existsSync(file));
  if (executablePath === undefined) {
    throw new SiteError("Chromium is not on PATH. Install it (Debian: apt-get install chromium) or set CHROMIUM.");
  }
  const args = ["--disable-quic", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"];
  return chromium.launch({ executablePath, args });
}
