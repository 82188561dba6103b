export function freePorts(count: number): Promise<string[]>;
