import type { Machine } from './machine.ts';
import { parseUnitFile, type UnitFile } from './unit-file.ts';
import type { UnitSource } from './unit-keys.ts';

/** The unit search path, highest priority first. */
const UNIT_FOLDERS = [
  '/etc/systemd/system',
  '/run/systemd/system',
  '/lib/systemd/system',
  '/usr/lib/systemd/system',
] as const;

/** An entry in a `.wants` directory enables a unit. We use plain files instead of symlinks. */
const WANTS_SUFFIX = '.wants';

export type UnitFileState = 'enabled' | 'disabled' | 'static';

/** Appends `.service` unless the name already ends in a unit type. */
export function unitName(name: string): string {
  const isWhole = /\.(service|socket|target|timer|mount|device|path|slice|scope|swap)$/.test(name);
  return isWhole ? name : `${name}.service`;
}

/** Reads a machine's unit files, and enables or disables them. */
export class UnitStore {
  readonly #machine: Machine;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** The sorted names of all services that have a unit file. */
  names(): string[] {
    const { files } = this.#machine;
    const all = UNIT_FOLDERS.flatMap((folder) => files.list(folder) ?? []);
    return [...new Set(all)].filter((name) => name.endsWith('.service')).sort();
  }

  /** Returns undefined if the unit file doesn't exist. */
  read(name: string): UnitFile | undefined {
    const sources = this.#sourcesOf(name);
    return sources.length === 0 ? undefined : parseUnitFile(name, sources);
  }

  /** True if the unit file or its drop-ins have changed since they were read. */
  hasChanged({ name, sources }: UnitFile): boolean {
    return JSON.stringify(this.#sourcesOf(name)) !== JSON.stringify(sources);
  }

  /**
   * Returns the unit file followed by its drop-ins, in file name order. A drop-in in `/etc`
   * overrides a packaged drop-in with the same name.
   */
  #sourcesOf(name: string): UnitSource[] {
    const { files } = this.#machine;
    const main = UNIT_FOLDERS.map((folder) => `${folder}/${name}`).find((path) =>
      files.isFile(path),
    );
    if (main === undefined) return [];
    const dropIns = new Map<string, string>();
    for (const folder of UNIT_FOLDERS.flatMap((one) => [`${one}/${name}.d`, `${one}/service.d`])) {
      for (const file of files.list(folder) ?? []) {
        if (file.endsWith('.conf') && !dropIns.has(file)) dropIns.set(file, `${folder}/${file}`);
      }
    }
    const paths = [main, ...[...dropIns.keys()].sort().map((file) => dropIns.get(file)!)];
    return paths.map((path) => ({ path, text: files.read(path) ?? '' }));
  }

  /** The units that start at boot. */
  enabledNames(): string[] {
    const folder = `${UNIT_FOLDERS[0]}/multi-user.target${WANTS_SUFFIX}`;
    return this.#machine.files.list(folder) ?? [];
  }

  stateOf(file: UnitFile): UnitFileState {
    if (this.#links(file).some((path) => this.#machine.files.isFile(path))) return 'enabled';
    return file.wantedBy.length > 0 ? 'disabled' : 'static';
  }

  /** Enables a unit at boot. Returns the lines that `systemctl enable` prints. */
  enable(file: UnitFile): string[] {
    const { files } = this.#machine;
    return this.#links(file)
      .filter((path) => !files.isFile(path))
      .map((path) => {
        this.#machine.install(path, '');
        return `Created symlink ${path} → ${file.path}.`;
      });
  }

  /** Returns the lines that `systemctl disable` prints. */
  disable(file: UnitFile): string[] {
    const { files } = this.#machine;
    return this.#links(file)
      .filter((path) => files.remove(path) === undefined)
      .map((path) => `Removed "${path}".`);
  }

  /**
   * Implements `systemctl revert`: removes the unit's local drop-ins, and its local unit file if
   * that overrides a packaged one. Returns the removed paths.
   */
  revert(name: string): string[] {
    const { files } = this.#machine;
    const isPackaged = UNIT_FOLDERS.slice(2).some((folder) => files.isFile(`${folder}/${name}`));
    const paths = UNIT_FOLDERS.slice(0, 2).flatMap((folder) => {
      const dropIns = `${folder}/${name}.d`;
      const inside = (files.list(dropIns) ?? []).map((file) => `${dropIns}/${file}`);
      return [...inside, dropIns, ...(isPackaged ? [`${folder}/${name}`] : [])];
    });
    return paths.filter((path) => files.remove(path) === undefined);
  }

  #links(file: UnitFile): string[] {
    return file.wantedBy.map((by) => `${UNIT_FOLDERS[0]}/${by}${WANTS_SUFFIX}/${file.name}`);
  }
}
