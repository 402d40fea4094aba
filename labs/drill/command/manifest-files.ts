/* Reads manifests from files, folders and standard input. */
import { createReadStream, fstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import type { Readable } from 'node:stream';
import type { Workloads } from '../../designer/workloads.ts';
import { MANIFEST_BYTES_MAX, readManifests, TOO_LARGE } from '../manifests/index.ts';
import type { ManifestsRequest } from '../../host/protocol/drill.ts';
import { fromCaller } from '../../host/node/caller-path.ts';
import { formatError } from '../../host/node/read-markdown.ts';
import { InputError, isAllowed, type Options } from './options.ts';

type File = ManifestsRequest['files'][number];

const STDIN = 'standard input';
const ONLY_CLUSTER = 'To test only the cluster, pass --no-manifests and no files.';
/** Some CI systems give every command a pipe that stays open and empty. */
const PIPE_WAIT_MS = 5_000;

/** Returns undefined if there are no manifests, so that only the cluster is tested. */
export async function readWorkloads(
  options: Options,
  warn: (message: string) => void,
): Promise<Workloads | undefined> {
  const { failOn, hasNoManifests, paths } = options;
  if (paths.length > 0) return reduce(await readPaths(paths), options);
  if (hasNoManifests) return undefined;
  // A terminal and /dev/null are both character devices.
  if (process.stdin.isTTY || fstatSync(0).isCharacterDevice()) {
    if (failOn === undefined) return undefined;
    // A script's list of files may have expanded to nothing.
    throw new InputError(`--fail-on needs manifests. ${ONLY_CLUSTER}`);
  }
  const bytes = await readStream(process.stdin, MANIFEST_BYTES_MAX, PIPE_WAIT_MS);
  if (bytes.length > 0) return reduce([{ name: STDIN, bytes }], options);
  const problem = `No manifests arrived on ${STDIN}`;
  const advice = 'Pass - to wait for them, or --no-manifests to test only the cluster.';
  // The command before the pipe may be slow or have failed, and neither may pass a check.
  if (failOn !== undefined) throw new InputError(`${problem}. ${advice}`);
  warn(`${problem}, so the drill has no workloads. ${advice}`);
  return undefined;
}

function reduce(files: readonly File[], { allowed, failOn }: Options): Workloads {
  const reply = readManifests({ files }, (what) => isAllowed(what, allowed));
  if ('error' in reply) throw new InputError(reply.error);
  const { names, unjudged } = reply.workloads;
  if (failOn !== undefined && names.length + unjudged.length === 0) {
    throw new InputError(`The manifests have no workloads for --fail-on to test. ${ONLY_CLUSTER}`);
  }
  return reply.workloads;
}

async function readPaths(paths: readonly string[]): Promise<File[]> {
  const files: File[] = [];
  let bytesLeft = MANIFEST_BYTES_MAX;
  for (const path of new Set(paths)) {
    try {
      const names = path === '-' ? [path] : listFiles(path, new Set());
      if (names.length === 0) throw new InputError(`${path} has no .yaml, .yml or .json files.`);
      for (const name of names) {
        const stream = name === '-' ? process.stdin : createReadStream(fromCaller(name));
        const bytes = await readStream(stream, bytesLeft);
        // Other files would hide that the command before the pipe has failed.
        if (name === '-' && bytes.length === 0)
          throw new InputError(`There is nothing on ${STDIN}.`);
        bytesLeft -= bytes.length;
        files.push({ name: name === '-' ? STDIN : name, bytes });
      }
    } catch (error) {
      if (error instanceof InputError) throw error;
      const { path: failed = fromCaller(path) } = error as NodeJS.ErrnoException;
      throw new InputError(formatError(failed === fromCaller(path) ? path : failed, error));
    }
  }
  return files;
}

/** @param visited the folders seen so far, since symbolic links can form a loop */
function listFiles(path: string, visited: Set<string>): string[] {
  const full = fromCaller(path);
  if (!statSync(full).isDirectory()) return [path];
  if (visited.has(realpathSync(full))) return [];
  visited.add(realpathSync(full));
  const isWanted = (name: string): boolean =>
    !/^\.|^node_modules$/.test(name) &&
    (/\.(?:ya?ml|json)$/i.test(name) ||
      statSync(join(full, name), { throwIfNoEntry: false })?.isDirectory() === true);
  return readdirSync(full)
    .filter(isWanted)
    .toSorted()
    .flatMap((name) => listFiles(join(path, name), visited));
}

/**
 * Stops as soon as the input is too large.
 * @param waitMs how long to wait for the first byte before giving up and returning none
 */
async function readStream(stream: Readable, bytesMax: number, waitMs?: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let length = 0;
  let isIdle = false;
  const giveUp = (): void => {
    isIdle = true;
    stream.destroy();
  };
  const timer = waitMs === undefined ? undefined : setTimeout(giveUp, waitMs);
  try {
    for await (const chunk of stream as AsyncIterable<Buffer>) {
      clearTimeout(timer);
      chunks.push(chunk);
      length += chunk.length;
      if (length > bytesMax) throw new InputError(TOO_LARGE);
    }
  } catch (error) {
    if (!isIdle) throw error;
  } finally {
    clearTimeout(timer);
  }
  return Buffer.concat(chunks);
}
