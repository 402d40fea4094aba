/* Extracts a chapter's commands and faults: from its MDX, or from the checklists that it shows. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Fault } from '../../labs/host/protocol/protocol.ts';
import { asLine } from '../../labs/topology/action.ts';
import { solutionOf, solvingLineOf } from '../../labs/lessons/kit/checklists/steps.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import type { ChecklistTask } from '../../labs/lessons/kit/definition/steps.ts';
import { teamPages } from '../../src/curriculum/team-folder.ts';
import { pageFiles, readPageSource } from '../../src/curriculum/page-files.ts';
import { assertRunProps } from '../../src/document/run/run-props.ts';

/** The props of a `<Run>` tag. See src/document/run/Run.astro. */
export interface RunTag {
  readonly command: string;
  readonly machine?: string;
  readonly prints?: string;
  readonly fails?: string;
  readonly seconds?: number;
}

export type Action = { readonly run: RunTag } | { readonly fault: Fault };

export interface Chapter {
  readonly name: string;
  readonly file: string;
  /** The ID of the lesson whose lab is shown next to the chapter. */
  readonly lab: string;
  readonly actions: readonly Action[];
  /** The actions under *Your turn*, which set up its task. They are also in `actions`. */
  readonly taskSetup: readonly Action[];
  /** The ids in its `<Step>` tags. */
  readonly markedSteps?: readonly string[];
  /** The labs of all parts of its page, since a `<Step>` tag may come before its lab's part. */
  readonly pageLabs?: readonly string[];
  /** Set if the actions are the tasks of its lab's guided steps, rather than tags in its text. */
  readonly hasChecklists?: true;
}

const VALUE = String.raw`"[^"]*"|'[^']*'|\{[^{}]*\}`;
const TAG = new RegExp(String.raw`<(Run|Fault)((?:\s+\w+(?:=(?:${VALUE}))?)*)\s*/>`, 'g');
const PROP = new RegExp(String.raw`(\w+)(?:=(${VALUE}))?`, 'g');
const entities = { '&quot;': '"', '&apos;': "'", '&lt;': '<', '&gt;': '>', '&amp;': '&' };

/** Every chapter that has at least one command or fault. */
export function readChapters(): Chapter[] {
  const teamFiles = existsSync(teamPages)
    ? readdirSync(teamPages, { recursive: true, encoding: 'utf8' })
    : [];
  return [
    ...[...pageFiles].map(([slug, path]) => ({ name: `${slug}.mdx`, path })),
    ...teamFiles.map((name) => ({ name, path: relative('.', `${teamPages}/${name}`) })),
  ]
    .filter(({ path }) => path.endsWith('.mdx'))
    .flatMap(({ name, path }) =>
      readParts(name, readFileSync(path, 'utf8')).map((part) => ({ ...part, file: path })),
    )
    .filter(({ actions }) => actions.length > 0);
}

/** The command in a chapter's *Your turn* for readers who skipped the earlier steps. */
export function readCatchUp(name: string): string {
  return /<summary>Catch up.*?```sh\n(.*?)\n```/s.exec(readPageSource(name))![1]!;
}

export function hasChecklists(text: string): boolean {
  return text.includes('<StepperPage');
}

/** The task's solution, with what its command must print. */
export function actionsOfTask(task: ChecklistTask): Action[] {
  const { fails, prints } = task;
  const outcome = { ...(prints && { prints }), ...(fails && { fails }) };
  return solutionOf(task).map((action) => {
    const line = asLine(action);
    if (typeof line !== 'string') return { fault: line };
    const run = typeof action === 'object' && 'command' in action ? action : { command: line };
    return { run: { ...run, ...(line === solvingLineOf(task) && outcome) } };
  });
}

/** One part for each of the chapter's labs. The first has the chapter's name. */
function readChecklists(file: string, text: string): Chapter[] {
  const name = file.replace(/\.mdx$/, '');
  const others = [...text.matchAll(/<StepperPage\s+lab="([^"]+)"/g)].map(([, lab]) => lab!);
  return [...new Set([labOf(text), ...others])].map((lab, at) => {
    const guided = findLesson(lab)!.words.steps.filter(({ isUnguided }) => !isUnguided);
    const actions = guided.flatMap(({ tasks = [] }) => tasks.flatMap(actionsOfTask));
    return { name: at === 0 ? name : lab, file, lab, actions, taskSetup: [], hasChecklists: true };
  });
}

function labOf(text: string): string {
  return /^lab: *(\S+)$/m.exec(text)?.[1] ?? '';
}

/** Splits a chapter at each `<ChangeCluster>`, so that each part has one lab. */
export function readParts(file: string, text: string): Chapter[] {
  // Essentials has several labs to a page, and its own tests.
  if (hasChecklists(text)) return file.startsWith('essentials') ? [] : readChecklists(file, text);
  const [first = '', ...rest] = text.split(/<ChangeCluster\s+lesson="([^"]+)"/);
  const others = rest.flatMap((lab, at) =>
    at % 2 === 0 ? [{ ...readChapter(file, rest[at + 1]!), name: lab, lab }] : [],
  );
  const parts = [readChapter(file, first), ...others];
  const pageLabs = parts.map(({ lab }) => lab);
  return parts.map((part) => ({ ...part, pageLabs }));
}

/** @throws if a tag can't be parsed, so that none is silently skipped. */
export function readChapter(file: string, text: string): Chapter {
  const actions = readActions(text);
  const tags = text.match(/^\s*<(Run|Fault)\b/gm)?.length ?? 0;
  if (actions.length !== tags) {
    throw new Error(`${file}: ${tags} tags Run or Fault, of which ${actions.length} can be read`);
  }
  for (const action of actions) if ('run' in action) assertRunProps(file, action.run);
  const lab = labOf(text);
  const taskSetup = readActions(/^## Your turn$(.*?)^## /ms.exec(text)?.[1] ?? '');
  const markedSteps = [...text.matchAll(/<Step\s+id=["']([^"']+)/g)].map(([, id]) => id!);
  return { name: file.replace(/\.mdx$/, ''), file, lab, actions, taskSetup, markedSteps };
}

function readActions(text: string): Action[] {
  return [...text.matchAll(TAG)].map(([, name, props = '']) => {
    const values = Object.fromEntries(
      [...props.matchAll(PROP)].map(([, prop = '', value]) => [prop, readValue(value)]),
    );
    return name === 'Run' ? { run: values as never } : { fault: values as never };
  });
}

/** Parses a JSX attribute value: a string with HTML entities, or JSON in braces. */
function readValue(value: string | undefined): unknown {
  if (value === undefined) return true;
  const inside = value.slice(1, -1);
  if (value.startsWith('{')) return JSON.parse(inside);
  return inside.replace(/&\w+;/g, (entity) => entities[entity as keyof typeof entities] ?? entity);
}
