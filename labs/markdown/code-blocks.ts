/* Decides what a code block is from the text after its opening fence. */
import type { TopologySpec } from '../topology/spec.ts';
import {
  findPromptHosts,
  looksLikeCommands,
  looksLikeOutput,
  refuseLogins,
  splitCommands,
} from './commands.ts';
import type { CodeElement } from './elements.ts';
import { resolveHosts } from './hosts.ts';
import { LabFileError, type CheckBlock } from './markdown-lab.ts';
import { findNearMiss } from '../shell/near-miss.ts';
import type { AppliedSettings, BlockContents, Fence } from './settings/apply.ts';
import { straightenShell, straightenYaml } from './text.ts';

export type CodeBlock =
  /** A sample is anything that is only displayed, such as output. */
  | (BlockContents & { readonly kind: 'commands' | 'solution' | 'sample' })
  | (BlockContents & { readonly kind: 'check'; readonly checks: readonly CheckBlock[] })
  | { readonly kind: 'file'; readonly path: string; readonly text: string }
  | { readonly kind: 'skipped' };

const TRANSCRIPTS = ['console', 'shell-session', 'sh-session', 'shellsession', 'terminal'];
const SHELLS = ['sh', 'bash', 'shell', 'zsh', ...TRANSCRIPTS];
const MARKS = ['check', 'solution', 'fails', 'skip'];
const WORD = /([^\s=]+)(?: ?= ?("[^"]*"|'[^']*'|\S*))?/g;
const QUOTED = /^(["'])(.*)\1$/;
const FILE_NAME = /^(?:[~.]?\/[\w./-]+|[\w./-]*\.[a-zA-Z]\w*)$/;

export function readCodeBlock(
  element: CodeElement,
  topology: TopologySpec | undefined,
  settings?: AppliedSettings,
): CodeBlock {
  const { code, line } = element;
  const fail = (message: string): never => {
    throw new LabFileError(line, message);
  };
  const { bare, language, marks, on, title } = readInfo(unwrapAttributes(element.info), fail);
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
  const isShell = SHELLS.includes(language);
  if (!isShell && isMarked) fail(`Only a shell block can be run. Start this one with \`\`\`sh.`);
  const isOutput = TRANSCRIPTS.includes(language) && !isMarked && looksLikeOutput(code);
  const fence = {
    hasCommands: isShell ? !isOutput : language === '' && looksLikeCommands(code),
    isShell: isShell || language === '',
    isCheck: marks.includes('check'),
    hosts: on === undefined ? undefined : resolveHosts(on, topology, fail),
    mayFail: marks.includes('fails'),
  };
  const contents = settings?.readBlock(element, fence) ?? readAsWritten(element, fence, topology);
  const { blocks, manualSteps } = contents;
  if (marks.includes('solution')) return { kind: 'solution', ...contents };
  if (!fence.isCheck) {
    return { kind: blocks.length + manualSteps.length > 0 ? 'commands' : 'sample', ...contents };
  }
  const commands = blocks.flatMap((block) => block.commands);
  refuseLogins(commands, 'Start the block with ```sh check on=HOST instead.');
  if (commands.length === 0) fail('This check has no command, so it would always pass.');
  const message = readLeadingComment(code);
  const reach = bare.includes('unreachable') && { allowsUnreachable: true as const };
  const checks = blocks.map((block) => ({ ...block, message, ...reach }));
  return { kind: 'check', ...contents, checks };
}

function readAsWritten(
  { code, codeLine, info, line }: CodeElement,
  { hasCommands, hosts, mayFail }: Fence,
  topology: TopologySpec | undefined,
): BlockContents {
  if (!hasCommands) return { blocks: [], manualSteps: [], outputLines: [] };
  const named = findPromptHosts(code);
  const prompted = named.length === 1 ? named[0] : undefined;
  const host = topology?.machines.find(({ name }) => name === prompted)?.name ?? 'workstation';
  const commands = splitCommands(code, codeLine, isTranscript(info));
  const block = { line, commands, hosts: hosts ?? [host], mayFail };
  return { blocks: [block], manualSteps: [], outputLines: [] };
}

/** True for a `console` block, where `#` can be the root user's prompt. */
export function isTranscript(info: string): boolean {
  return TRANSCRIPTS.includes(languageOf(unwrapAttributes(info)));
}

function languageOf(info: string): string {
  return info.split(/[\s{]/)[0]!.toLowerCase();
}

/** The `title` in the text after a block's language. */
export function readCaption(info: string): string | undefined {
  const [, ...forms] =
    /\btitle ?= ?(?:"([^"]*)"|'([^']*)'|([^\s}]+))/.exec(straightenShell(info)) ?? [];
  return forms.find((form) => form !== undefined);
}

/** The value of `name=VALUE` in the text after a block's opening fence. */
export function readAttribute({ info }: CodeElement, name: string): string | undefined {
  const words = [...straightenShell(unwrapAttributes(info)).matchAll(WORD)];
  return words.findLast((word) => word[1] === name)?.[2]?.replace(QUOTED, '$2');
}

interface Info {
  readonly language: string;
  /** All the words without a value. */
  readonly bare: readonly string[];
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
  const words = straightenShell(info).matchAll(WORD);
  const values = new Map<string, string>();
  const bare: string[] = [];
  for (const [, name = '', value] of words) {
    const isLanguage = value === undefined && info.startsWith(name) && bare.length === 0;
    const names = value === undefined ? MARKS : ['title'];
    const near = isLanguage ? undefined : findNearMiss(name, names);
    if (near !== undefined) fail(`Unknown word \`${name}\`. Did you mean \`${near}\`?`);
    if (name === 'on' && !value) fail('`on` needs a host, as in `on=cp-1`.');
    if (value === undefined) bare.push(name);
    else values.set(name, value.replace(QUOTED, '$2'));
  }
  return {
    language: languageOf(info),
    bare,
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

function readLeadingComment(code: string): string {
  const lines = code.split('\n').map((line) => line.trim());
  const end = lines.findIndex((line) => line !== '' && !line.startsWith('#'));
  const comments = lines.slice(0, end).filter((line) => /^#(?!!)/.test(line));
  const message = comments.map((line) => line.replace(/^#+ */, '')).join(' ');
  return message.trim() || 'This step’s check still fails.';
}
