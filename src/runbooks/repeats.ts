/* The steps that are done once for each host. Their ticks are kept by the host's name. */
import { selectSections, type Runbook } from './runbooks.ts';
import { FIELD } from './values/fill.ts';

export interface Repeat {
  /** The anchors of its sections, which may start with a part's introduction. */
  readonly sections: readonly string[];
  readonly steps: readonly string[];
  /** Its first heading. */
  readonly heading: string;
  /** The field that names the host. */
  readonly variable: string;
  /**
   * Where a run keeps that field's text. It's the variable, unless the field is in a part's
   * introduction. Such a part has a name of its own, which no block outside it gets.
   */
  readonly key: string;
  /** As in "Start the next worker". It's absent if another host needs the earlier steps again. */
  readonly next?: string;
  /** The keys of the parts whose hosts can't be this one's. */
  readonly excludes: readonly string[];
  /** The keys of the parts whose hosts need these steps too. `PEERS` stands for the members. */
  readonly covers: readonly string[];
}

interface Rule extends Pick<Repeat, 'next' | 'variable'> {
  /** As for `selectSections`. */
  readonly range: string;
  /** Limits it to stacked or to external etcd. */
  readonly isStacked?: boolean;
  readonly excludes?: readonly string[];
  readonly covers?: readonly string[];
}

const FIRST = 'upgrade-the-first-control-plane-node';
const OTHERS = 'upgrade-the-other-control-plane-nodes';
const KUBELETS = 'upgrade-the-control-plane-nodes-kubelets';
const WORKERS = 'upgrade-the-workers';

const ownKey = (part: string, variable = 'NODE'): string => `${variable}@${part}`;

const deadMember = { range: 'remove-the-member', variable: 'FAILED', next: 'failed member' };
const deadNode = {
  range: 'delete-the-dead-node',
  variable: 'NODE',
  next: 'dead node',
  isStacked: true,
};

const rules: Readonly<Record<string, readonly Rule[]>> = {
  upgrade: [
    { range: FIRST, variable: 'NODE', excludes: [ownKey(OTHERS), ownKey(WORKERS)] },
    {
      range: OTHERS,
      variable: 'NODE',
      next: 'control-plane node',
      excludes: [ownKey(FIRST), ownKey(WORKERS)],
    },
    {
      range: KUBELETS,
      variable: 'NODE',
      next: 'control-plane node',
      excludes: [ownKey(WORKERS)],
      covers: [ownKey(FIRST), ownKey(OTHERS)],
    },
    {
      range: WORKERS,
      variable: 'NODE',
      next: 'worker',
      excludes: [ownKey(FIRST), ownKey(OTHERS), ownKey(KUBELETS)],
    },
  ],
  'renew-certificates': [
    {
      range: 'renew-each-nodes-certificates',
      variable: 'NODE',
      next: 'control-plane node',
      covers: ['PEERS'],
    },
  ],
  'replace-member': [
    {
      range: 'stop-the-failed-member..add-the-member-back',
      variable: 'FAILED',
      next: 'failed member',
    },
  ],
  'replace-host': [
    deadMember,
    deadNode,
    { range: 'add-the-new-host', variable: 'NEW_NODE', isStacked: true },
    {
      range: 'add-the-member-as-a-learner..tell-the-api-servers',
      variable: 'MEMBER',
      isStacked: false,
    },
  ],
  'recover-quorum-lost-hosts': [deadNode],
  'restore-lost-hosts': [deadNode],
  'add-control-plane-node': [{ range: 'add-the-node', variable: 'NEW_NODE' }],
  'add-worker': [{ range: 'add-the-node', variable: 'NEW_NODE', next: 'worker' }],
  'remove-control-plane-node': [{ range: 'remove-the-node', variable: 'NODE' }],
  'remove-dead-control-plane-node': [deadMember, deadNode],
  'remove-dead-worker': [deadNode],
  'remove-worker': [{ range: 'remove-the-node', variable: 'NODE', next: 'worker' }],
};

/** @throws if a rule names a heading that the runbook doesn't have */
export function listRepeats({ name, sections, topology }: Runbook): Repeat[] {
  const isStacked = topology.tags.includes('stacked');
  return (rules[name] ?? [])
    .filter((rule) => (rule.isStacked ?? isStacked) === isStacked)
    .map(({ covers = [], excludes = [], next, range, variable }) => {
      const selected = selectSections(sections, range);
      const first = selected[0]!;
      const isOwn = !first.isStep && first.text.search(FIELD) !== -1;
      return {
        sections: selected.map(({ anchor }) => anchor),
        steps: selected.filter(({ isStep }) => isStep).map(({ anchor }) => anchor),
        heading: first.heading,
        variable,
        key: isOwn ? ownKey(first.anchor, variable) : variable,
        ...(next !== undefined && { next }),
        excludes,
        covers,
      };
    });
}
