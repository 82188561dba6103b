import type { SpawnOptions } from "node:child_process";

export class Steps {
  failed: number;
  try(name: string, work: () => Promise<unknown>): Promise<boolean>;
  notTried(name: string, reason: string): void;
  summary(name?: string): string;
}

export function runCommand(command: string, cwd: string, environment?: NodeJS.ProcessEnv): Promise<string>;
export function runProgram(program: string, args: readonly string[], options?: SpawnOptions): Promise<string>;
export function userEnvironment(more?: NodeJS.ProcessEnv): NodeJS.ProcessEnv;
