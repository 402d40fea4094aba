import type { TopologySpec } from '../topology/spec.ts';
import { CLUSTER_KEYS, readCluster } from './cluster.ts';
import { refuseLogins, splitCommands } from './commands.ts';
import { LabFileError, type Command } from './markdown-lab.ts';
import { findNearMiss } from './near-miss.ts';
import { Field } from './yaml-fields.ts';

const KEYS = ['title', 'type', 'cluster', 'setup'];

export interface Frontmatter {
  readonly title: string | undefined;
  readonly isIncident: boolean;
  readonly topology: TopologySpec;
  readonly setup: readonly Command[];
  /** The number of lines up to and including the closing `---`. Zero without frontmatter. */
  readonly lineCount: number;
}

export function readFrontmatter(lines: readonly string[]): Frontmatter {
  const { fields, lineCount } = findFields(lines);
  for (const [key, field] of fields) {
    // Other keys may belong to another tool, such as a static site generator.
    const near = findNearMiss(key, KEYS);
    if (near !== undefined) field.fail(`Unknown key \`${key}\`. Did you mean \`${near}\`?`);
    if (key !== 'version' && CLUSTER_KEYS.includes(key)) {
      field.fail(`Indent \`${key}\` below a \`cluster:\` line.`);
    }
  }
  return {
    title: fields.get('title')?.text().trim() || undefined,
    isIncident: isIncident(fields.get('type')),
    topology: readCluster(fields.get('cluster')),
    setup: readSetup(fields.get('setup')),
    lineCount,
  };
}

function readSetup(setup: Field | undefined): Command[] {
  const items = setup?.items() ?? [];
  const commands = items.flatMap((item) => splitCommands(item.text(), item.textLine));
  refuseLogins(commands, 'Each setup command has its own shell, so write `ssh HOST COMMAND`.');
  return commands;
}

function findFields(lines: readonly string[]): { fields: Map<string, Field>; lineCount: number } {
  const start = lines.findIndex((line) => line.trim() !== '');
  if (lines[start]?.trim() !== '---') return { fields: new Map(), lineCount: 0 };
  const end = lines.findIndex((line, at) => at > start && /^(?:---|\.\.\.)\s*$/.test(line));
  if (end === -1) {
    throw new LabFileError(start + 1, 'The frontmatter never ends. Close it with a `---` line.');
  }
  const source = lines.slice(start + 1, end).join('\n');
  return { fields: Field.parse(source, start + 2).fields(), lineCount: end + 1 };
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
