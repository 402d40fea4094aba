import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** A recorded command of a real program. The output is missing if it is withheld (`held`). */
export interface RecordedCase {
  readonly id: string;
  readonly cmd: string;
  readonly stdin?: string | null;
  /** The files in the working directory, by name. */
  readonly files?: Readonly<Record<string, string>>;
  readonly stdout?: string;
  readonly stderr?: string;
  readonly code?: number;
  readonly seconds?: number;
  readonly held?: boolean;
  readonly volatile?: boolean;
  readonly env?: { readonly ETCDCTL_ENDPOINTS: string };
}

/** The cases in a directory by file name, in recording order. */
export function readCases(folder: string | URL): ReadonlyMap<string, RecordedCase> {
  const base = folder instanceof URL ? fileURLToPath(folder) : folder;
  const files = readdirSync(base).filter((name) => name.endsWith('.json'));
  return new Map(
    files.sort().map((name) => {
      const text = readFileSync(`${base}/${name}`, 'utf8');
      return [name, JSON.parse(text) as RecordedCase];
    }),
  );
}

/** For example, 49 for `etcd-049-lease-expire`. */
export function numberOf({ id }: RecordedCase): number {
  return Number(/\d+/.exec(id)![0]);
}
