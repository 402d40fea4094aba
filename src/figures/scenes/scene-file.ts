/*
 * The layout of a committed scene file, which is made for `git diff`. Nothing is shared or
 * numbered, so a changed value affects only the lines around it.
 *
 * The file is YAML, with each scene's name in the first column, because git then puts that name
 * at the top of each hunk. A scene itself is JSON, which is much faster to parse.
 */
import type { StepScene } from '../../../labs/host/protocol/step-scene.ts';

export type Scenes<T = StepScene> = ReadonlyMap<string, T>;

/** An object or an array stays on one line if it's no longer than this. */
const INLINE_MAX_CHARS = 160;
const INDENT = '  ';
const NAME_LINE = /\n(\S+):\n/;

/** A stored output is a command and then the lines that it printed, so each has its own diff. */
interface WithOutputs {
  readonly outputs?: readonly (readonly string[])[];
}

export function formatScenes(scenes: Scenes<unknown>): string {
  return [...scenes]
    .map(([name, scene]) => {
      // This drops the undefined fields.
      const plain = JSON.parse(JSON.stringify(scene)) as WithOutputs;
      const stored = mapOutputs(plain, ([output = '']) => output.split('\n'));
      return `${name}:\n${INDENT}${formatValue(stored, INDENT)}\n`;
    })
    .join('');
}

/** @throws if the text is damaged, such as by a merge conflict */
export function parseScenes<T = StepScene>(text: string): Scenes<T> {
  const [start, ...parts] = `\n${text}`.split(NAME_LINE);
  if (start !== '') throw new Error('a scene file must begin with the name of a scene');

  const scenes = new Map<string, T>();
  for (let at = 0; at < parts.length; at += 2) {
    const stored = JSON.parse(parts[at + 1]!) as WithOutputs;
    scenes.set(parts[at]!, mapOutputs(stored, (lines) => [lines.join('\n')]) as T);
  }
  return scenes;
}

function mapOutputs(scene: WithOutputs, convert: (output: string[]) => string[]): WithOutputs {
  if (!scene.outputs) return scene;
  const outputs = scene.outputs.map(([command = '', ...output]) => [command, ...convert(output)]);
  return { ...scene, outputs };
}

function formatValue(value: unknown, indent: string): string {
  const inline = JSON.stringify(value);
  if (typeof value !== 'object' || value === null || inline.length <= INLINE_MAX_CHARS) {
    return inline;
  }

  const inner = indent + INDENT;
  if (Array.isArray(value)) {
    const items = value.map((item) => inner + formatValue(item, inner));
    return `[\n${items.join(',\n')}\n${indent}]`;
  }
  const fields = Object.entries(value).map(
    ([name, field]) => `${inner}${JSON.stringify(name)}: ${formatValue(field, inner)}`,
  );
  return `{\n${fields.join(',\n')}\n${indent}}`;
}
