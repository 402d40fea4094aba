/*
 * The layout of a committed scene file, which is made for `git diff`. A step holds only what
 * changed since the step before it, and so does a demo's clip: see scene-patch.ts.
 *
 * A file's first scene is its difference from base-scene.json, a typical cluster. That file needn't
 * follow the simulator, and any edit to it calls for `npm run scenes`.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Clip } from '../../../labs/host/protocol/figure.ts';
import { applyPatch, createPatch } from '../../../labs/host/protocol/scene-patch.ts';
import type { StepScene } from '../../../labs/host/protocol/step-scene.ts';
import base from './base-scene.json' with { type: 'json' };

export type Scenes<T = StepScene> = ReadonlyMap<string, T>;

/** An object or an array stays on one line if it's no longer than this. */
const INLINE_MAX_CHARS = 160;

/** A value, or its difference from the one before it. */
interface Stored {
  readonly whole?: object | undefined;
  readonly changes?: unknown;
}

/** The parts of a step or a demo that aren't the state of its cluster. */
interface Parts {
  readonly outputs?: readonly (readonly string[])[] | undefined;
  readonly keyMoment?: unknown;
}

type StoredClip = Stored & Omit<Clip, 'runs'>;
type StoredScene = Stored & Parts & { readonly name: string; readonly clips?: StoredClip[] };
type PlainScene = Parts & { readonly clips?: Clip[] };

export function formatScenes(scenes: Scenes<unknown>): string {
  const store = createStore(base);
  // JSON drops the undefined fields.
  const plain = JSON.parse(JSON.stringify([...scenes])) as [string, PlainScene][];
  const stored = plain.map(([name, { outputs, keyMoment, clips, ...state }]) => ({
    name,
    ...store(state),
    // Each line of output has a line in the file, and so a diff of its own.
    outputs: outputs?.map(([command, output = '']) => [command, ...output.split('\n')]),
    keyMoment,
    clips: clips && storeClips(clips),
  }));
  return `${formatValue({ generatedBy: 'npm run scenes', scenes: stored }, '')}\n`;
}

/** @throws if the text is damaged, such as by a merge conflict */
export function parseScenes<T = StepScene>(text: string): Scenes<T> {
  const restore = createRestore<object>(base);
  const { scenes } = JSON.parse(text) as { scenes: StoredScene[] };
  return new Map(
    scenes.map(({ name, outputs, keyMoment, clips, ...state }) => {
      const scene = {
        ...restore(state),
        ...(outputs && { outputs: outputs.map(([line, ...lines]) => [line, lines.join('\n')]) }),
        ...(keyMoment !== undefined && { keyMoment }),
        ...(clips && { clips: restoreClips(clips) }),
      };
      return [name, scene as T];
    }),
  );
}

/** A clip's first frame and its runs mostly repeat the last clip's. */
function storeClips(clips: readonly Clip[]): StoredClip[] {
  const store = createStore();
  return clips.map(({ frames: [first, ...frames], runs, ...rest }) => ({
    ...store({ first, runs }),
    frames,
    ...rest,
  }));
}

function restoreClips(clips: readonly StoredClip[]): Clip[] {
  const restore = createRestore<{ first: Clip['frames'][number]; runs: Clip['runs'] }>();
  return clips.map(({ whole, changes, frames, ...rest }) => {
    const { first, runs } = restore({ whole, changes });
    return { frames: [first, ...frames], ...rest, runs };
  });
}

function createStore(start?: object): (value: object) => Stored {
  let last = start;
  return (value) => {
    const changes = createPatch(last, value);
    const isShorter = JSON.stringify(changes).length < JSON.stringify(value).length;
    // A patch can't set a field to null.
    const isExact = isDeepStrictEqual(applyPatch(last, changes), value);
    last = value;
    return isShorter && isExact ? { changes } : { whole: value };
  };
}

function createRestore<T>(start?: object): (stored: Stored) => T {
  let last: unknown = start;
  return ({ whole, changes }) => (last = whole ?? applyPatch(last, changes)) as T;
}

function formatValue(value: unknown, indent: string): string {
  const inline = JSON.stringify(value);
  if (typeof value !== 'object' || value === null || inline.length <= INLINE_MAX_CHARS) {
    return inline;
  }

  const inner = `${indent}  `;
  if (Array.isArray(value)) {
    const items = value.map((item) => inner + formatValue(item, inner));
    return `[\n${items.join(',\n')}\n${indent}]`;
  }
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .map(([name, field]) => `${inner}${JSON.stringify(name)}: ${formatValue(field, inner)}`);
  return `{\n${fields.join(',\n')}\n${indent}}`;
}
