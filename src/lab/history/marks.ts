import type { HistoryEntry } from '../../../labs/host/protocol/history.ts';
import type { Fault, RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import { findSetupInputs } from '../../../labs/host/protocol/setup-mark.ts';
import { splitCodeSpans } from '../../ui/code-span.ts';
import { formatFault } from '../../ui/format-fault.ts';
import type { Mark, Strip } from '../../ui/strips/strip.ts';
import { isHoldingBack, untaughtTermsOf } from '../essentials/held-back.ts';
import { isAside } from '../narration/model/sentence.ts';
import { namesCulprit } from '../session/culprit.ts';
import type { LabSession } from '../session/lab-session.ts';
import { actionsOf, type Action } from '../session/records/actions.ts';

/** Of each kind, the latest. More would be a solid block, and slow to draw. */
const MARKS_MAX = 150;
const LABEL_LETTERS_MAX = 24;

export function stripsOf(entries: readonly HistoryEntry[], isEtcdLab: boolean): Strip[] {
  const changesOf = (part: 'api' | 'app'): Strip['changes'] =>
    entries.map(({ atUs, health }) => ({ atUs, level: health[part]?.level }));
  const api = { name: isEtcdLab ? 'Writes' : 'API', changes: changesOf('api') };
  const name = entries.findLast(({ health }) => health.app)?.health.app!.name;
  if (name === undefined) return [api];
  // An earlier app's outage isn't this one's.
  const changes = changesOf('app').map((change, at) =>
    entries[at]!.health.app?.name === name ? change : { ...change, level: undefined },
  );
  return [api, { name, changes }];
}

/** The reader's actions and the turning points, without those that would spoil a puzzle. */
export function marksOf(session: LabSession): Mark[] {
  const inputs = session.recordStore?.inputs.value ?? [];
  const entries = session.disclosure.value === 'all' ? session.history.entries.value : [];
  const untaught = isHoldingBack(session) ? untaughtTermsOf(session) : [];
  const events = entries.flatMap(({ atUs, events: all }) =>
    all.flatMap(({ label, text }): Mark[] =>
      label && !namesCulprit(session, text) && !isAside(text, untaught)
        ? [{ atUs, kind: 'event', label, text: plain(text) }]
        : [],
    ),
  );
  const actions = markedActions(session).map((one) => markOf(one, inputs[one.before]!));
  return [...actions, ...events.slice(-MARKS_MAX)];
}

/** The actions that the handle can stop at. The clock's menu lists the others. */
export function markedActions(session: LabSession): Action[] {
  const { disclosure, history, recordStore, shownStep, words } = session;
  if (!history.hasStrips.value) return [];
  const inputs = recordStore?.inputs.value ?? [];
  const ofSetups = findSetupInputs(inputs);
  const step = words.steps.find(({ id }) => id === shownStep.value);
  // The page injects this step's fault in secret, before any scene shows it.
  const hidesFaults = step?.suspects !== undefined && disclosure.value !== 'all';
  return actionsOf(inputs)
    .filter(({ atUs, before }) => atUs >= history.startUs.value && !ofSetups.has(before))
    .filter(({ line }) => !hidesFaults || line !== undefined)
    .slice(-MARKS_MAX);
}

function markOf({ atUs, line, name }: Action, { input }: RecordedInput): Mark {
  const text = plain(name);
  if (input.type === 'fault') return { atUs, text, kind: 'fault', label: labelFault(input.fault) };
  return {
    atUs,
    text,
    kind: 'command',
    label: line === undefined ? 'file saved' : labelCommand(line),
  };
}

function labelFault(fault: Fault): string {
  if (fault.kind === 'power-off') return `${fault.machine} off`;
  if (fault.kind === 'power-on') return `${fault.machine} on`;
  return formatFault(fault)
    .replace(/(kube-(?:scheduler|controller-manager)) on \S+/, '$1')
    .replace('kube-apiserver', 'API server')
    .replace('kube-controller-manager', 'controller manager')
    .replace('kube-scheduler', 'scheduler');
}

/** The program and its subcommand. Waiting isn't worth a label. */
export function labelCommand(line: string): string {
  const [label = ''] =
    /^[\w./-]+(?: [a-z]+(?= |$))?/.exec(line.replace(/^ssh \S+ ['"]?/, '')) ?? [];
  return /^(sleep|clear|for|while|until)\b/.test(label) ? '' : label.slice(0, LABEL_LETTERS_MAX);
}

function plain(text: string): string {
  return splitCodeSpans(text).join('');
}
