export const NODE_VERSIONS: readonly string[];
export const WINE_NODE_VERSION: string;
export const BUN_VERSION: string;
export const DENO_VERSION: string;
export const NPM_VERSION: string;
export function installNode(version: string): string;
export function installBun(): string;
export function installDeno(): string;
export function installNpm(): string;
