// Lists the files that a lab's worker imports until it's ready. On its own, the worker would find
// them one import at a time, and each costs a round trip: sixteen in Essentials.
import { basename } from 'node:path';
import type { LabFiles } from '../../src/lab/session/lab-files.ts';
import { readScript, withImports } from './page-scripts.ts';

const KUBECTL = ['bash-builtins', 'kubectl-commands'];
const APPLY = [...KUBECTL, 'object-review'];
const SCRIPTS = ['bash-builtins', 'linux-tools', 'bash-scripting'];

/** tests/scripts/lab-files.full.test.ts compares these with a real boot. */
const SETUP_MODULES: Readonly<Record<string, readonly string[]>> = {
  essentials: [...APPLY, 'deletion', 'extra-images'],
  controllers: ['preemption'],
  rollouts: APPLY,
  storage: [
    ...APPLY,
    'deletion',
    'more-types',
    'storage-kinds',
    'kubelet-volumes',
    'lab-provisioner',
  ],
  'balancer-pair': ['bash-builtins', 'linux-tools'],
  webhooks: [...APPLY, 'extra-images'],
  overload: [
    ...['kubelet-config', 'audit', 'apiserver-log', 'apiserver-metrics'],
    ...['flow-control', 'request-cost', 'more-types', 'more-kinds'],
  ],
  'build-external': [...SCRIPTS, 'haproxy-notices', 'apt', 'kubelet-config'],
  upgrade: [...SCRIPTS, 'kubectl-commands', 'object-review', 'deletion'],
  'write-operator': [...KUBECTL, 'deletion'],
  landing: [...APPLY, 'deletion'],
};

/** The on-demand modules that a lesson's starting cluster needs. */
export function setupModulesOf(lesson: string): readonly string[] {
  return SETUP_MODULES[lesson.replace(/^(essentials)-.*/, '$1')] ?? [];
}

/**
 * @param site the built site's folder, ending in `/`
 * @param worker the worker's entry file, such as `_astro/etcd-worker-HASH.js`
 * @param pageScripts the scripts that the lab's page loads up front
 */
export function findLabFiles(
  site: string,
  lesson: string,
  worker: string,
  pageScripts: readonly string[],
): LabFiles {
  const inWorker = withImports(site, [worker]);
  const known = new Set([...inWorker, ...pageScripts]);
  const follow = (importers: readonly string[], keys: readonly string[]): string[] => {
    const scripts = importers.map((file) => readScript(site + file));
    const chunks = keys.flatMap((key) => findChunk(scripts, key) ?? []);
    const added = withImports(site, chunks).filter((file) => !known.has(file));
    for (const file of added) known.add(file);
    return added.map((file) => basename(file));
  };
  return {
    worker: basename(worker),
    engine: inWorker.slice(1).map((file) => basename(file)),
    // A team's lessons and the etcd ones are in the engine, so they have no chunk.
    lesson: [
      ...follow(inWorker, [`/${lesson}/lesson.ts`]),
      ...follow(pageScripts, [`/${lesson}/steps.ts`]),
    ],
    setup: follow(inWorker, setupModulesOf(lesson)),
  };
}

/** A table of imports, or a glob import, keeps each key next to the import of its chunk. */
function findChunk(scripts: readonly string[], key: string): string | undefined {
  const start = key.startsWith('/') ? '' : '[{,]["`]?';
  const entry = `${start}${key}["\`]?:\\(\\)=>(?:[\\w$]+\\(\\(\\)=>)?import\\(["\`]\\./(.+?)["\`]`;
  const pattern = new RegExp(entry);
  const chunk = scripts.map((code) => pattern.exec(code)?.[1]).find(Boolean);
  return chunk && `_astro/${chunk}`;
}
