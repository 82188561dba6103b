export const INSTALL_FROM_CLONE: string;
export function installingFromNpm(page: string): string;
export function pagesInstallingFromClone(checkout: string): string[];
export function trackedPages(checkout: string): string[];
