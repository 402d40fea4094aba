// `node run.mjs FILE.ts` in a WebContainer, where the lab already serves its API on localhost:8001.
import process from 'node:process';
import { runFile } from '../runner/run-file.ts';

const [file, ...args] = process.argv.slice(2);
if (file === undefined || file.startsWith('-')) {
  process.stderr.write('Usage: node run.mjs FILE.ts [ARGUMENT...]\n');
  process.exitCode = 2;
} else {
  runFile(file, args);
}
