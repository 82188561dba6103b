export function git(cwd: string, ...args: string[]): string;
