import type { Image } from '../machine/index.ts';

/** Maps each version to the tags that point to it. */
export type Tags = Readonly<Record<string, readonly string[]>>;

export function versionedImages(
  name: string,
  tags: Tags,
  make: (version: string) => Image,
): [string, Image][] {
  return Object.entries(tags).flatMap(([version, own]) => taggedImages(name, own, make(version)));
}

export function taggedImages(
  name: string,
  tags: readonly string[],
  image: Image,
): [string, Image][] {
  return tags.map((tag) => [`${name}:${tag}`, image]);
}
