/**
 * The frontmatter's `quorate:` settings, which make a runbook run without changing its text.
 *
 * This file reads them. rules.ts finds the lines that they refer to, values.ts fills in
 * placeholders, and apply.ts uses both to turn a code block into commands and manual steps.
 * Nothing here guesses, because an adapted file must mean the same in every later release.
 */
import { parseScript } from '../../shell/bash/syntax.ts';
import type { TopologySpec } from '../../topology/spec.ts';
import { resolveHosts } from '../hosts.ts';
import type { FilledValue } from '../markdown-lab.ts';
import type { Mistakes } from '../mistakes.ts';
import { suggest } from '../../shell/near-miss.ts';
import { normalizeText, straightenShell } from '../text.ts';
import type { Field } from '../yaml-fields.ts';

export interface CommandRule {
  /** Where the rule is in the frontmatter. */
  readonly line: number;
  readonly match: string;
  readonly occurrence?: number | undefined;
  readonly hosts?: readonly string[] | undefined;
  readonly manual?: string | undefined;
  readonly as?: 'command' | 'output' | undefined;
  readonly waitSeconds?: number | undefined;
  readonly mayFail?: boolean | undefined;
}

export interface RunbookSettings {
  readonly values: readonly (FilledValue & { readonly line: number })[];
  readonly prompts: readonly string[];
  readonly commands: readonly CommandRule[];
}

export const SETTINGS_KEYS = ['values', 'prompts', 'commands'];
const RULE_KEYS = ['match', 'occurrence', 'on', 'manual', 'as', 'wait', 'fails'];
const ITEMS_MAX = { values: 200, prompts: 200, commands: 1_000 };
const VALUE_LENGTH_MAX = 500;
const OCCURRENCE_MAX = 2_000;
const WAIT_SECONDS_MAX = 3_600;

/** @param topology undefined if `cluster` has a mistake, so that hosts can't be checked */
export function readSettings(
  quorate: Field,
  topology: TopologySpec | undefined,
  mistakes: Mistakes,
): RunbookSettings {
  const fields = mistakes.attempt(() => readKnown(quorate, SETTINGS_KEYS, mistakes));
  const readAll = <Item>(key: keyof RunbookSettings, read: (item: Field) => Item): Item[] => {
    const field = fields?.get(key);
    const items = mistakes.attempt(() => (key === 'values' ? field?.entries() : field?.items()));
    if (items === undefined) return [];
    const max = ITEMS_MAX[key];
    if (items.length > max) mistakes.add(field!.line, `\`${key}\` has at most ${max} entries.`);
    return items.slice(0, max).flatMap((item) => mistakes.attempt(() => [read(item)]) ?? []);
  };
  const lookupNames = new Set<string>();
  return {
    values: readAll('values', (item) => readValue(item, lookupNames, mistakes)),
    prompts: readAll('prompts', (item) => readText(item, 'A prompt is empty. Put it in quotes.')),
    commands: readAll('commands', (item) => readRule(item, topology, mistakes)),
  };
}

function readKnown(parent: Field, keys: string[], mistakes: Mistakes): Map<string, Field> {
  const fields = parent.fields();
  for (const [key, { line }] of fields) {
    if (keys.includes(key)) continue;
    mistakes.add(line, `${parent.name} has no setting \`${key}\`. ${suggest(key, keys)}`);
  }
  return fields;
}

function readValue(
  field: Field,
  lookupNames: Set<string>,
  mistakes: Mistakes,
): RunbookSettings['values'][number] {
  const { line } = field;
  const placeholder = field.key.trim();
  if (placeholder === '') field.fail('Put this placeholder in quotes, as in `"{{ node }}": cp-1`.');
  if (field.isMissing) field.fail(`${field.name} has no value. For an empty one, write \`''\`.`);
  const isLookup = field.isMap && field.fields().has('lookup');
  if (field.isMap && !isLookup) {
    field.fail(
      `${field.name} needs text here, or \`lookup:\` and a command. If the text contains \`: \`, put it in quotes.`,
    );
  }
  const text = isLookup ? readLookup(field, mistakes) : field.text();
  refuseControls(field, placeholder + text);
  if (Math.max(text.length, placeholder.length) > VALUE_LENGTH_MAX) {
    field.fail(`A placeholder or a value has at most ${VALUE_LENGTH_MAX} characters.`);
  }
  if (!isLookup) return { line, placeholder, value: text };
  const name = nameLookup(placeholder, lookupNames);
  const lookup = { name, placeholder, command: text };
  return { line, placeholder, value: `$(lab lookup ${name})`, lookup };
}

function readLookup(value: Field, mistakes: Mistakes): string {
  const field = readKnown(value, ['lookup'], mistakes).get('lookup')!;
  const command = straightenShell(field.text().trim());
  if (command === '') field.fail('`lookup` needs a command that prints the value.');
  if (parseScript(command).kind !== 'script') {
    field.fail(
      'This lookup isn’t a whole shell command. Close its quotes, and leave out placeholders.',
    );
  }
  return command;
}

/** Returns a word that needs no quotes and isn't in `taken`, and adds it. */
function nameLookup(placeholder: string, taken: Set<string>): string {
  const stem =
    placeholder
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join('-') ?? 'value';
  let name = stem;
  for (let number = 2; taken.has(name); number++) name = `${stem}-${number}`;
  taken.add(name);
  return name;
}

function readRule(
  item: Field,
  topology: TopologySpec | undefined,
  mistakes: Mistakes,
): CommandRule {
  const needsMatch = 'Each item of `commands` needs `match:` with the start of a line of code.';
  if (!item.isMap) item.fail(needsMatch);
  const fields = readKnown(item, RULE_KEYS, mistakes);
  const read = <Value>(key: string, parse: (field: Field) => Value): Value | undefined =>
    fields.has(key) ? mistakes.attempt(() => parse(fields.get(key)!)) : undefined;
  const rule = {
    line: item.line,
    occurrence: read('occurrence', (field) => field.wholeNumber(1, OCCURRENCE_MAX)),
    hosts: read('on', (field) => readHosts(field, topology)),
    manual: read('manual', readReason),
    as: read('as', (field) => field.oneOf(['command', 'output']) as CommandRule['as']),
    waitSeconds: read('wait', (field) => field.wholeNumber(0, WAIT_SECONDS_MAX)),
    mayFail: read('fails', (field) => field.boolean()),
  };
  const match = readText(fields.get('match') ?? item.fail(needsMatch), needsMatch);
  if ([...fields.keys()].every((key) => key === 'match' || key === 'occurrence')) {
    item.fail('This rule does nothing. Add `on`, `manual`, `as`, `wait` or `fails`.');
  }
  const unused = ['on', 'manual', 'wait', 'fails'].find((key) => fields.has(key));
  if (rule.as === 'output' && unused) item.fail(`Output isn’t run, so remove \`${unused}\`.`);
  return { ...rule, match: straightenShell(match) };
}

function readHosts(field: Field, topology: TopologySpec | undefined): string[] {
  const needsHost = '`on` needs a host, as in `on: cp-1`.';
  const names = field.items().map((item) => readText(item, needsHost));
  if (names.length === 0) field.fail(needsHost);
  return resolveHosts(names.join(), topology, (message) => field.fail(message));
}

function readReason(field: Field): string {
  const needsReason = '`manual` needs a reason for readers, as in `manual: This needs terraform.`';
  const reason = field.text().trim().replaceAll(/\s+/g, ' ');
  if (/^(?:true|false|yes|no|)$/i.test(reason)) field.fail(needsReason);
  refuseControls(field, reason);
  return reason;
}

/** Tabs are allowed, since the columns of sample output may have them. */
function readText(field: Field, ifEmpty: string): string {
  const text = field.text().trim();
  refuseControls(field, text.replaceAll('\t', ' '));
  return text || field.fail(ifEmpty);
}

/** YAML's escapes, such as `"\e"`, can spell the characters that were removed from the file. */
function refuseControls(field: Field, text: string): void {
  if (normalizeText(text) === text && !/[\n\t\u2028\u2029]/.test(text)) return;
  field.fail(`${field.name} must be one line of text, without control characters.`);
}
