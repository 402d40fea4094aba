import type { Generation, Task } from '../../kernel/index.ts';
import type { ImageContent, ImageTable } from './container-command.ts';
import { checkImageName, digestNameOf, repositoryOf, normalizeImageName } from './image-name.ts';

interface Catalogue {
  /** At least one tagged name for each image. */
  readonly names: readonly string[];
  /** Looks up a fully qualified name. */
  find(whole: string): ImageContent | undefined;
}

/** The images that can be pulled. */
export interface Registry extends Catalogue {
  /** Lazily loads more images. Called only when `find` misses. */
  loadExtra?(generation: Generation): Task<Catalogue>;
  /** The explanation added to the pull error for an unknown repository. */
  readonly missing: string;
}

/**
 * Compressed sizes of the images that are a single program in the lab. They are what `crictl
 * images` shows for the amd64 images of Kubernetes 1.32.11 and etcd 3.5.24, whatever the tag.
 */
const COMPONENT_SIZES = new Map([
  ['registry.k8s.io/etcd', 23_700_000],
  ['registry.k8s.io/kube-apiserver', 29_100_000],
  ['registry.k8s.io/kube-controller-manager', 26_700_000],
  ['registry.k8s.io/kube-proxy', 31_200_000],
  ['registry.k8s.io/kube-scheduler', 21_100_000],
]);

/**
 * A node's preinstalled and pulled images. In the lab they use no disk space, and only `crictl rmi`
 * removes them.
 */
export class ImageStore {
  readonly #preinstalled: ImageTable;
  readonly #registry: Registry | undefined;
  readonly #pulled = new Map<string, ImageContent>();
  readonly #removed = new Set<string>();
  readonly #generation: Generation;
  #extra: Catalogue | undefined;

  constructor(delivered: ImageTable, registry: Registry | undefined, generation: Generation) {
    this.#generation = generation;
    this.#preinstalled = delivered;
    this.#registry = registry;
  }

  /** The fully qualified names of all local images. */
  get names(): readonly string[] {
    return this.#everHeld.filter((name) => !this.#removed.has(name));
  }

  get #everHeld(): string[] {
    return [...new Set([...this.#preinstalled.keys(), ...this.#pulled.keys()])].sort();
  }

  /** Looks up a local image by short name, full name or digest. */
  get(image: string): ImageContent | undefined {
    return this.wasRemoved(image) ? undefined : this.getUnpacked(image);
  }

  /** Also finds a removed image, because its containers keep their files. */
  getUnpacked(image: string): ImageContent | undefined {
    const name = this.nameOf(image);
    return this.#pulled.get(name) ?? this.#preinstalled.get(name);
  }

  remove(image: string): void {
    this.#removed.add(this.nameOf(image));
  }

  checkName(image: string): string | undefined {
    return checkImageName(image);
  }

  wasRemoved(image: string): boolean {
    return this.#removed.size > 0 && this.#removed.has(this.nameOf(image));
  }

  /** The name under which an image is listed, given its short name, full name or digest. */
  nameOf(image: string): string {
    const whole = normalizeImageName(image);
    if (!whole.includes('@') || this.#pulled.has(whole)) return whole;
    return this.#everHeld.find((name) => digestNameOf(name) === whole) ?? whole;
  }

  /** The compressed size of a local image, in bytes. */
  sizeOf(image: string): number {
    const content = this.get(image);
    if (typeof content === 'object') return content.size;
    return COMPONENT_SIZES.get(repositoryOf(normalizeImageName(image))) ?? 0;
  }

  /** Returns the content that pulling the image would fetch, without storing it on the node. */
  *find(image: string): Task<ImageContent | undefined> {
    const whole = normalizeImageName(image);
    const nameAmong = (names: Iterable<string>): string =>
      (whole.includes('@') && [...names].find((name) => digestNameOf(name) === whole)) || whole;
    const found = this.#registry?.find(nameAmong(this.#registry.names)) ?? this.getUnpacked(image);
    if (found !== undefined) return found;
    if (this.#registry?.loadExtra) {
      this.#extra = yield* this.#registry.loadExtra(this.#generation);
    }
    return this.#extra?.find(nameAmong(this.#extra.names));
  }

  /** Whether the lab has no tag of the image. An invalid name fails on a real cluster too. */
  *lacksRepository(image: string): Task<boolean> {
    if (!this.#registry || checkImageName(image) !== undefined) return false;
    const repository = repositoryOf(normalizeImageName(image));
    const isAmong = (names: readonly string[] = []): boolean =>
      names.some((name) => repositoryOf(name) === repository);
    if (isAmong(this.#registry.names) || isAmong(this.#everHeld)) return false;
    const extra = this.#registry.loadExtra && (yield* this.#registry.loadExtra(this.#generation));
    return !isAmong(extra?.names);
  }

  /** Returns sizes in bytes (`fetched` is 0 if already local), or containerd's error message. */
  *pull(image: string): Task<{ readonly size: number; readonly fetched: number } | string> {
    const whole = normalizeImageName(image);
    const here = this.get(image);
    const found = yield* this.find(image);
    if (found !== undefined) {
      if (this.wasRemoved(image)) this.#removed.delete(this.nameOf(image));
      else if (here === undefined) this.#pulled.set(whole, found);
      const size = this.sizeOf(image);
      // Saved labs that upgrade a cluster depend on component images taking no time to download.
      return { size, fetched: here === undefined && typeof found === 'object' ? size : 0 };
    }
    const what = `failed to pull and unpack image "${whole}"`;
    const why = `failed to resolve reference "${whole}": ${whole}: not found`;
    const lab = this.#registry ? ` (${whyMissing(this.#registry, this.#extra, whole)})` : '';
    return `rpc error: code = NotFound desc = ${what}: ${why}${lab}`;
  }
}

/** Builds the note that says the lab doesn't have this image, even though a real registry might. */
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
