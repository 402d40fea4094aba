import type { TopologySpec } from '../topology/spec.ts';
import { CLUSTER_KEYS, readCluster } from './cluster.ts';
import { refuseLogins, splitCommands } from './commands.ts';
import { LabFileError, type Command, type Warning } from './markdown-lab.ts';
import { collectMistakes, type Mistakes } from './mistakes.ts';
import { findNearMiss } from '../shell/near-miss.ts';
import { findIgnoredPins, PIN_KEY } from './pinned-generation.ts';
import { readSettings, SETTINGS_KEYS, type RunbookSettings } from './settings/index.ts';
import { Field } from './yaml-fields.ts';

const KEYS = ['title', 'type', 'cluster', 'setup'];

export interface Frontmatter {
  readonly title: string | undefined;
  readonly isIncident: boolean;
  /** Undefined if `cluster` has a mistake. */
  readonly topology: TopologySpec | undefined;
  /** `clusterGeneration`, unread because a link or a saved lab overrides it. */
  readonly pin: Field | undefined;
  readonly settings: RunbookSettings | undefined;
  readonly keys: readonly string[];
  readonly warnings: readonly Warning[];
  readonly setup: readonly Command[];
  /** The number of lines up to and including the closing `---`. Zero without frontmatter. */
  readonly lineCount: number;
}

/** Throws if the frontmatter has any mistakes. */
export function readFrontmatter(
  lines: readonly string[],
): Frontmatter & { readonly topology: TopologySpec } {
  const frontmatter = collectMistakes((mistakes) => readValidFields(lines, mistakes));
  return { ...frontmatter, topology: frontmatter.topology! };
}

/** Reads as much as it can, so that the body's mistakes can be found too. */
export function readValidFields(lines: readonly string[], mistakes: Mistakes): Frontmatter {
  const { source, firstLine, lineCount } = findSource(lines);
  const parsed = mistakes.attempt(() => Field.parse(source, firstLine).fields());
  const fields = parsed ?? new Map<string, Field>();
  let isClusterKnown = parsed !== undefined;
  for (const [key, { line }] of fields) {
    // Other keys may belong to another tool, such as a static site generator.
    const near = findNearMiss(key, KEYS);
    const isMisplaced = key !== 'version' && CLUSTER_KEYS.includes(key);
    if (near !== undefined) mistakes.add(line, `Unknown key \`${key}\`. Did you mean \`${near}\`?`);
    else if (isMisplaced) mistakes.add(line, `Indent \`${key}\` below a \`cluster:\` line.`);
    if (near === 'cluster' || isMisplaced) isClusterKnown = false;
  }
  // If its settings aren't indented, that `cluster` is empty is the same mistake.
  const isExplained = !isClusterKnown && fields.get('cluster')?.isEmpty;
  const cluster = isExplained
    ? undefined
    : mistakes.attempt(() => readCluster(fields.get('cluster')));
  const topology = isClusterKnown ? cluster : undefined;
  const quorate = fields.get('quorate');
  const setup = fields.get('setup')?.items() ?? [];
  return {
    title: mistakes.attempt(() => fields.get('title')?.text().trim()) || undefined,
    isIncident: mistakes.attempt(() => isIncident(fields.get('type'))) ?? false,
    topology,
    pin: fields.get(PIN_KEY),
    setup: setup.flatMap((item) => mistakes.attempt(() => readSetup(item)) ?? []),
    settings: quorate && readSettings(quorate, topology, mistakes),
    keys: [...fields.keys()],
    warnings: [...findIgnoredSettings(fields), ...findIgnoredPins(fields)],
    lineCount,
  };
}

/** These aren't errors, since released files may have such keys for another tool. */
function findIgnoredSettings(fields: ReadonlyMap<string, Field>): Warning[] {
  return [...fields].flatMap(([key, { isMap, line }]) => {
    if (isMap && findNearMiss(key, ['quorate'])) {
      return { line, message: `\`${key}\` is ignored. Did you mean \`quorate\`?` };
    }
    if (!fields.has('quorate') || !SETTINGS_KEYS.includes(key)) return [];
    return { line, message: `\`${key}\` is ignored here. Indent it below \`quorate:\`.` };
  });
}

function readSetup(item: Field): Command[] {
  const commands = splitCommands(item.text(), item.textLine);
  refuseLogins(commands, 'Each setup command has its own shell, so write `ssh HOST COMMAND`.');
  return commands;
}

function findSource(lines: readonly string[]): {
  source: string;
  firstLine: number;
  lineCount: number;
} {
  const start = lines.findIndex((line) => line.trim() !== '');
  if (lines[start]?.trim() !== '---') return { source: '', firstLine: 1, lineCount: 0 };
  const end = lines.findIndex((line, at) => at > start && /^(?:---|\.\.\.)\s*$/.test(line));
  if (end === -1) {
    throw new LabFileError(start + 1, 'The frontmatter never ends. Close it with a `---` line.');
  }
  const source = lines.slice(start + 1, end).join('\n');
  return { source, firstLine: start + 2, lineCount: end + 1 };
}

/** Other tools use `type` too, as in Hugo's `type: docs`, so only a near miss is an error. */
function isIncident(type: Field | undefined): boolean {
  if (!type?.isText) return false;
  const text = type.text();
  const isMeant =
    findNearMiss(text, ['incident']) !== undefined || /^(?:outage|drill)$/i.test(text);
  if (!isMeant) return text === 'incident';
  return type.fail(`Unknown type \`${text}\`. Did you mean \`incident\`?`);
}
