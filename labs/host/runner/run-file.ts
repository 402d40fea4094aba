import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join, resolve } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { transform } from 'sucrase';
import { formatError, SourceError } from './errors.ts';

/** A static import or re-export of a relative path, up to and including its specifier. */
const RELATIVE_IMPORT =
  /^(\s*(?:import\s*|(?:import|export)\b[^'"`;]*?\bfrom\s*))(['"])(\.\.?\/.*?)\2/gm;

/**
 * Names the global callback that deletes the temporary copies. The first module to be evaluated
 * calls it, and by then Node has read all the other modules.
 */
const LOADED = 'quorate.loaded';

/**
 * Runs a TypeScript file as the process's main program, and exits with 1 if it fails.
 *
 * Node 20 can't strip types, and a WebContainer may not support module hooks. So each file is
 * imported from a temporary JavaScript copy next to it, which has the same line numbers.
 */
export function runFile(file: string, args: readonly string[]): void {
  const main = resolve(file);
  const copies = new Map<string, string>();
  const launcher = copyOf(`${main}.start`);
  const signal = copyOf(`${main}.loaded`);
  const removeCopies = (): void => {
    for (const copy of [launcher, signal, ...copies.values()]) rmSync(copy, { force: true });
  };
  const fail = (error: unknown): never => {
    const located = locateSyntaxError(error, copies);
    removeCopies();
    process.stderr.write(formatError(located, copies));
    process.exit(1);
  };
  process.argv.splice(1, Infinity, main, ...args);
  process.on('uncaughtException', fail).on('unhandledRejection', fail);
  try {
    if (!isFile(main)) throw new SourceError(`There is no file named ${file}.`);
    const url = compile(main, copies);
    // Removing the copies on exit would need a SIGINT handler, which an endless loop would block.
    Object.assign(globalThis, { [Symbol.for(LOADED)]: removeCopies });
    writeFileSync(signal, `globalThis[Symbol.for('${LOADED}')]();`);
    writeFileSync(launcher, `import ${quoteUrl(signal)}; import ${url};`);
    import(/* @vite-ignore */ pathToFileURL(launcher).href).catch(fail);
  } catch (error) {
    fail(error);
  }
}

/** Writes copies of a file and its imports, and returns the specifier that imports it. */
function compile(file: string, copies: Map<string, string>): string {
  const copy = copyOf(file);
  if (copies.has(file)) return quoteUrl(copy);
  copies.set(file, copy);
  const stripped = stripTypes(file);
  const code = stripped.replace(RELATIVE_IMPORT, (all, start: string, _, path: string, at) => {
    const target = resolve(dirname(file), path);
    if (!isFile(target)) {
      const line = stripped.slice(0, at + start.length).split('\n').length;
      const hint = isFile(`${target}.ts`) ? ` Did you mean '${path}.ts'?` : '';
      throw new SourceError(`Error: Cannot find module '${path}'.${hint}`, { file, line });
    }
    return /^\.m?ts$/.test(extname(target)) ? start + compile(target, copies) : all;
  });
  // `sourceURL` makes stack traces name the reader's file instead of the temporary copy.
  writeFileSync(copy, `${code}\n//# sourceURL=${pathToFileURL(file).href}\n`);
  return quoteUrl(copy);
}

function stripTypes(file: string): string {
  const source = readFileSync(file, 'utf8').replace(/^\ufeff/, '');
  if (source.includes('\0')) throw new SourceError(`${basename(file)} isn't UTF-8 text.`);
  try {
    return transform(source, {
      transforms: ['typescript'],
      disableESTransforms: true,
      keepUnusedImports: true,
    }).code;
  } catch (error) {
    const { loc, message } = error as Error & { loc?: { line: number } };
    const reason = message.replace(/ \(\d+:\d+\)$/, '');
    throw new SourceError(`SyntaxError: ${reason}`, { file, line: loc?.line ?? 1 });
  }
}

/**
 * Sucrase lets some mistakes through, such as a duplicate `const`. Node then rejects the import
 * without a position, but `node --check` prints one.
 */
function locateSyntaxError(error: unknown, copies: ReadonlyMap<string, string>): unknown {
  if (!(error instanceof SyntaxError)) return error;
  for (const [file, copy] of copies) {
    if (!isFile(copy)) continue;
    const { stderr } = spawnSync(process.execPath, ['--check', copy], { encoding: 'utf8' });
    const line = Number(/\.mjs:(\d+)/.exec(stderr)?.[1]);
    if (line > 0) return new SourceError(`SyntaxError: ${error.message}`, { file, line });
  }
  return error;
}

function copyOf(file: string): string {
  return join(dirname(file), `.${basename(file)}.${process.pid}.mjs`);
}

function quoteUrl(file: string): string {
  return JSON.stringify(pathToFileURL(file).href);
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}
