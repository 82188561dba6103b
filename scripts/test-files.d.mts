export function findTests(directory: string, matches: (text: string) => boolean): string[];
export function hasModuleTag(text: string, tag: string): boolean;
export function mayHaveLongTests(text: string): boolean;
