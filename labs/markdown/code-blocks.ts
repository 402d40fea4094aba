/* Decides what a code block is from the text after its opening fence. */
import { isStacked, machinesOf, type TopologySpec } from '../topology/spec.ts';
import {
  findPromptHosts,
  looksLikeCommands,
  looksLikeOutput,
  refuseLogins,
  splitCommands,
} from './commands.ts';
import type { CodeElement } from './elements.ts';
import { LabFileError, type CheckBlock, type CommandBlock } from './markdown-lab.ts';
import { findNearMiss, suggest } from './near-miss.ts';
import { straightenShell, straightenYaml } from './text.ts';

export type CodeBlock =
  | { readonly kind: 'commands' | 'solution'; readonly block: CommandBlock }
  | { readonly kind: 'check'; readonly block: CheckBlock }
  | { readonly kind: 'file'; readonly path: string; readonly text: string }
  /** Anything that is only displayed, such as sample output. */
  | { readonly kind: 'sample' }
  | { readonly kind: 'skipped' };

const TRANSCRIPTS = ['console', 'shell-session', 'sh-session', 'shellsession', 'terminal'];
const SHELLS = ['sh', 'bash', 'shell', 'zsh', ...TRANSCRIPTS];
const MARKS = ['check', 'solution', 'fails', 'skip'];
const FILE_NAME = /^(?:[~.]?\/[\w./-]+|[\w./-]*\.[a-zA-Z]\w*)$/;

export function readCodeBlock(element: CodeElement, topology: TopologySpec): CodeBlock {
  const { code, codeLine, line } = element;
  const fail = (message: string): never => {
    throw new LabFileError(line, message);
  };
  const { language, marks, on, title } = readInfo(unwrapAttributes(element.info), fail);
  const isMarked = marks.length > 0 || on !== undefined;
  if (title !== undefined && FILE_NAME.test(title)) {
    if (isMarked) fail(`${title} is a file for the workstation, so it takes only a \`title\`.`);
    const text = /\.(?:ya?ml|json)$/.test(title) ? straightenYaml(code) : code;
    return { kind: 'file', path: resolvePath(title, fail), text: `${text}\n` };
  }
  if (marks.includes('check') && marks.length > 1) {
    fail(`A block can’t be both \`check\` and \`${marks[1]}\`.`);
  }
  if (marks.includes('skip')) return { kind: 'skipped' };
  if (!SHELLS.includes(language)) {
    if (isMarked) fail(`Only a shell block can be run. Start this one with \`\`\`sh.`);
    if (language !== '' || !looksLikeCommands(code)) return { kind: 'sample' };
  }
  const isTranscript = TRANSCRIPTS.includes(language);
  if (isTranscript && !isMarked && looksLikeOutput(code)) return { kind: 'sample' };
  const named = findPromptHosts(code);
  const prompted = named.length === 1 ? named[0] : undefined;
  const host = topology.machines.find(({ name }) => name === prompted)?.name ?? 'workstation';
  const block = {
    line,
    commands: splitCommands(code, codeLine, isTranscript),
    hosts: on === undefined ? [host] : resolveHosts(on, topology, fail),
    mayFail: marks.includes('fails'),
  };
  if (!marks.includes('check')) {
    return { kind: marks.includes('solution') ? 'solution' : 'commands', block };
  }
  refuseLogins(block.commands, 'Start the block with ```sh check on=HOST instead.');
  if (block.commands.length === 0) fail('This check has no command, so it would always pass.');
  return { kind: 'check', block: { ...block, message: readLeadingComment(code) } };
}

/** The `title` in the text after a block's language. */
export function readCaption(info: string): string | undefined {
  const [, ...forms] =
    /\btitle ?= ?(?:"([^"]*)"|'([^']*)'|([^\s}]+))/.exec(straightenShell(info)) ?? [];
  return forms.find((form) => form !== undefined);
}

interface Info {
  readonly language: string;
  readonly marks: readonly string[];
  readonly on: string | undefined;
  readonly title: string | undefined;
}

/**
 * MkDocs doesn't recognize a fence with bare words after the language, so its attribute lists mean
 * the same: `sh {.check on=cp-1}` and `{.sh .check on=cp-1}` both become `sh check on=cp-1`.
 */
function unwrapAttributes(info: string): string {
  const [, language, attributes] = /^([^\s{]*)\s*\{:?([^{}]*)\}$/.exec(info) ?? [];
  if (attributes === undefined) return info;
  const words = attributes.replace(/("[^"]*"|'[^']*')|(?<!\S)\./g, '$1');
  return `${language} ${words}`.trim();
}

/** Unknown words are ignored, since they may be for another tool, such as `showLineNumbers`. */
function readInfo(info: string, fail: (message: string) => never): Info {
  const words = straightenShell(info).matchAll(/([^\s=]+)(?: ?= ?("[^"]*"|'[^']*'|\S*))?/g);
  const values = new Map<string, string>();
  const bare: string[] = [];
  for (const [, name = '', value] of words) {
    const isLanguage = value === undefined && info.startsWith(name) && bare.length === 0;
    const names = value === undefined ? MARKS : ['title'];
    const near = isLanguage ? undefined : findNearMiss(name, names);
    if (near !== undefined) fail(`Unknown word \`${name}\`. Did you mean \`${near}\`?`);
    if (name === 'on' && !value) fail('`on` needs a host, as in `on=cp-1`.');
    if (value === undefined) bare.push(name);
    else values.set(name, value.replace(/^(["'])(.*)\1$/, '$2'));
  }
  return {
    language: info.split(/[\s{]/)[0]!.toLowerCase(),
    marks: MARKS.filter((mark) => bare.includes(mark)),
    on: values.get('on'),
    title: values.get('title'),
  };
}

function resolvePath(title: string, fail: (message: string) => never): string {
  const path = title.replace(/^(?:~\/|\.\/|(?!\/))/, '/root/');
  if (/\/\.{0,2}(?:\/|$)/.test(path)) fail(`Write ${title} without \`.\`, \`..\` or \`//\`.`);
  return path;
}

/** `on` is a comma-separated list of host names and roles. */
function resolveHosts(on: string, topology: TopologySpec, fail: (why: string) => never): string[] {
  const groups = new Map(topology.machines.map(({ name }) => [name, [name]]));
  const roles = [
    ['control-plane', 'control-plane'],
    ['worker', 'worker'],
    ['etcd', isStacked(topology) ? 'control-plane' : 'etcd'],
    ['lb', 'balancer'],
  ] as const;
  for (const [group, role] of roles) {
    const hosts = machinesOf(topology, role).flatMap(({ isSpare, name }) => (isSpare ? [] : name));
    if (hosts.length > 0) groups.set(group, hosts);
  }
  const hosts = on.split(',').flatMap((word) => {
    const name = word.trim();
    const advice = (): string => `Use one of: ${[...groups.keys()].join(', ')}.`;
    // A wrong number, as in `cp-4`, isn't a misspelling of `cp-1`.
    const help = /\d$/.test(name) ? advice() : suggest(name, [...groups.keys()]);
    return groups.get(name) ?? fail(`This cluster has no host or role \`${name}\`. ${help}`);
  });
  return [...new Set(hosts)];
}

function readLeadingComment(code: string): string {
  const lines = code.split('\n').map((line) => line.trim());
  const end = lines.findIndex((line) => line !== '' && !line.startsWith('#'));
  const comments = lines.slice(0, end).filter((line) => /^#(?!!)/.test(line));
  const message = comments.map((line) => line.replace(/^#+ */, '')).join(' ');
  return message.trim() || 'This step’s check still fails.';
}
