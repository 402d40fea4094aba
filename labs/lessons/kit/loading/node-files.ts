/*
 * Loads lessons and incidents from disk when Node runs the source directly. This file is also
 * bundled for the browser, so it gets Node's built-in modules at run time instead of importing
 * them.
 */

/** An error message for each skipped file. These fail the build, but not `npm run lab`. */
export const skippedFiles: string[] = [];

export function teamPath(folder: string): string {
  return `${process.env['QUORATE_TEAM'] || 'team'}/${folder}`;
}

/** The absolute paths of a folder's entries, or none if it doesn't exist. */
export function listFolder(folder: string): string[] {
  const { existsSync, readdirSync } = process.getBuiltinModule('node:fs');
  const { resolve } = process.getBuiltinModule('node:path');
  return (existsSync(folder) ? readdirSync(folder) : []).map((name) => resolve(folder, name));
}

/**
 * Imports the export `name` from `labs/lessons/FOLDER/file`, for each folder that has that file.
 * The result is keyed by folder.
 * @throws If a file doesn't load or lacks the export. A built-in lesson is never skipped.
 */
export function importFromFolders<T>(
  file: string,
  name: string,
  except: readonly string[],
): Record<string, T> {
  const { existsSync, readdirSync } = process.getBuiltinModule('node:fs');
  const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);
  const { dirname } = process.getBuiltinModule('node:path');
  const lessons = dirname(require.resolve('../../index.ts'));
  const found: Record<string, T> = {};
  for (const folder of readdirSync(lessons)) {
    const path = `${lessons}/${folder}/${file}`;
    if (except.includes(folder) || !existsSync(path)) continue;
    const value = (require(path) as Record<string, T | undefined>)[name];
    if (!value) throw new Error(`labs/lessons/${folder}/${file}: ${describeMissing(name)}`);
    found[folder] = value;
  }
  return found;
}

/**
 * Imports the export `name` from each file, keyed by path. Missing or invalid files are skipped.
 */
export function importEach<T>(
  files: readonly string[],
  name: string,
  findProblem: (value: T, file: string) => string | undefined,
): Record<string, T> {
  const { existsSync } = process.getBuiltinModule('node:fs');
  const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);
  const found: Record<string, T> = {};
  for (const file of files.filter((path) => existsSync(path))) {
    try {
      const value = (require(file) as Record<string, T | undefined>)[name];
      const problem = value ? findProblem(value, file) : describeMissing(name);
      if (problem !== undefined) throw new Error(problem);
      found[file] = value!;
    } catch (error) {
      skip(file, error as Error, name);
    }
  }
  return found;
}

function describeMissing(name: string): string {
  const advice = name === 'incident' ? '. If it holds shared code, start its name with _' : '';
  return `it exports no \`${name}\`${advice}`;
}

function skip(file: string, { message, stack = '' }: Error, name: string): void {
  const { relative } = process.getBuiltinModule('node:path');
  const fault = `${relative('', findPlace(file, stack))}: ${message}${adviseOn(message)}`;
  skippedFiles.push(fault);
  process.stderr.write(`${fault}. Skipping this ${name === 'lesson' ? 'lab' : name}.\n`);
}

/** The mistake may be in a file that `file` imports, as `lesson.ts` does `steps.ts`. */
function findPlace(file: string, stack: string): string {
  const { dirname } = process.getBuiltinModule('node:path');
  const { fileURLToPath } = process.getBuiltinModule('node:url');
  // Node puts a syntax error's file and line at the top of the stack trace.
  const [, unparsed] = /^(?:file:\/\/)?(.+\.ts:\d+)\n/.exec(stack) ?? [];
  if (unparsed !== undefined) return decodeURI(unparsed);

  const callers = [...stack.matchAll(/(file:\/\/\S+\.ts):\d+:\d+/g)];
  const paths = callers.map(([, url]) => fileURLToPath(url!));
  return paths.find((path) => dirname(path) === dirname(file)) ?? file;
}

function adviseOn(message: string): string {
  // Windows PowerShell's `>` writes UTF-16, which Node reads as invalid characters.
  if (message.includes('\uFFFD')) return '. Save the file as UTF-8';
  const isUnknownImport = /'#course\/\w+' does not provide an export/.test(message);
  return isUnknownImport
    ? '. If an earlier release had it, see the upgrade steps in CHANGELOG.md'
    : '';
}
