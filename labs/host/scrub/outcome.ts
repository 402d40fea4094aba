/* Replays a record on a cluster of its own, and notes all that a copy has to leave unchanged. */
import { isMetered } from '../../cluster/kernel/index.ts';
import { findLab } from '../find-lab.ts';
import { runWithImports } from '../modules/index.ts';
import type { Parts } from '../parts.ts';
import type { RecordedInput } from '../protocol/protocol.ts';
import { KEY_MASK, LETTER_MASK, type ScrubRequest } from '../protocol/scrub.ts';
import { startMigration } from '../records/start-migration.ts';
import { replayTask } from '../replay.ts';
import { Controls } from '../server/controls.ts';
import { Session } from '../session.ts';

export interface Outcome {
  /** Covers every message, process, command line and exit status, with its time. */
  readonly traceHash: string;
  readonly scene: string;
  /** The text of every file, including etcd's, by host and path. */
  readonly files: ReadonlyMap<string, string>;
  /** What programs printed in each terminal. */
  readonly outputs: readonly string[];
  /** The indexes of the saves whose text a command read. */
  readonly readSaves: ReadonlySet<number>;
  readonly record: readonly RecordedInput[];
}

/** What a prompt or a full-screen editor drew, which depends on the keys that it was given. */
// oxlint-disable-next-line no-control-regex
const EDITED = /\x1b\[\?(2004|1049)h[^]*?(?:\x1b\[\?\1l|$)/g;

export async function replayOutcome(request: ScrubRequest, parts: Parts): Promise<Outcome> {
  const lesson = await findLab(request, parts);
  const { profile: name } = lesson.topology;
  const migrating = await startMigration(lesson, request.seed, parts);
  const seed = migrating?.seed ?? request.seed;
  const profile = await parts.profile(name);
  const session = new Session({ lesson, profile, ...(seed !== undefined && { seed }) });
  await runWithImports(parts.modules, session.boot());
  await runWithImports(parts.modules, session.complete(await parts.toolbox(name), Controls));

  const readSaves = followReads(session);
  const replay = (await migrating?.migration.migrate(request.replay)) ?? request.replay;
  await runWithImports(parts.modules, replayTask(session, replay));

  const { consoles, kernel, machines } = session.cluster;
  const files = new Map<string, string>();
  for (const [host, { disk }] of machines) {
    for (const path of disk.paths()) files.set(`${host}:${path}`, disk.readFrom(path, 0));
  }
  return {
    traceHash: kernel.trace.hash,
    scene: JSON.stringify(session.takeScene()),
    files,
    outputs: [...consoles.keys()].map((host) => session.takeOutput(host).replace(EDITED, '')),
    readSaves,
    record: session.record,
  };
}

/** Saves a replay for each version that a command used. A component's read shows in the trace. */
function followReads(session: Session): Set<number> {
  const readSaves = new Set<number>();
  const latestSaves = new Map<string, { at: number; text: string }>();
  session.beforeInput = (input) => {
    if (input.type !== 'write-file') return;
    const save = { at: session.record.length - 1, text: input.text };
    latestSaves.set(`${input.machine}:${input.path}`, save);
  };
  for (const [host, { files }] of session.cluster.machines) {
    files.onRead = (path, text) => {
      // The lab's own observers read files too, but only commands are metered.
      const save = isMetered() ? latestSaves.get(`${host}:${path}`) : undefined;
      if (save?.text === text) readSaves.add(save.at);
    };
  }
  return readSaves;
}

export function isSameOutcome(original: Outcome, copy: Outcome): boolean {
  return (
    original.traceHash === copy.traceHash &&
    original.scene === copy.scene &&
    original.files.size === copy.files.size &&
    [...original.files].every(([path, text]) => copy.files.get(path) === text) &&
    original.outputs.every((output, at) => isSameOutput(output, copy.outputs[at]!))
  );
}

/** The terminal echoes keys that are typed while a program runs, so masks may show. */
function isSameOutput(original: string, copy: string): boolean {
  if (original === copy) return true;
  const characters = [...original];
  const copied = [...copy];
  return (
    characters.length === copied.length &&
    copied.every((shown, at) => [characters[at], KEY_MASK, LETTER_MASK].includes(shown))
  );
}
