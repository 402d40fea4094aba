import type { Image } from '../machine/index.ts';
import { makeBusybox } from './busybox.ts';
import { makeAlpine } from './distributions.ts';
import { makeHttpd } from './httpd.ts';
import { makeMysql } from './mysql.ts';
import { makeNginx } from './nginx.ts';

/** The numbered tags of one major version of an image. */
interface Series {
  /** The highest patch number of each minor version. */
  readonly lastPatch: Readonly<Record<number, number>>;
  /** The allowed tag suffixes, such as `alpine` in `1.27-alpine`. */
  readonly variants?: RegExp;
  readonly make: (version: string) => Image;
}

const DEBIAN = 'stretch|buster|bullseye|bookworm|trixie';
const ALPINE = String.raw`alpine(3\.\d\d?)?`;

function consecutive(firstMinor: number, lastPatches: readonly number[]): Record<number, number> {
  return Object.fromEntries(lastPatches.map((patch, at) => [firstMinor + at, patch]));
}

export const lastAlpinePatches = consecutive(12, [12, 12, 10, 11, 9, 10, 12, 9, 10, 9, 9, 9, 4]);

const series: Readonly<Record<string, Series>> = {
  'nginx:1': {
    lastPatch: consecutive(
      7,
      [12, 1, 15, 3, 13, 2, 12, 2, 12, 1, 10, 0, 10, 2, 6, 1, 4, 0, 5, 3, 5, 3, 8],
    ),
    variants: new RegExp(`^(perl|otel|(${DEBIAN})(-perl|-otel)?|${ALPINE}(-slim|-perl|-otel)?)$`),
    make: makeNginx,
  },
  'busybox:1': {
    lastPatch: consecutive(24, [2, 1, 2, 2, 4, 3, 1, 1, 1, 1, 1, 0, 1, 0]),
    variants: /^(glibc|musl|uclibc)$/,
    make: makeBusybox,
  },
  'alpine:3': {
    lastPatch: lastAlpinePatches,
    make: makeAlpine,
  },
  'httpd:2': {
    lastPatch: { 4: 66 },
    variants: new RegExp(`^(${DEBIAN}|${ALPINE})$`),
    make: makeHttpd,
  },
  'mysql:8': {
    lastPatch: { 0: 46, 1: 0, 2: 0, 3: 0, 4: 13 },
    variants: /^(oracle|oraclelinux[89]|debian|bookworm)$/,
    make: makeMysql,
  },
};

const NUMBERED = /^docker\.io\/library\/(\w+:(\d))\.(0|[1-9]\d*)(?:\.(0|[1-9]\d*))?(?:-(.+))?$/;

const images = new Map<string, Image>();

/** Finds a release by a tag such as `1.27.3-alpine-slim`. A mistyped tag finds nothing. */
export function findRelease(wholeName: string): Image | undefined {
  const [, name = '', major, minor, patch = '0', variant] = NUMBERED.exec(wholeName) ?? [];
  const found = series[name];
  if (!found || Number(patch) > (found.lastPatch[Number(minor)] ?? -1)) return undefined;
  if (variant !== undefined && !found.variants?.test(variant)) return undefined;
  if (!images.has(wholeName)) images.set(wholeName, found.make(`${major}.${minor}.${patch}`));
  return images.get(wholeName);
}
