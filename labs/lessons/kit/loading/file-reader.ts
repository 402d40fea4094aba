/*
 * Reads the manifests, scripts and exercises in a lesson's files/ folder:
 *
 *     const readFiles = fileReader(import.meta.url, () =>
 *       import.meta.glob('./files/**', { query: '?raw', eager: true }),
 *     );
 *
 *     topology: withFiles(stackedTopology(1, 2), readFiles('shop.yaml', 'db.yaml')),
 *
 * Vite replaces the glob with the files' text. It has to be written out in the lesson, so that the
 * text is bundled with that lesson only. Node has no `import.meta.glob`, so it reads the disk.
 */

/** The result of a glob with `?raw`, by path. Each module's default export is a file's text. */
type RawModules = Readonly<Record<string, { default: string }>>;

/**
 * Returns the named files for `withFiles`. Their order is part of the lesson's starting cluster.
 * An absolute path such as `/etc/motd` is read from `files/etc/motd`.
 * @throws if a file doesn't exist
 */
export type FileReader = (...names: string[]) => Record<string, string>;

/** @param moduleUrl the `import.meta.url` of a module next to the files/ folder */
export function fileReader(moduleUrl: string, glob: () => RawModules): FileReader {
  const read = (name: string): string => {
    const path = `./files/${name.replace(/^\//, '')}`;
    const text = import.meta.env ? glob()[path]?.default : readFromDisk(new URL(path, moduleUrl));
    if (text === undefined) throw new Error(`Cannot find lesson file ${path} from ${moduleUrl}`);
    // An editor on Windows may save CRLF, which would change the starting cluster.
    return text.replaceAll('\r\n', '\n');
  };
  return (...names) => Object.fromEntries(names.map((name) => [name, read(name)]));
}

function readFromDisk(file: URL): string | undefined {
  const { existsSync, readFileSync } = process.getBuiltinModule('node:fs');
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}
