import type { Task } from '../../kernel/index.ts';
import type { ImageContent, ImageTable } from './container-command.ts';
import { digestNameOf, repositoryOf, wholeName } from './image-name.ts';

interface Catalogue {
  /** Of each image one or more, with their tags. */
  readonly names: readonly string[];
  /** By the whole name. */
  find(whole: string): ImageContent | undefined;
}

/** What can be fetched from elsewhere. */
export interface Registry extends Catalogue {
  /** The images whose code is loaded only when `find` doesn't have the one that is wanted. */
  loadExtra?(): Task<Catalogue>;
  /** What is said of a repository that there is not. */
  readonly missing: string;
}

/**
 * The images of one machine: those that it was delivered with, and those that were pulled since.
 *
 * Errors:  `pull` says why there is none of that name, in containerd's words
 * Differs: they take no room, and none is ever removed
 */
export class ImageStore {
  readonly #delivered: ImageTable;
  readonly #registry: Registry | undefined;
  readonly #pulled = new Map<string, ImageContent>();
  #extra: Catalogue | undefined;

  constructor(delivered: ImageTable, registry: Registry | undefined) {
    this.#delivered = delivered;
    this.#registry = registry;
  }

  /** The whole names of all that are here. */
  get names(): readonly string[] {
    return [...new Set([...this.#delivered.keys(), ...this.#pulled.keys()])].sort();
  }

  /** What an image holds that is here. Shape: `nginx`, `registry.k8s.io/etcd:3.5.30-0` */
  get(image: string): ImageContent | undefined {
    const whole = wholeName(image);
    const found = this.#pulled.get(whole) ?? this.#delivered.get(whole);
    if (found !== undefined || !whole.includes('@')) return found;
    const name = this.names.find((one) => one !== whole && digestNameOf(one) === whole);
    return name === undefined ? undefined : this.get(name);
  }

  /** What pulling an image would give, without pulling it. */
  *find(image: string): Task<ImageContent | undefined> {
    const whole = wholeName(image);
    const nameAmong = (names: Iterable<string>): string =>
      (whole.includes('@') && [...names].find((name) => digestNameOf(name) === whole)) || whole;
    const found = this.#registry?.find(nameAmong(this.#registry.names)) ?? this.get(image);
    if (found !== undefined) return found;
    if (this.#registry?.loadExtra) this.#extra = yield* this.#registry.loadExtra();
    return this.#extra?.find(nameAmong(this.#extra.names));
  }

  /** Units: bytes of the image; 0 where it was there already */
  *pull(image: string): Task<{ readonly size: number; readonly fetched: number } | string> {
    const whole = wholeName(image);
    const here = this.get(image);
    const found = yield* this.find(image);
    if (found !== undefined) {
      const size = typeof found === 'object' ? found.size : 0;
      if (here === undefined) this.#pulled.set(whole, found);
      return { size, fetched: here === undefined ? size : 0 };
    }
    const what = `failed to pull and unpack image "${whole}"`;
    const why = `failed to resolve reference "${whole}": ${whole}: not found`;
    const lab = this.#registry ? ` (${whyMissing(this.#registry, this.#extra, whole)})` : '';
    return `rpc error: code = NotFound desc = ${what}: ${why}${lab}`;
  }
}

/** A name that the lab lacks may well be a real one. */
function whyMissing(
  { missing, names }: Registry,
  extra: Catalogue | undefined,
  whole: string,
): string {
  const all = [...names, ...(extra?.names ?? [])];
  const known = all.findLast((name) => repositoryOf(name) === repositoryOf(whole));
  if (known === undefined) return missing;
  return `this lab has no registry, and only some tags, such as ${known.split(':').at(-1)}`;
}
