import type { Image } from '../machine/index.ts';

/** Maps each version to the tags that point to it. */
export type Tags = Readonly<Record<string, readonly string[]>>;

export function released(
  name: string,
  tags: Tags,
  make: (version: string) => Image,
): [string, Image][] {
  return Object.entries(tags).flatMap(([version, own]) => tagged(name, own, make(version)));
}

export function tagged(name: string, tags: readonly string[], image: Image): [string, Image][] {
  return tags.map((tag) => [`${name}:${tag}`, image]);
}
