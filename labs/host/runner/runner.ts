/**
 * Runs a reader's TypeScript program under real Node.js, against a lab started with `--serve`:
 *
 *     npm run program -- scheduler.ts --kubeconfig FILE
 *
 * The program is the one that runs in the lab, so it expects `kubectl proxy` on localhost:8001.
 * `served-fetch.ts` sends those requests to the lab instead, with the kubeconfig's certificates.
 * `run-file.ts` strips the types and runs the file, and `errors.ts` says where it failed. A
 * WebContainer uses those two as well (../webcontainer/run.ts).
 *
 * It doesn't check types, and it can't load TypeScript through a dynamic `import()`.
 */
import process from 'node:process';
import { parseArgs } from 'node:util';
import { runFile } from './run-file.ts';
import { readAccess, useServedLab } from './served-fetch.ts';

const isClone = process.argv[1]?.endsWith('.ts');
const call = isClone ? 'npm run program --' : 'quorate run';
const lab = isClone ? 'npm run lab --' : 'quorate lab';

const USAGE = `Usage: ${call} FILE.ts [--kubeconfig FILE] [-- ARGUMENT...]

Runs your program against a lab. Get an exercise's files and start its lab in another terminal:

    ${lab} write-scheduler --serve --files my-scheduler

The lab prints the path of its kubeconfig. Pass it with --kubeconfig, or set KUBECONFIG.
`;

const options = {
  help: { type: 'boolean', short: 'h' },
  kubeconfig: { type: 'string' },
} as const;

function fail(message: string, code: number): never {
  process.stderr.write(message);
  process.exit(code);
}

function readArguments() {
  try {
    return parseArgs({ allowPositionals: true, options });
  } catch (error) {
    return fail(`${(error as Error).message.replace(/\. To specify.*/s, '.')}\n\n${USAGE}`, 2);
  }
}

const { positionals, values } = readArguments();
const [file, ...args] = positionals;
const kubeconfig = values.kubeconfig ?? process.env['KUBECONFIG'];
if (values.help) {
  process.stdout.write(USAGE);
} else if (file === undefined) {
  fail(USAGE, 2);
} else if (!kubeconfig) {
  fail(`No kubeconfig was given.\n\n${USAGE}`, 2);
} else {
  // npm runs its scripts in the project's folder, wherever the reader typed the command.
  if (process.env['npm_lifecycle_event'] === 'program') {
    process.chdir(process.env['INIT_CWD'] ?? '.');
  }
  const access = readAccess(kubeconfig);
  if (typeof access === 'string') fail(`${access}\n`, 1);
  useServedLab(access);
  runFile(file, args);
}
