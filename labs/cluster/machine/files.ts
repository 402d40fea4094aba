import { limitNewFile, limitWrite } from './file-limits.ts';
import {
  charge,
  Condition,
  COST,
  type Disk,
  type Task,
  type Kernel,
  type Wait,
} from '../kernel/index.ts';
import { baseName, parentPath } from './path.ts';

/** Linux errno names. Each program formats its own message from them. */
export type FileError =
  'ENOENT' | 'ENOTDIR' | 'EISDIR' | 'EEXIST' | 'ENOTEMPTY' | 'EBUSY' | 'ENOSPC' | 'EIO' | 'EROFS';

/** The `strerror` text for each error, as in `cat: x: No such file or directory`. */
export const fileErrorTexts: Record<FileError, string> = {
  ENOENT: 'No such file or directory',
  ENOTDIR: 'Not a directory',
  EISDIR: 'Is a directory',
  EEXIST: 'File exists',
  ENOTEMPTY: 'Directory not empty',
  EBUSY: 'Device or resource busy',
  ENOSPC: 'No space left on device',
  EIO: 'Input/output error',
  EROFS: 'Read-only file system',
};

export interface FileStatus {
  readonly kind: 'file' | 'directory';
  readonly size: number;
  readonly modifiedAtUs: number;
  /** Permission bits, for `ls -l`: 0o644, 0o755. */
  readonly mode: number;
  /**
   * Set for a symbolic link: the path that it points to. The link's `size` is this path's length.
   */
  readonly target?: string;
}

/** A file change, with the operation names of Go's fsnotify library. */
export interface FileEvent {
  readonly kind: 'CREATE' | 'WRITE' | 'REMOVE' | 'RENAME';
  readonly path: string;
}

interface Node {
  readonly kind: 'file' | 'directory';
  modifiedAtUs: number;
  mode: number;
  readonly target?: string;
}

/**
 * A machine's file system: a directory tree whose file contents are stored on a `Disk`.
 *
 * Paths must be absolute and normalized (see `resolvePath`). Operations return a FileError on
 * failure and undefined on success. The exceptions are `read` and `list`, which return undefined on
 * failure; `check` then gives the reason.
 *
 * Simplifications: everything runs as root, symbolic links can only point to files, and programs
 * handle device files themselves.
 */
export class FileSystem {
  /** For observers: called just before a file or directory is written, moved or removed. */
  beforeChange?: (path: string, movedTo?: string) => void;
  /** For observers: called with each file that `read` returns. */
  onRead?: (path: string, text: string) => void;
  readonly #disk: Disk;
  readonly #storedInLab: () => number;
  readonly #clock: Pick<Kernel, 'wallUs'>;
  readonly #nodes = new Map<string, Node>();
  readonly #watches = new Map<string, Condition>();
  readonly #listeners = new Map<string, (event: FileEvent) => void>();
  /** Each directory's entries, unsorted. */
  readonly #lists = new Map<string, Set<string>>();

  constructor(disk: Disk, clock: Pick<Kernel, 'wallUs'>, storedInLab = (): number => disk.stored) {
    this.#storedInLab = storedInLab;
    this.#disk = disk;
    this.#clock = clock;
    this.#add('/', 'directory', 0o755);
  }

  stat(path: string): FileStatus | undefined {
    charge(1 + path.length * COST.copy);
    const node = this.#node(path);
    if (node?.target !== undefined) return { ...node, size: node.target.length };
    return node && { ...node, size: node.kind === 'file' ? this.#disk.size(path) : 4_096 };
  }

  isDirectory(path: string): boolean {
    return this.#node(path)?.kind === 'directory';
  }

  isFile(path: string): boolean {
    return this.#node(path)?.kind === 'file';
  }

  /** Returns the error from using `path` as the given kind, or undefined if there is none. */
  check(path: string, kind: 'file' | 'directory'): FileError | undefined {
    const node = this.#node(this.#follow(path));
    if (node === undefined) return this.#missing(path);
    if (node.kind === kind) return undefined;
    return kind === 'file' ? 'EISDIR' : 'ENOTDIR';
  }

  read(name: string): string | undefined {
    const path = this.#follow(name);
    const text = this.isFile(path) ? this.#disk.read(path) : undefined;
    if (text !== undefined) this.onRead?.(path, text);
    return text;
  }

  /** Replaces a file's content, creating the file if needed. */
  write(name: string, text: string, mode = 0o644): FileError | undefined {
    const path = this.#follow(name);
    limitWrite(text.length, text.length - this.size(path), this.#storedInLab);
    const isNew = !this.isFile(path);
    const error = this.#open(path, mode) ?? this.#disk.write(path, text);
    if (isNew) this.#notify(path, 'CREATE');
    if (!isNew || text !== '') this.#notify(path, 'WRITE');
    return error;
  }

  append(name: string, text: string): FileError | undefined {
    const path = this.#follow(name);
    limitWrite(this.size(path) + text.length, text.length, this.#storedInLab);
    const error = this.#open(path, 0o644) ?? this.#disk.append(path, text);
    this.#notify(path, 'WRITE');
    return error;
  }

  /** Creates a symbolic link to a file, along with the link's parent directories. */
  link(path: string, target: string): void {
    if (this.makeDirectory(parentPath(path), true) || this.#node(path)) return;
    this.beforeChange?.(path);
    this.#nodes.set(path, { kind: 'file', modifiedAtUs: this.#clock.wallUs, mode: 0o777, target });
    this.#lists.get(parentPath(path))!.add(baseName(path));
  }

  /** Reserves space for a file, like fallocate(2), creating it if needed. */
  allocate(path: string, length: number): FileError | undefined {
    return this.#open(path, 0o644) ?? this.#disk.allocate(path, length);
  }

  /** Returns 0 if the file doesn't exist. */
  size(path: string): number {
    return this.#disk.size(path);
  }

  /** Waits until the file's current content would survive a power loss, like fsync(2). */
  sync(path: string): Task<FileError | undefined> {
    return this.#disk.sync(path);
  }

  /** Wakes when a directory's direct child is created, removed or written, like inotify(7). */
  watch(folder: string): Wait<void> {
    let watch = this.#watches.get(folder);
    if (watch === undefined) this.#watches.set(folder, (watch = new Condition()));
    return watch.changed;
  }

  /**
   * Sets a directory's single listener, which gets an event for each change to a direct child, and
   * for the directory's own removal or renaming. Omit `listener` to remove it.
   */
  listen(folder: string, listener?: (event: FileEvent) => void): void {
    if (listener) this.#listeners.set(folder, listener);
    else this.#listeners.delete(folder);
  }

  /** Returns a directory's entries, sorted. */
  list(path: string): string[] | undefined {
    const names = this.#lists.get(path);
    if (names === undefined) return undefined;
    charge(1 + names.size);
    return [...names].sort();
  }

  /** Creates a directory. With `parents`, it behaves like `mkdir -p`. */
  makeDirectory(path: string, parents = false): FileError | undefined {
    const existing = this.#node(path);
    if (existing) return parents && existing.kind === 'directory' ? undefined : 'EEXIST';
    limitNewFile(path, this.#nodes.size);
    if (parents && this.#node(parentPath(path)) === undefined) {
      const error = this.makeDirectory(parentPath(path), true);
      if (error) return error;
    }
    const error = this.#missing(path) === 'ENOTDIR' ? 'ENOTDIR' : undefined;
    if (error) return error;
    if (!this.isDirectory(parentPath(path))) return 'ENOENT';
    this.#add(path, 'directory', 0o755);
    return undefined;
  }

  /** Removes a file or an empty directory. */
  remove(path: string): FileError | undefined {
    const node = this.#node(path);
    if (node === undefined) return this.#missing(path);
    if (path === '/') return 'EBUSY';
    if (node.kind === 'directory' && this.list(path)!.length > 0) return 'ENOTEMPTY';
    this.beforeChange?.(path);
    this.#nodes.delete(path);
    this.#lists.delete(path);
    this.#unlink(path);
    this.#disk.remove(path);
    this.#notify(path, 'REMOVE');
    return undefined;
  }

  /** Removes a file or a directory, recursively. */
  removeAll(path: string): FileError | undefined {
    for (const name of this.list(path) ?? []) {
      this.removeAll(path === '/' ? `/${name}` : `${path}/${name}`);
    }
    return this.remove(path);
  }

  /** Moves a file or directory, replacing any file at the destination. */
  rename(from: string, to: string): FileError | undefined {
    const node = this.#node(from);
    if (node === undefined) return this.#missing(from);
    if (from === to) return undefined;
    if (!this.isDirectory(parentPath(to))) return this.#missing(to);
    if (this.isDirectory(to)) return node.kind === 'file' ? 'EISDIR' : 'ENOTEMPTY';
    if (node.kind === 'directory' && this.isFile(to)) return 'ENOTDIR';
    if (to.startsWith(`${from}/`)) return 'EBUSY';
    charge(this.#nodes.size / 4);
    this.beforeChange?.(from, to);
    this.beforeChange?.(to);
    for (const [path, moved] of [...this.#nodes]) {
      if (path !== from && !path.startsWith(`${from}/`)) continue;
      const target = to + path.slice(from.length);
      this.#nodes.delete(path);
      this.#nodes.set(target, moved);
      const names = this.#lists.get(path);
      this.#lists.delete(path);
      if (names) this.#lists.set(target, names);
      this.#disk.rename(path, target);
    }
    this.#unlink(from);
    this.#lists.get(parentPath(to))?.add(baseName(to));
    this.#notify(from, 'RENAME');
    this.#notify(to, 'CREATE');
    return undefined;
  }

  /** Updates a file's modification time, or creates an empty file. */
  touch(path: string): FileError | undefined {
    const node = this.#node(path);
    if (node) node.modifiedAtUs = this.#clock.wallUs;
    return node ? undefined : this.write(path, '');
  }

  /** Sets the permission bits that `ls -l` shows. */
  changeMode(path: string, mode: number): FileError | undefined {
    const node = this.#node(path);
    if (node) node.mode = mode;
    return node ? undefined : this.#missing(path);
  }

  /** After a power loss, removes the entries of files that were never synced to disk. */
  recover(): void {
    for (const [path, node] of [...this.#nodes]) {
      if (node.kind !== 'file' || node.target !== undefined || this.#disk.has(path)) continue;
      this.#nodes.delete(path);
      this.#unlink(path);
    }
  }

  #unlink(path: string): void {
    this.#lists.get(parentPath(path))?.delete(baseName(path));
  }

  #notify(path: string, kind: FileEvent['kind']): void {
    if (this.#watches.size > 0) this.#watches.get(parentPath(path))?.notify();
    if (this.#listeners.size === 0) return;
    this.#listeners.get(parentPath(path))?.({ kind, path });
    if (kind === 'REMOVE' || kind === 'RENAME') this.#listeners.get(path)?.({ kind, path });
  }

  #follow(path: string): string {
    return this.#node(path)?.target ?? path;
  }

  #node(path: string): Node | undefined {
    return this.#nodes.get(path);
  }

  #open(path: string, mode: number): FileError | undefined {
    const node = this.#node(path);
    if (node?.kind === 'directory') return 'EISDIR';
    if (node === undefined && !this.isDirectory(parentPath(path))) return this.#missing(path);
    this.beforeChange?.(path);
    if (node === undefined) limitNewFile(path, this.#nodes.size);
    if (node === undefined) this.#add(path, 'file', mode);
    else node.modifiedAtUs = this.#clock.wallUs;
    return undefined;
  }

  #add(path: string, kind: Node['kind'], mode: number): void {
    this.#nodes.set(path, { kind, modifiedAtUs: this.#clock.wallUs, mode });
    this.#lists.get(parentPath(path))?.add(baseName(path));
    if (kind === 'directory') this.#lists.set(path, new Set());
    if (kind === 'file') this.#disk.write(path, '');
  }

  /** The error for a missing path: ENOTDIR if an ancestor is a file, otherwise ENOENT. */
  #missing(path: string): FileError {
    for (let at = parentPath(path); at !== '/'; at = parentPath(at)) {
      if (this.isFile(at)) return 'ENOTDIR';
      if (this.isDirectory(at)) break;
      charge(at.length * COST.copy);
    }
    return 'ENOENT';
  }
}
