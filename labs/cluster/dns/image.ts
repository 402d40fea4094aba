import { loadModule, type Program } from '../kernel/index.ts';
import type { Image } from '../machine/index.ts';

const VERSION = '1.14.2';

/** Most labs run without cluster DNS, so the server is loaded on demand. */
const program: Program = function* (process, argv) {
  const { runCoredns } = yield* loadModule('coredns');
  return yield* runCoredns(process, argv, VERSION);
};

const image: Image = {
  programs: new Map([['/coredns', program]]),
  files: {},
  entrypoint: ['/coredns'],
  command: [],
  size: 23_600_000,
};

export const corednsImages: ReadonlyMap<string, Image> = new Map([
  [`registry.k8s.io/coredns/coredns:v${VERSION}`, image],
]);
