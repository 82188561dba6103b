export interface Manifest {
  readonly name: string;
  readonly description: string;
  readonly exports: Readonly<Record<string, { readonly source: string }>>;
}

export function readManifest(directory: string): Manifest;
export function publicPackages(): string[];
