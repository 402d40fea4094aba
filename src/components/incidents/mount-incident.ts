/* Opens an incident's lab, and puts its hints and debrief in the text column. */
import { effect } from '@preact/signals';
import { h, render } from 'preact';
import { incidentLabId } from '../../../labs/host/protocol/attempt.ts';
import type { IncidentSummary } from '../../../labs/host/protocol/incident.ts';
import type { LabHost } from '../../../labs/host/protocol/protocol.ts';
import { IncidentPlay } from '../../incidents/incident-play.ts';
import { postResult } from '../../incidents/post-result.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { mountLab } from '../../lab/mount-lab.ts';
import { isTextBeside } from '../../lab/workspace/text-beside.ts';
import Guide from './Guide.tsx';
import IncidentWorkspace from './IncidentWorkspace.tsx';

export function mountIncident(
  root: HTMLElement,
  host: LabHost,
  incident: IncidentSummary,
  attempt: string,
): LabSession {
  const words = {
    id: incidentLabId(incident.id, attempt),
    title: incident.title,
    summary: '',
    minutes: 0,
    profile: incident.profile,
    firstTerminal: 'workstation',
    steps: [],
  };
  return mountLab(root, host, words, (props) => {
    const { session, next } = props;
    const play = new IncidentPlay(incident, attempt, !session.isBeside);
    session.onIncident = (reply) => play.receive(reply);
    session.diagram.isPowerOnly = true;
    session.shownPart.value = 'step';
    postResult(session, play);
    const column = document.querySelector('[data-incident-guide]')!;
    effect(() => {
      render(isTextBeside.value && h(Guide, { session, play, next }), column);
    });
    return h(IncidentWorkspace, { ...props, play });
  });
}
