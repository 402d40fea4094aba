/* Reads code blocks as the settings say, and notes which settings had no effect. */
import type { TopologySpec } from '../../topology/spec.ts';
import { isBlankOrComment, isLogin, readCommand, withoutPs2 } from '../commands.ts';
import type { CodeElement } from '../elements.ts';
import type { Command, CommandBlock, ManualStep, Warning } from '../markdown-lab.ts';
import { mightBeCommand } from '../missed-commands.ts';
import type { CommandRule, RunbookSettings } from './index.ts';
import { matchRules, readPrompt, withRootPrompts } from './rules.ts';
import { fillCommand, findVariable, refuseSecondShell } from './values.ts';

/** What a block's opening fence says. */
export interface Fence {
  /** Whether its lines are commands, unless a prompt or a rule says otherwise. */
  readonly hasCommands: boolean;
  /** Whether a prompt makes a line a command. In a `yaml` block, say, only a rule does. */
  readonly isShell: boolean;
  readonly isCheck: boolean;
  readonly hosts: readonly string[] | undefined;
  readonly mayFail: boolean;
}

export interface BlockContents {
  /** More than one if the commands differ in their hosts, or in whether they may fail. */
  readonly blocks: readonly CommandBlock[];
  readonly manualSteps: readonly ManualStep[];
  /** The lines that a rule declares to be output. */
  readonly outputLines: readonly number[];
}

interface Entry {
  readonly command: Command;
  readonly prompt: string | undefined;
  readonly rule: CommandRule | undefined;
}

type Placed = Pick<CommandBlock, 'hosts' | 'mayFail'> & { readonly command: Command };

/** A manual step keeps placeholders such as `<host>`, which would end it at its first line. */
const UNFILLED = /\{\{[<%][^{}\n]{1,60}\}\}|(?<!<)<\p{L}[\p{L}\w .:/|,#()-]{0,60}(?<! | \d)>/gu;

export class AppliedSettings {
  readonly #settings: RunbookSettings;
  readonly #hosts: readonly string[];
  readonly #rules: ReadonlyMap<number, CommandRule>;
  /** The rules and placeholders that had an effect. */
  readonly #used = new Set<CommandRule | string | undefined>();
  readonly #warnings: Warning[] = [];

  constructor(settings: RunbookSettings, code: readonly CodeElement[], topology?: TopologySpec) {
    this.#settings = settings;
    this.#hosts = topology?.machines.map(({ name }) => name) ?? [];
    this.#rules = matchRules(code, settings);
  }

  readBlock(element: CodeElement, fence: Fence): BlockContents {
    const { entries, outputLines } = this.#split(element, fence);
    const run = entries.filter(({ rule }) => rule?.manual === undefined);
    // An ssh session decides where the commands run, whatever their prompts say.
    const hasSession = run.some(
      ({ command }) => isLogin(this.#fill(command)) || /^(?:exit|logout)\b/.test(command.text),
    );
    const placed = run.map(({ command, prompt, rule }): Placed => {
      const prompted = this.#findHost(prompt ?? '');
      const filled = this.#fill(command);
      this.#noteFills(filled);
      return {
        command: rule?.waitSeconds ? { ...filled, waitSeconds: rule.waitSeconds } : filled,
        hosts: rule?.hosts ?? fence.hosts ?? [hasSession ? 'workstation' : prompted],
        mayFail: rule?.mayFail ?? fence.mayFail,
      };
    });
    const manualSteps = entries.flatMap(({ command: { line, text }, rule }) =>
      rule?.manual === undefined ? [] : { line, text, reason: rule.manual },
    );
    for (const { rule } of entries) this.#used.add(rule);
    for (const line of outputLines) {
      if (this.#rules.get(line)?.as === 'output') this.#used.add(this.#rules.get(line));
    }
    this.#noteHiddenCommands(element, outputLines);
    return { blocks: makeBlocks(element.line, placed), manualSteps, outputLines };
  }

  /** `as: output` also covers the lines below its match, which the author may not have noticed. */
  #noteHiddenCommands(element: CodeElement, outputLines: readonly number[]): void {
    const lines = withRootPrompts(element);
    // A rule that calls a command output shows that the author has read these lines.
    let isIntended = false;
    for (const line of outputLines) {
      const text = lines[line - element.codeLine]!;
      if (this.#rules.get(line)?.as) isIntended = mightBeCommand(text);
      if (isIntended || !/^\S/.test(text) || !mightBeCommand(text)) continue;
      const message =
        'This looks like a command, but follows sample output, so it isn’t run. ' +
        'Give it a rule with `as: command` or `as: output`.';
      this.#warnings.push({ line, message });
    }
  }

  /** A file can be in any language, so there's no telling how to quote a value in it. */
  noteFile({ code, line }: CodeElement): void {
    const value = this.#settings.values.find(({ placeholder }) => code.includes(placeholder));
    if (value === undefined) return;
    const message = `Values apply only to commands, so this file keeps \`${value.placeholder}\`.`;
    this.#warnings.push({ line, message });
  }

  /** Call this once every block has been read. */
  findWarnings(): Warning[] {
    const matched = new Set(this.#rules.values());
    const rules = this.#settings.commands.filter((rule) => !this.#used.has(rule));
    const values = this.#settings.values.filter(({ placeholder }) => !this.#used.has(placeholder));
    return [
      ...this.#warnings,
      ...rules.map((rule) => ({
        line: rule.line,
        message: explainUnused(rule, matched.has(rule)),
      })),
      ...values.map(({ line, placeholder }) => ({
        line,
        message: `\`${placeholder}\` isn’t used in any runnable command. Correct it, or remove it.`,
      })),
    ];
  }

  #split(
    element: CodeElement,
    fence: Fence,
    isPrompted = false,
  ): { entries: Entry[]; outputLines: number[] } {
    const lines = withRootPrompts(element);
    // A check's comment is its message, even in a file where `#` is a prompt.
    const prompts = this.#settings.prompts.filter((prompt) => !fence.isCheck || prompt !== '#');
    const parsed = lines.map((code) => readPrompt(code, prompts));
    const continued = isPrompted ? lines.map(withoutPs2) : lines;
    const [entries, outputLines]: [Entry[], number[]] = [[], []];
    let declared: CommandRule['as'];
    let isShell = fence.isShell;
    for (let at = 0; at < lines.length; at++) {
      const line = element.codeLine + at;
      const rule = fence.isCheck ? undefined : this.#rules.get(line);
      const { prompt, text } = parsed[at]!;
      isShell ||= rule?.as === 'command';
      const hasPrompt = isShell && prompt !== undefined && rule?.as !== 'output';
      if (hasPrompt && !isPrompted) return this.#split(element, fence, true);
      // Where commands have prompts, the lines after one are its output.
      if (hasPrompt || (isPrompted && declared === 'command')) declared = undefined;
      declared = rule?.as ?? declared;
      if (declared === 'output') outputLines.push(line);
      const isCommand = declared
        ? declared === 'command'
        : hasPrompt || (fence.hasCommands && !isPrompted);
      if (!isCommand || isBlankOrComment(text)) continue;
      const command = readCommand([text, ...continued.slice(at + 1)], line, (script) =>
        this.#mask(line, rule?.manual ? script.replaceAll(UNFILLED, '_') : script),
      );
      entries.push({ command, prompt, rule });
      at += command.text.split('\n').length - 1;
    }
    return { entries, outputLines };
  }

  /** Placeholders aren't valid shell, and a value mustn't decide where its command ends. */
  #mask(line: number, text: string): string {
    const masks = this.#settings.values.map(({ placeholder }) => ({ placeholder, value: '_' }));
    return fillCommand({ line, text }, masks).text;
  }

  #fill(command: Command): Command {
    return fillCommand(command, this.#settings.values);
  }

  #noteFills({ fills = [], line, text }: Command): void {
    for (const { placeholder } of fills) this.#used.add(placeholder);
    for (const [expansion, name] of text.matchAll(/\$\{#?(\w+)\b[^{}\n]*\}/g)) {
      const isBound = this.#settings.values.some((one) => findVariable(one.placeholder) === name);
      if (!isBound || findVariable(expansion) !== undefined) continue;
      const message = `\`${expansion}\` isn’t filled in. Give it a value of its own.`;
      this.#warnings.push({ line, message });
    }
    refuseSecondShell({ fills, line, text });
  }

  /** The lab's host for a prompt such as `root@master-1:~#` or `master-1#`. */
  #findHost(prompt: string): string {
    const name = /^[[(]?(?:[^@]*@)?(<[^>]*>|[\w.-]+)/.exec(prompt)?.[1] ?? '';
    const shorten = (host: string): string => (/^[\d.]+$/.test(host) ? host : host.split('.')[0]!);
    const values = this.#settings.values.filter(({ value }) => this.#hosts.includes(value));
    const bound =
      values.find(({ placeholder }) => placeholder === name) ??
      values.find(({ placeholder }) => name !== '' && shorten(placeholder) === shorten(name));
    this.#used.add(bound?.placeholder);
    return bound?.value ?? this.#hosts.find((host) => host === shorten(name)) ?? 'workstation';
  }
}

function explainUnused({ match, occurrence }: CommandRule, isMatched: boolean): string {
  if (isMatched) {
    return (
      `This rule has no effect: \`${match}\` doesn’t start one of the reader’s commands. ` +
      'If that line was taken for output, add `as: command`.'
    );
  }
  const lines =
    (occurrence ?? 1) > 1
      ? `fewer than ${occurrence} lines of code start`
      : 'no line of code starts';
  return `This rule has no effect: ${lines} with \`${match}\`, or another rule takes precedence.`;
}

/** Consecutive commands for the same hosts finish on one host before they start on the next. */
function makeBlocks(line: number, placed: readonly Placed[]): CommandBlock[] {
  const makeBlock = (some: readonly Placed[], hosts: readonly string[]): CommandBlock => ({
    line,
    commands: some.map(({ command }) => command),
    hosts,
    mayFail: some[0]!.mayFail,
  });
  return groupConsecutive(placed, ({ hosts }) => hosts.join()).flatMap((group) => {
    const { hosts } = group[0]!;
    const parts = groupConsecutive(group, ({ mayFail }) => mayFail);
    if (parts.length === 1) return makeBlock(group, hosts);
    return hosts.flatMap((host) => parts.map((part) => makeBlock(part, [host])));
  });
}

function groupConsecutive(all: readonly Placed[], keyOf: (one: Placed) => unknown): Placed[][] {
  const groups: Placed[][] = [];
  for (const one of all) {
    const last = groups.at(-1);
    if (last && keyOf(last[0]!) === keyOf(one)) last.push(one);
    else groups.push([one]);
  }
  return groups;
}
