import { isUtf8 } from 'node:buffer';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import { EDIT_SIZE_MAX } from '../protocol/files.ts';
import type { FileResult, ReadRequest, SaveRequest } from '../protocol/files.ts';

export type FileAccess = (request: ReadRequest | SaveRequest) => Promise<FileResult>;

type Files = Map<string, string>;

interface Appends {
  savedChars: number;
  length: number;
  quietSyncs: number;
}

const MACHINE = 'workstation';
const HOME = '/root';
/**
 * Each save adds the whole file to the record, so a program's growing output would use up the room
 * for the reader's own saves. Once appends have added this much, a file has to stop growing first.
 */
const APPENDS_SAVED_MAX_CHARS = 1024 * 1024;
const QUIET_SYNCS = 60;
const IGNORED = /^(\..*|.*\.log|node_modules|lab\.mjs|run\.mjs)$/;
const DEPTH_MAX = 3;
/** This file lists the mirrored paths, for the new lab process after a rewind or a restart. */
const INDEX = '.mirrored.json';

/**
 * Mirrors the text files in the workstation's home directory to a folder of the WebContainer.
 *
 * The lab holds the real files. An edit in the folder becomes a save in the lab, like one from the
 * Files pane, so it is in the record and survives a reload and the move back to the page.
 */
export class FileMirror {
  readonly #folder: string;
  readonly #access: FileAccess;
  /** The files in the lab and on disk, as of the last sync. */
  #inLab: Files | undefined;
  #onDisk: Files = new Map();
  readonly #appends = new Map<string, Appends>();

  constructor(folder: string, access: FileAccess) {
    this.#folder = folder;
    this.#access = access;
  }

  /** Calls must not overlap. */
  async sync(): Promise<void> {
    const lab: Files = new Map();
    if (!(await this.#readLab('', lab))) return;
    const disk = new Map(this.#readDisk(''));
    if (this.#inLab === undefined) this.#start(disk);
    const previous = this.#inLab!;
    const names = [...previous.keys()].join();
    for (const path of new Set([...lab.keys(), ...previous.keys(), ...disk.keys()])) {
      const text = disk.get(path);
      const isEdited = text !== undefined && text !== this.#onDisk.get(path);
      if (lab.get(path) !== previous.get(path) || text === undefined) {
        if (isEdited && text !== lab.get(path)) this.#write(conflictPath(path), text);
        this.#copyToDisk(path, lab.get(path));
      } else if (isEdited) {
        await this.#saveInLab(path, text);
      }
    }
    if ([...previous.keys()].join() !== names) {
      this.#write(INDEX, JSON.stringify([...previous.keys()]));
    }
  }

  /**
   * Treats files left by an earlier lab process as already synced, rather than as new edits. The
   * sync then deletes those that this lab doesn't have.
   */
  #start(disk: Files): void {
    const index = join(this.#folder, INDEX);
    const paths = existsSync(index) ? (JSON.parse(readFileSync(index, 'utf8')) as string[]) : [];
    this.#onDisk = new Map(disk);
    this.#inLab = new Map([...disk].filter(([path]) => paths.includes(path)));
  }

  #copyToDisk(path: string, text: string | undefined): void {
    const file = join(this.#folder, path);
    // The lab has no copy of a directory, or of a large or binary file, that's made in the shell.
    if (existsSync(file) && !isSmallText(file)) return;
    if (text === undefined) {
      rmSync(file, { force: true });
      this.#inLab!.delete(path);
      this.#onDisk.delete(path);
    } else {
      this.#write(path, text);
      this.#remember(path, text);
    }
  }

  /** A refused save is tried again at the next sync. */
  async #saveInLab(path: string, text: string): Promise<void> {
    const expected = this.#inLab!.get(path) ?? null;
    const isAppend = expected !== null && text.startsWith(expected);
    if (isAppend && this.#isStillGrowing(path, text)) return;
    const location = { machine: MACHINE, path: `${HOME}/${path}` };
    const { kind } = await this.#access({ type: 'save-file', ...location, text, expected });
    if (kind !== 'saved') return;
    this.#remember(path, text);
    if (isAppend) this.#appends.get(path)!.savedChars += text.length;
  }

  #isStillGrowing(path: string, { length }: string): boolean {
    const appends = this.#appends.get(path) ?? { savedChars: 0, length, quietSyncs: 0 };
    this.#appends.set(path, appends);
    appends.quietSyncs = length === appends.length ? appends.quietSyncs + 1 : 0;
    appends.length = length;
    return appends.savedChars > APPENDS_SAVED_MAX_CHARS && appends.quietSyncs < QUIET_SYNCS;
  }

  #remember(path: string, text: string): void {
    this.#inLab!.set(path, text);
    this.#onDisk.set(path, text);
  }

  #write(path: string, text: string): void {
    const file = join(this.#folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }

  /**
   * Reads the lab's files. Returns false if the workstation is off, so they aren't seen as deleted.
   */
  async #readLab(path: string, files: Files): Promise<boolean> {
    const location = { machine: MACHINE, path: path === '' ? HOME : `${HOME}/${path}` };
    const result = await this.#access({ type: 'read-path', ...location, sizeMax: EDIT_SIZE_MAX });
    if (result.kind === 'file') files.set(path, result.text);
    for (const { isDirectory, name } of result.kind === 'directory' ? result.entries : []) {
      const child = mirroredPath(path, name, isDirectory);
      if (child !== undefined && !(await this.#readLab(child, files))) return false;
    }
    return result.kind !== 'powered-off';
  }

  *#readDisk(path: string): Generator<[path: string, text: string]> {
    for (const entry of readdirSync(join(this.#folder, path), { withFileTypes: true })) {
      const child = mirroredPath(path, entry.name, entry.isDirectory());
      if (child === undefined) continue;
      const file = join(this.#folder, child);
      if (entry.isDirectory()) yield* this.#readDisk(child);
      else if (isSmallText(file)) yield [child, readFileSync(file, 'utf8')];
    }
  }
}

/** Undefined for an entry that isn't mirrored. */
function mirroredPath(parent: string, name: string, isDirectory: boolean): string | undefined {
  const path = parent === '' ? name : `${parent}/${name}`;
  const isWanted = !isDirectory || path.split('/').length <= DEPTH_MAX;
  return isWanted && !IGNORED.test(name) ? path : undefined;
}

/** The name for a conflicting version. It keeps the extension, so that it still runs. */
function conflictPath(path: string): string {
  const extension = extname(path);
  return `${path.slice(0, path.length - extension.length)}.conflict${extension}`;
}

function isSmallText(file: string): boolean {
  const stats = statSync(file, { throwIfNoEntry: false });
  return stats?.isFile() === true && stats.size <= EDIT_SIZE_MAX && isUtf8(readFileSync(file));
}
