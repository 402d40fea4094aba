/* Opens an incident's lab, and puts its hints and debrief in the text column. */
import { effect } from '@preact/signals';
import { h, render } from 'preact';
import type { IncidentSummary } from '../../../labs/host/protocol/incident.ts';
import type { LabHost } from '../../../labs/host/protocol/protocol.ts';
import { checkFromUrl } from '../attempt-url.ts';
import { DEBRIEF_HASH } from '../debrief-links.ts';
import { hideAnswer } from '../hide-answer.ts';
import { IncidentPlay } from '../incident-play.ts';
import { postResult } from '../post-result.ts';
import { findEarlyField } from '../../lab/first-frame/carry-input.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { mountLab } from '../../lab/mount-lab.ts';
import { isTextBeside } from '../../lab/session/page/text-beside.ts';
import { isHelpOff } from '../../progress/practice/page-run.ts';
import { followIncident } from '../on-call/follow-incident.ts';
import { frame } from '../../chapter/frame/frame.ts';
import Guide, { type GuideProps } from './Guide.tsx';
import { showGuideSection } from './guide-navigation.ts';
import Hints from './Hints.tsx';
import IncidentWorkspace from './IncidentWorkspace.tsx';

export function mountIncident(
  root: HTMLElement,
  host: LabHost,
  incident: IncidentSummary,
  attempt: string,
): LabSession {
  const words = {
    id: root.dataset['lesson']!,
    title: incident.title,
    summary: '',
    minutes: 0,
    profile: incident.profile,
    firstTerminal: 'workstation',
    steps: [],
  };
  // A phone shows one pane, which mustn't change under a reader who is already typing.
  const isTyping = document.activeElement === findEarlyField();
  return mountLab(root, host, words, (props) => {
    const { session } = props;
    const play = new IncidentPlay(incident, attempt, !session.isBeside);
    session.onIncident = (reply) => play.receive(reply);
    session.diagram.isPowerOnly = true;
    session.shownPart.value = isTyping ? 'terminal' : 'ticket';
    hideAnswer(session, play, isHelpOff);
    postResult(session, play);
    const check = checkFromUrl(incident.id, attempt);
    if (check !== undefined && !session.isBeside) followIncident(check, session, play);
    fillTextColumn({ session, play });
    if (location.hash === DEBRIEF_HASH) showDebriefOnArrival({ session, play });
    play.result.subscribe((result) => frame.setRun(undefined, result ? ['fix', 'debrief'] : []));
    return h(IncidentWorkspace, { ...props, play });
  });
}

/** The browser can't scroll to the debrief, which exists only once the lab has sent its text. */
function showDebriefOnArrival({ session, play }: GuideProps): void {
  effect(function (this: { dispose(): void }) {
    if (play.brief.value === undefined) return;
    this.dispose();
    if (play.isAnswered.peek()) showGuideSection(session, 'debrief', true);
  });
}

/** The hints belong to the frame's second step, and the debrief to its third. */
function fillTextColumn(props: GuideProps): void {
  const find = (selector: string): HTMLElement => document.querySelector(selector)!;
  const { brief, isAnswered } = props.play;
  effect(() => {
    const isBeside = isTextBeside.value;
    const hasDebrief = isAnswered.value && brief.value !== undefined;
    const hints = h('div', { class: 'q-lab q-guide not-content' }, h(Hints, props));
    render(isBeside && !hasDebrief && hints, find('[data-incident-hints]'));
    render(isBeside && h(Guide, { ...props, hasHints: false }), find('[data-incident-guide]'));
    find('.q-debrief-pending').hidden = isBeside && hasDebrief;
  });
}
