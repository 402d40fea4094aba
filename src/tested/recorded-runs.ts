/* The runs that `npm run test:real -- --record` saved in runs/. Only that command writes them. */
import { existsSync, readFileSync } from 'node:fs';

export interface RecordedRun {
  readonly fingerprint: string;
  /** As YYYY-MM-DD. */
  readonly date: string;
  /** By the software's name. */
  readonly versions: Readonly<Record<string, string>>;
  /** What was changed for this procedure, besides what all real runs have in common. */
  readonly substitutions: readonly string[];
  /** From the setup to the last check. */
  readonly seconds: number;
}

export function pathOfRun(name: string): string {
  return `content/practice/real-cluster/runs/${name.replace(':', '.')}.json`;
}

export function readRun(name: string): RecordedRun | undefined {
  const path = pathOfRun(name);
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as RecordedRun) : undefined;
}
