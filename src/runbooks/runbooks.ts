/* Builds each runbook's text for each topology. README.md describes the source. */
import { readdirSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { oncePerBuild } from '../curriculum/once-per-build.ts';
import { selectLines } from './select-lines.ts';
import { insertFunctions, readFunctions } from './shell-functions.ts';
import { stacked, topologies, type Topology } from './topologies.ts';
import { findWaitTags } from './waits.ts';

export const RUNBOOK_FOLDER = 'content/reference/2-runbooks';

/** A heading, and the text up to the next one. */
export interface Section {
  /** Without the step's number, so that links survive a new step. A repeated step's ends in -2. */
  readonly anchor: string;
  /** The released anchors of the steps that it replaced. */
  readonly formerAnchors: readonly string[];
  readonly isStep: boolean;
  /** A step's starts with its number. */
  readonly heading: string;
  readonly text: string;
}

export interface Runbook extends Frontmatter {
  readonly name: string;
  readonly file: string;
  readonly topology: Topology;
  /** The slug of the page that lists it. */
  readonly index: string;
  readonly slug: string;
  readonly sections: readonly Section[];
}

interface Frontmatter {
  readonly title: string;
  readonly symptom: string;
  readonly rehearsal?: string;
  /** If it has no rehearsal, that of a runbook with the same main steps. */
  readonly similarRehearsal?: string;
  readonly tags?: readonly string[];
  /** Other hosts for its shared blocks, by the title that they have in `partials/`. */
  readonly titles?: Readonly<Record<string, string>>;
  /** Other names for its shared steps' variables, so that one field can serve several. */
  readonly variables?: Readonly<Record<string, string>>;
}

type Page = Pick<Runbook, 'file' | 'index' | 'name' | 'slug' | 'topology'>;

const PARTIAL = /^<!-- partial ([\w-]+)(\.sh|\.txt)? -->$/gm;
const LINK = /\]\(runbook:([\w-]+)/g;
const FORMER = /^<!-- was (.+) -->\n\n/m;
const WAY_BACK = 'How to go back';

const listPagesOnce = oncePerBuild(listPages);
const composeOnce = oncePerBuild((_slug: string, page: Page) => compose(page, listPagesOnce()));

/** @throws with the file's name, if a runbook names something that doesn't exist */
export function readRunbooks(): Runbook[] {
  return listPagesOnce().map((page) => composeOnce(page.slug, page));
}

export function readRunbook(name: string, topology = stacked): Runbook {
  const page = listPagesOnce().find((one) => one.name === name && one.topology === topology);
  if (page === undefined) throw new Error(`there is no runbook '${name}' for ${topology.name}`);
  return composeOnce(page.slug, page);
}

export function formatSections(sections: readonly Section[]): string {
  return sections
    .map(({ heading, isStep, text }) => `${isStep ? '###' : '##'} ${heading}\n${text}`)
    .join('');
}

/**
 * @param range `FIRST..LAST`, or one anchor. A part's anchor stands for its steps too.
 * @throws if there is no such range, so that a renamed step can't drop out of a test
 */
export function selectSections(sections: readonly Section[], range: string): Section[] {
  const [first = 0, last = first] = range.split('..').map((anchor) => {
    const at = sections.findIndex(
      (section) => section.anchor === anchor || section.formerAnchors.includes(anchor),
    );
    if (at === -1) throw new Error(`there is no heading '${anchor}'`);
    return at;
  });
  if (last < first) throw new Error(`'${range}' is in the wrong order`);
  let end = last + 1;
  if (!sections[last]!.isStep) while (sections[end]?.isStep) end++;
  return sections.slice(first, end);
}

/** The parts that have steps, up to the way back. */
export function outlineOf(sections: readonly Section[]): { part: Section; steps: Section[] }[] {
  const wayBack = sections.findIndex(({ heading }) => heading === WAY_BACK);
  return sections
    .slice(0, wayBack)
    .filter(({ isStep }) => !isStep)
    .map((part) => ({ part, steps: selectSections(sections, part.anchor).slice(1) }))
    .filter(({ steps }) => steps.length > 0);
}

function listPages(): Page[] {
  const list = (folder: string, index: string): Omit<Page, 'slug' | 'topology'>[] =>
    readdirSync(`${RUNBOOK_FOLDER}/${folder}`)
      .filter((file) => file.endsWith('.md'))
      .map((file) => ({
        name: file.replace(/\.md$/, ''),
        file: `${RUNBOOK_FOLDER}/${folder}/${file}`,
        index,
      }));
  const etcd = list('etcd', 'reference/runbooks').flatMap((page) =>
    topologies.map((topology) => ({
      ...page,
      topology,
      slug: `${page.index}/${page.name}/${topology.name}`,
    })),
  );
  const kubeadm = list('kubeadm', 'reference/kubeadm-runbooks').map((page) => ({
    ...page,
    topology: stacked,
    slug: `${page.index}/${page.name}`,
  }));
  return [...etcd, ...kubeadm];
}

function compose(page: Page, pages: readonly Page[]): Runbook {
  const { file, name, topology } = page;
  const replace = (text: string): string =>
    topology.replacements.reduce((now, [old, next]) => now.replaceAll(old, next), text);
  const link = (_: string, target: string): string => {
    const versions = pages.filter((one) => one.name === target);
    const found = versions.find((one) => one.topology === topology) ?? versions[0];
    if (found === undefined) throw new Error(`there is no runbook '${target}'`);
    return `](/${found.slug}/`;
  };
  try {
    const [, head = '', body = ''] = /^---\n(.*?)\n---\n(.*)/s.exec(readText(file)) ?? [];
    const frontmatter = parse(head) as Frontmatter;
    const tags = [name, ...topology.tags, ...(frontmatter.tags ?? [])];
    const whole = insertPartials(body).replaceAll(
      /\b[A-Z_]{4,}\b/g,
      (word) => frontmatter.variables?.[word] ?? word,
    );
    const functions = readFunctions(`${RUNBOOK_FOLDER}/functions`, tags);
    const select = (more: readonly string[]): string => {
      const selected = selectLines(whole, [...tags, ...more]).replaceAll(
        /(?<=^```sh title=").*(?=")/gm,
        (title) => frontmatter.titles?.[title] ?? title,
      );
      return insertFunctions(selected, functions);
    };
    const source = select(findWaitTags(select([])));
    const text = replace(source).replaceAll(LINK, link);
    return { ...page, ...frontmatter, sections: splitSections(text) };
  } catch (error) {
    throw new Error(`${file}: ${(error as Error).message}`, { cause: error });
  }
}

/** Git may check the files out with CRLF. */
function readText(path: string): string {
  return readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
}

function insertPartials(text: string): string {
  return text.replaceAll(PARTIAL, (_, name: string, extension = '.md') =>
    insertPartials(readText(`${RUNBOOK_FOLDER}/partials/${name}${extension}`).trim()),
  );
}

/** The way back has its own numbers and anchors, because it may repeat the steps above it. */
function splitSections(source: string): Section[] {
  let [isWayBack, number] = [false, 0];
  const uses = new Map<string, number>();
  return source
    .split(/^(?=###? )/m)
    .slice(1)
    .map((part) => {
      const [, marks, title = '', body = ''] = /^(#+) ([^\n]*)\n(.*)/s.exec(part)!;
      const formerAnchors = FORMER.exec(body)?.[1]!.split(' ') ?? [];
      const content = { formerAnchors, text: body.replace(FORMER, '') };
      const anchor = title
        .toLowerCase()
        .replaceAll(' ', '-')
        .replaceAll(/[^\w-]/g, '');
      if (title === WAY_BACK) [isWayBack, number] = [true, 0];
      if (marks === '##') return { anchor, isStep: false, heading: title, ...content };
      const heading = `${isWayBack ? 'B' : ''}${++number}. ${title}`;
      const name = isWayBack ? `back-${anchor}` : anchor;
      const use = (uses.get(name) ?? 0) + 1;
      uses.set(name, use);
      return { anchor: use === 1 ? name : `${name}-${use}`, isStep: true, heading, ...content };
    });
}
