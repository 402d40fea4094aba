/* Shows a team's Markdown incident as a ticket of an on-call check. */
import { effect } from '@preact/signals';
import { h } from 'preact';
import type { TimelineEntry } from '../../../labs/host/protocol/incident.ts';
import type { LabDocument } from '../../../labs/host/protocol/lab-file.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { linkTo } from '../../link-to.ts';
import { pointFrameAt } from '../../progress/next-step/NextStep.tsx';
import { readProgress } from '../../progress/passed-steps.ts';
import { pathOfCheck } from '../../progress/practice/check-link.ts';
import CheckClock from '../../progress/practice/CheckClock.tsx';
import { isHelpOff, joinCheck, pageRun, updatePageRun } from '../../progress/practice/page-run.ts';
import { recordOutcome } from '../../progress/practice/record-outcome.ts';
import { readSource } from './page-source.ts';
import type { PublishedLab } from './published-lab.ts';
import { showLab } from './show-lab.ts';

export async function showTicket(
  check: string,
  published: PublishedLab,
  container: HTMLElement,
): Promise<void> {
  if (!joinCheck(check)) return;
  const ticket = pageRun.peek()!.outcomes.find(({ id }) => id === published.id);
  if (ticket === undefined) return location.replace(linkTo(pathOfCheck(check)));

  // A lab is saved under a hash of its file, so this keeps the ticket apart from earlier practice.
  const text = `${published.text}\n\n<!-- On-call attempt ${ticket.attempt} -->\n`;
  const lab = await readSource({ ...published, text });
  if (typeof lab === 'string') return container.replaceChildren(lab);

  const wasSeen = !ticket.cause && readProgress(published.id).length > 0;
  await showLab(isHelpOff.peek() ? withoutHelp(lab) : lab, container, {
    note: h(CheckClock, null),
    published,
    isTicket: true,
    onOpen: (session) => followTicket(check, published.id, session, wasSeen),
  });
}

function withoutHelp(lab: LabDocument): LabDocument {
  const steps = lab.words.steps.map((step) => ({ ...step, hints: [], solution: [] }));
  return { ...lab, words: { ...lab.words, steps } };
}

function followTicket(check: string, id: string, session: LabSession, wasSeen: boolean): void {
  pointFrameAt(linkTo(pathOfCheck(check)), 'Back to the check');
  document.querySelector('.q-frame-onward')!.textContent = 'All tickets';
  let previous: readonly TimelineEntry[] | undefined;
  effect(() => {
    const [step] = session.steps.value;
    const timeline = listCommands(session);
    // While the lab replays its commands, they'd look undone.
    if (!session.isReady.value || step === undefined) return;

    const observation = {
      cause: 'See the incident’s debrief',
      isResolved: step.state === 'passed',
      wasSeen,
      hadHelp: false,
      // A Markdown incident has no monitor, and is checked continuously.
      isDown: false,
      setbacks: { failedChecks: 0, downtimeSeconds: { customers: 0, api: 0 } },
      timeline,
      previous,
    };
    recordOutcome(check, id, observation, Date.now());
    previous = timeline;
    updatePageRun(check);
  });
}

function listCommands({ recordStore }: LabSession): TimelineEntry[] {
  return (recordStore?.inputs.value ?? []).flatMap(({ atUs, results = [] }) =>
    results.map(({ code, line, machine }) => ({
      kind: 'command' as const,
      atUs,
      host: machine,
      text: line,
      exitCode: code,
    })),
  );
}
