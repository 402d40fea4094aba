/*
 * Builds a runbook's rehearsal, a Markdown lab, from the text that the runbook's page publishes.
 *
 * Each file in content/practice/rehearsals/ has a cluster, a setup and checks, and takes the
 * procedure from a runbook with a comment like this:
 *
 *     <!-- include remove-worker#reset-the-host..delete-the-node node=worker-2 -->
 *
 * - `NAME#FIRST..LAST`: the runbook's steps from one anchor to another, or just one.
 * - `node=HOST`: the host for blocks such as "The node", and the value of each field for a host.
 * - `VARIABLE=VALUE`: fills in a field, here and in the runbook's later steps. `defaultValues` has
 *   those that may be left out. `VARIABLE=$OTHER` takes it from the shell.
 * - `on=HOSTS`: every block runs on these hosts, whatever its title says.
 * - `fails`: the blocks are expected to exit with an error. `skip`: they're only shown.
 * - `external`: etcd runs under systemd on `etcd-1` to `etcd-3`, instead of being stacked.
 *
 * `<!-- partial NAME -->` inserts `partials/NAME.md`, which several rehearsals share.
 *
 * A block's title decides where it runs. A missing step or an unknown title fails the build.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { oncePerBuild } from '../curriculum/once-per-build.ts';
import { readRunbook, selectSections, type Runbook, type Section } from './runbooks.ts';
import { externalSystemd, stacked } from './topologies.ts';
import { readEntries, type Values } from './values/fields.ts';
import { BLOCK, fillBlock, fillFields, quoteValues } from './values/fill.ts';

export interface Rehearsal {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  /** The Markdown lab. */
  readonly text: string;
  /** The slugs of the runbooks that it takes steps from. */
  readonly runbooks: readonly string[];
  readonly isStatusHidden: boolean;
}

const FOLDER = 'content/practice/rehearsals';
/** The rehearsals in which the reader has to find the fault, so the diagram mustn't name it. */
const DIAGNOSES = ['check-etcd-health', 'init-timeout'];
const FRONTMATTER = /^title: '?(.*?)'?\ndescription: (.*)/m;
const INCLUDE = /^<!-- include ([\w-]+)#([\w.-]+)(.*) -->$/gm;
const FIELD_WITH_HELP = /^<!-- field .+\n\n(?:.+\n)+\n/m;
const PARTIAL = /^<!-- partial ([\w-]+) -->$/gm;

/** The hosts that a block's title stands for, by the first match. `node` is the include's. */
const hostsByTitle: readonly (readonly [RegExp, string])[] = [
  [/^(?:The|Every surviving) /, 'node'],
  [/^One .*etcd host/, 'etcd-1'],
  [/^One .*control-plane node/, 'cp-1'],
  [/^Every etcd host, survivors last/, 'etcd-3,etcd-2,etcd-1'],
  [/^Every control-plane node, survivors last/, 'cp-3,cp-2,cp-1'],
  [/^Every etcd host and control-plane node/, 'etcd,control-plane'],
  [/^Every (?:remaining )?etcd host/, 'etcd'],
  [/^Every (?:remaining )?control-plane node/, 'control-plane'],
  [/^Every load balancer/, 'lb'],
  [/^Every node, including workers/, 'control-plane,worker'],
];

/**
 * The rehearsals of the published runbooks.
 * @throws if a rehearsal includes something that its page no longer has.
 */
export function readRehearsals(): Rehearsal[] {
  return readFolder(FOLDER);
}

/** The rehearsals of risky changes, each of which is its own runbook. */
export function readChangeRehearsals(): Rehearsal[] {
  return readFolder(`${FOLDER}/changes`);
}

function readFolder(folder: string): Rehearsal[] {
  const files = readdirSync(folder).filter((file) => file.endsWith('.md'));
  return files.map((file) => readRehearsal(`${folder}/${file}`));
}

const readRehearsal = oncePerBuild((path: string): Rehearsal => {
  const { runbooks, text: steps } = composeLab(readFileSync(path, 'utf8'));
  const [, title = '', description = ''] = FRONTMATTER.exec(steps) ?? [];
  const name = basename(path, '.md');
  const text = runbooks[0] === undefined ? steps : steps + formatEnding(runbooks[0]);
  return { name, title, description, text, runbooks, isStatusHidden: DIAGNOSES.includes(name) };
});

function formatEnding(slug: string): string {
  return `
## After the rehearsal

That was the last step. On a real cluster, follow [the runbook itself](/${slug}/), which fills
in your own values and says [how to go back](/${slug}/#how-to-go-back). To practice something
else, pick [another rehearsal](/rehearse/).
`;
}

export function composeLab(outline: string): Pick<Rehearsal, 'runbooks' | 'text'> {
  /** What the includes have filled in so far, by runbook. */
  const entered = new Map<string, Values>();
  const whole = outline.replaceAll(PARTIAL, (_, name: string) =>
    readFileSync(`${FOLDER}/partials/${name}.md`, 'utf8').trim(),
  );
  const text = whole.replaceAll(INCLUDE, (comment, name: string, range: string, words: string) => {
    const options = new URLSearchParams(words.trim().replaceAll(' ', '&'));
    try {
      const runbook = readRunbook(name, options.has('external') ? externalSystemd : stacked);
      const texts = { ...entered.get(runbook.slug), ...Object.fromEntries(options) };
      entered.set(runbook.slug, texts);
      const filled = fillIn(formatSteps(runbook, range), { ...defaultValues(options), ...texts });
      return assignHosts(filled, options);
    } catch (error) {
      throw new Error(`${comment}: ${(error as Error).message}`, { cause: error });
    }
  });
  return { runbooks: [...entered.keys()], text };
}

/** A lab has its own headings. Steps keep their numbers, to match the page. */
function formatSteps({ sections, slug }: Runbook, range: string): string {
  return selectSections(sections, range)
    .map((section) => formatLabel(section) + formatText(section))
    .join('')
    .replaceAll('](#', `](/${slug}/#`)
    .trim();
}

/** A lab's heading names the node, so it leaves out a part's field for that. */
function formatText({ isStep, text }: Section): string {
  return isStep ? text : text.replace(FIELD_WITH_HELP, '');
}

function formatLabel({ anchor, heading, isStep }: Section): string {
  if (isStep) return `**Runbook step ${heading}**\n`;
  // This section's text answers its heading, as in "Nothing."
  return anchor === 'what-it-destroys' ? '**What the runbook destroys**\n' : '';
}

function defaultValues(options: URLSearchParams): Values {
  const [prefix, network] = options.has('external') ? ['etcd', '10.0.0.4'] : ['cp', '10.0.0.2'];
  const members = [1, 2, 3].map((n) => `${prefix}-${n}=https://${network}${n}:2380`).join();
  const node = options.get('node') ?? '';
  return {
    PEERS: members,
    NEW_PEERS: members,
    CLUSTER: members,
    DATA: '/var/lib/etcd',
    VERSION: '1.36.3',
    PATCHES: 'none',
    // A list of hosts is only for titles.
    ...(!node.includes(',') && { NODE: node, NEW_NODE: node, FAILED: node, MEMBER: node }),
  };
}

/** Enters the lab's values as an operator would on the page. */
function fillIn(text: string, texts: Values): string {
  const { errors, values } = readEntries(texts);
  const fromShell = Object.entries(texts).filter(([, value]) => value.startsWith('$'));
  const words = { ...quoteValues(values), ...Object.fromEntries(fromShell) };
  for (const [variable, error] of Object.entries(errors)) {
    const isNeeded = !(variable in words) && text.includes(`\n${variable}=`);
    if (isNeeded) throw new Error(`${variable}: ${error}`);
  }
  return fillFields(text, values).replaceAll(
    BLOCK,
    (_, title: string, code: string) =>
      `\`\`\`sh title="${title}"\n${fillBlock(code, words)}\`\`\``,
  );
}

/** Says where each block runs. */
function assignHosts(text: string, options: URLSearchParams): string {
  const node = (): string => {
    const name = options.get('node');
    if (name === null) throw new Error('it needs a `node`');
    return name;
  };
  const place = (opening: string, title: string): string => {
    if (options.has('skip')) return `${opening} skip`;
    const named = hostsByTitle.find(([pattern]) => pattern.test(title))?.[1];
    if (named === undefined) throw new Error(`the title "${title}" names no hosts`);
    const hosts = options.get('on') ?? (named === 'node' ? node() : named);
    return `${opening} on=${hosts}${options.has('fails') ? ' fails' : ''}`;
  };
  return text.replaceAll(/```sh title="(.*?)"/g, place);
}
