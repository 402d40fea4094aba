/*
 * Builds a runbook's rehearsal, a Markdown lab, from the text that the runbook's page publishes.
 *
 * Each file in content/practice/rehearsals/ has a cluster, a setup and checks, and takes the
 * procedure from the page with a comment like this:
 *
 *     <!-- include kubeadm-runbooks#remove-a-node steps=0-1 node=worker-2 -->
 *
 * - `PAGE#ANCHOR`: the text from that heading to the next, which must be plain Markdown.
 * - `steps=0,3-5`: only these numbered steps. Step 0 is the text above the list.
 * - `node=HOST`: the host for blocks such as "The node", and their `NODE=` and `FAILED=`.
 * - `on=HOSTS`: every block runs on these hosts, whatever its title says.
 * - `fails`: the blocks are expected to exit with an error.
 * - `external`: etcd runs under systemd on `etcd-1` to `etcd-3`, instead of being stacked.
 *
 * `<!-- partial NAME -->` inserts `partials/NAME.md`, which several rehearsals share.
 *
 * A block's title decides where it runs. A missing heading or step, or an unknown title, fails
 * the build.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { readPageSource } from './page-files.ts';

export interface Rehearsal {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  /** The Markdown lab. */
  readonly text: string;
  readonly isStatusHidden: boolean;
}

const FOLDER = 'content/practice/rehearsals';
/** The rehearsals in which the reader has to find the fault, so the diagram mustn't name it. */
const DIAGNOSES = ['check-etcd-health', 'init-timeout'];
const FRONTMATTER = /^title: '?(.*?)'?\ndescription: (.*)/m;
const INCLUDE = /^<!-- include ([\w-]+)#([\w-]+)(.*) -->$/gm;
const PARTIAL = /^<!-- partial ([\w-]+) -->$/gm;
const REHEARSAL_LINK = /^\*\*\[Rehearse this\]\(.*?\n\n/ms;
const STACKED_PEER = /cp-(\d)=https:\/\/10\.0\.0\.2/g;

/** The hosts that a block's title stands for. `undefined` is the include's `node`. */
const hostsByTitle = new Map(
  Object.entries({
    'The node': undefined,
    'The failed host': undefined,
    'Every surviving etcd host': undefined,
    'One etcd host': 'cp-1',
    'One healthy etcd host': 'cp-1',
    'One control-plane node': 'cp-1',
    'A healthy control-plane node': 'cp-1',
    'Every etcd host': 'etcd',
    'Every etcd host, one at a time': 'etcd',
    'Every etcd host, survivors last': 'cp-3,cp-2,cp-1',
    'Every etcd host and control-plane node': 'etcd,control-plane',
    'Every control-plane node': 'control-plane',
    'Every node, including workers': 'control-plane,worker',
  }),
);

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
  return files.map((file) => {
    const text = composeLab(readFileSync(`${folder}/${file}`, 'utf8'), readReferencePage);
    const [, title = '', description = ''] = FRONTMATTER.exec(text) ?? [];
    const name = file.replace(/\.md$/, '');
    return { name, title, description, text, isStatusHidden: DIAGNOSES.includes(name) };
  });
}

export function readReferencePage(page: string): string {
  return readPageSource(`reference/${page}`);
}

export function composeLab(outline: string, readPage: (page: string) => string): string {
  const whole = outline.replaceAll(PARTIAL, (_, name: string) =>
    readFileSync(`${FOLDER}/partials/${name}.md`, 'utf8').trim(),
  );
  return whole.replaceAll(INCLUDE, (comment, page: string, anchor: string, words: string) => {
    const fail = (why: string): never => {
      throw new Error(`${comment}: ${why}`);
    };
    const options = new URLSearchParams(words.trim().replaceAll(' ', '&'));
    const section = findSection(readPage(page), anchor) ?? fail('the page has no such heading');
    const steps = options.get('steps');
    const text = steps === null ? section : selectSteps(section, steps, fail);
    return assignHosts(text, options, fail).replaceAll('](#', `](/reference/${page}/#`).trim();
  });
}

/** The text between a heading and the next one of any level. */
function findSection(page: string, anchor: string): string | undefined {
  const parts = page.split(/^#{2,} (.*)\n/m);
  const anchorOf = (heading: string): string =>
    heading
      .toLowerCase()
      .replaceAll(' ', '-')
      .replaceAll(/[^\w-]/g, '');
  const at = parts.findIndex((part, index) => index % 2 === 1 && anchorOf(part) === anchor);
  return at === -1 ? undefined : parts[at + 1]!.replace(REHEARSAL_LINK, '');
}

/** @param ranges such as `1,3-6`. Step 0 is the text above the numbered list. */
function selectSteps(section: string, ranges: string, fail: (why: string) => never): string {
  const [introduction, ...items] = section.split(/^(?=\d+\. )/m);
  const numbers = ranges.split(',').flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
  });
  let delimiter = '.';
  const texts = numbers.map((number, at) => {
    if (number === 0) return introduction;
    const item = items.find((text) => text.startsWith(`${number}. `));
    if (item === undefined) return fail(`there is no step ${number}`);
    // Markdown counts on from a list's first item. A change of delimiter starts a new list.
    if (at > 0 && numbers[at - 1] !== number - 1) delimiter = delimiter === '.' ? ')' : '.';
    // An unindented paragraph after the last item isn't part of it.
    return item.replace('.', delimiter).replace(/^(?<=\n\n)\S.*/ms, '');
  });
  return texts.join('');
}

/** Says where each block runs, and fills in the node's name where the page asks the reader to. */
function assignHosts(text: string, options: URLSearchParams, fail: (why: string) => never): string {
  const node = (): string => options.get('node') ?? fail('it needs a `node`');
  const fence = /```sh title="(.*?)(?: \((.*)\))?"/g;
  const isExternal = options.has('external');
  return (isExternal ? text.replaceAll(STACKED_PEER, 'etcd-$1=https://10.0.0.4') : text)
    .replaceAll(/(?<=^ *(?:NODE|FAILED)=).*/gm, node)
    .replaceAll(fence, (opening, title: string, layout: string | undefined) => {
      if (layout && (layout === 'systemd') !== isExternal) return `${opening} skip`;
      if (!hostsByTitle.has(title)) fail(`the title "${title}" names no hosts`);
      const mark = options.has('fails') ? ' fails' : '';
      const hosts = options.get('on') ?? hostsByTitle.get(title) ?? node();
      const isMoved = isExternal && title.includes('etcd host');
      return `${opening} on=${isMoved ? hosts.replaceAll('cp-', 'etcd-') : hosts}${mark}`;
    });
}
