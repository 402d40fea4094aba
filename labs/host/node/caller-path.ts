import { resolve } from 'node:path';
import process from 'node:process';

/** Resolves a path against the user's directory, since npm runs scripts in the project root. */
export function fromCaller(path: string): string {
  return resolve(process.env['INIT_CWD'] ?? '.', path);
}
