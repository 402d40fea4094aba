/* What a page may say about real clusters. It all follows from the recorded runs. */
import type { Listed } from './catalogue.ts';
import { fingerprintOf, type Procedure } from './procedure.ts';
import { readRun, type RecordedRun } from './recorded-runs.ts';

export interface Passed extends Listed, RecordedRun {
  /** All of its commands. */
  readonly script: string;
}

export interface Claim {
  /** The page's procedures that have passed with today's commands. */
  readonly passed: readonly Passed[];
  /** The places whose commands none of them ran. */
  readonly notRun: readonly string[];
}

/** Pages that the packages can't test. Each completes "It hasn't been run, because…". */
export const obstacles: Readonly<Record<string, string>> = {
  'init-timeout':
    'it depends on kubeadm 1.36’s errors and on crictl, and the test cluster has neither',
};

const BLOCK = /^#+ (?<heading>.*)|^(?<step>\d+)\. |```sh title="(?<title>.*)"\n(?<code>[^]*?)```/gm;

/** The procedures whose recorded run had exactly today's commands. */
export function findPassed(procedures: readonly Listed[], runOf = readRun): Passed[] {
  return procedures.flatMap((listed) => {
    const run = runOf(listed.name);
    if (run === undefined) return [];
    const procedure = listed.read();
    if (run.fingerprint !== fingerprintOf(procedure)) return [];
    return [{ ...listed, ...run, script: scriptOf(procedure) }];
  });
}

/** A page of runbooks is tested by the rehearsals that include its steps. */
export function claimOfRunbooks(text: string, passed: readonly Passed[]): Claim {
  const blocks = readBlocks(text);
  const runs = ({ script }: Passed, { code }: Block): boolean => script.includes(code);
  const steps = blocks.filter(({ section }) => section !== 'Before you start');
  const own = passed.filter((one) => steps.some((block) => runs(one, block)));
  const missed = blocks.filter((block) => !own.some((one) => runs(one, block)));
  const isWhole = ({ section }: Block): boolean =>
    blocks.every((block) => block.section !== section || missed.includes(block));
  const places = missed.map((block) => (isWhole(block) ? block.section : block.place));
  return { passed: own, notRun: [...new Set(places)] };
}

interface Block {
  readonly section: string;
  readonly place: string;
  readonly code: string;
}

function readBlocks(text: string): Block[] {
  let [section, number] = ['', ''];
  return [...text.matchAll(BLOCK)].flatMap(({ groups }) => {
    const { code, heading, step, title = '' } = groups!;
    if (heading !== undefined) [section, number] = [heading, ''];
    if (step !== undefined) number = `, step ${step}`;
    if (code === undefined) return [];
    const layout = title.endsWith('(systemd)') ? ' (systemd)' : '';
    return [{ section, place: section + number + layout, code: normalize(code) }];
  });
}

function scriptOf({ stages }: Procedure): string {
  const actions = stages.flatMap((stage) => stage.actions);
  return normalize(actions.map((action) => ('text' in action ? action.text : '')).join('\n'));
}

/** Leaves out the indentation, and the values that a reader has to fill in. */
function normalize(code: string): string {
  const lines = code
    .split('\n')
    .map((line) => line.trim().replace(/^(NODE|FAILED|PEERS)=.*/, '$1='));
  return `\n${lines.filter(Boolean).join('\n')}\n`;
}
