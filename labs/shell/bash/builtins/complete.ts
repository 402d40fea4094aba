import { notModelled, type Builtin } from './builtin.ts';

/** The `-o` options that match what the lab's completion does anyway: fall back to file names. */
const FALLBACKS = ['default', 'bashdefault'];

/**
 * Gives a name, usually an alias, the Tab completions of a program. The lab's completions are built
 * in, so `-F` takes only the name that a program's own script would define, such as
 * `__start_kubectl`.
 */
export const complete: Builtin = function* (shell, argv, ...rest) {
  if (!shell.process.kernel.settings.hasExactTools) return yield* notModelled(shell, argv, ...rest);
  let program = '';
  let at = 1;
  for (; argv[at]?.startsWith('-'); at += 2) {
    const [option, value = ''] = argv.slice(at, at + 2);
    if (option === '-F') program = /^__start_(.+)$/.exec(value)?.[1] ?? '';
    else if (option !== '-o' || !FALLBACKS.includes(value)) break;
  }
  const names = argv.slice(at);
  if (!shell.completions.has(program) || names.length === 0 || names[0]!.startsWith('-')) {
    const usage = 'complete [-o default] -F __start_kubectl NAME';
    yield* shell.printError(`complete: not modelled in this lab, except for \`${usage}'`);
    return 2;
  }
  for (const name of names) shell.completedAs.set(name, program);
  return 0;
};
