import { useSignal } from '@preact/signals';
import { describeCluster } from '../../curriculum/incidents/cluster-text.ts';
import type { IncidentPlay } from '../incident-play.ts';
import type { ContainerState } from '../../lab/webcontainer/container-state.ts';
import { diagramDivider, textDivider } from '../../lab/workspace/dividers.ts';
import ContainerNote from '../../lab/webcontainer/ContainerNote.tsx';
import FailureNote from '../../lab/session/FailureNote.tsx';
import LazyContainerSwitch from '../../lab/webcontainer/LazyContainerSwitch.tsx';
import LazyInvitation from '../../lab/sharing/LazyInvitation.tsx';
import LabHeader from '../../lab/workspace/LabHeader.tsx';
import LazyWhy from '../../lab/why/LazyWhy.tsx';
import MoreMenu from '../../lab/workspace/MoreMenu.tsx';
import LabStatus from '../../lab/narration/LabStatus.tsx';
import Narration from '../../lab/narration/Narration.tsx';
import RecordNote from '../../lab/sharing/RecordNote.tsx';
import Separator from '../../lab/workspace/Separator.tsx';
import Stage from '../../lab/workspace/Stage.tsx';
import Terminals from '../../lab/terminal/Terminals.tsx';
import { isNarrowWindow, isTextBeside } from '../../lab/session/page/text-beside.ts';
import ClockMenu from '../../lab/time/ClockMenu.tsx';
import Countdown from '../../lab/time/Countdown.tsx';
import PauseButton from '../../lab/time/PauseButton.tsx';
import ToolbarActions from '../../lab/workspace/ToolbarActions.tsx';
import TraceBar from '../../lab/trace/TraceBar.tsx';
import TraceButton from '../../lab/trace/TraceButton.tsx';
import ViewTabs from '../../lab/workspace/ViewTabs.tsx';
import WaitBar from '../../lab/workspace/WaitBar.tsx';
import type { WorkspaceProps } from '../../lab/workspace/Workspace.tsx';
import Assumes from '../../progress/next-step/Assumes.tsx';
import { isHelpOff } from '../../progress/practice/page-run.ts';
import Guide from './Guide.tsx';
import { isTicketShown, showLiveStatus } from './guide-navigation.ts';
import IncidentCard from './IncidentCard.tsx';
import Paragraphs from './Paragraphs.tsx';
import PastNote from './PastNote.tsx';
import Ticket from './Ticket.tsx';
import TopologyStage from '../../lab/diagram/TopologyStage.tsx';
import UsefulCommands from './UsefulCommands.tsx';

type Props = WorkspaceProps & { play: IncidentPlay };

/**
 * An incident's lab. Components that show live state are mounted only once the diagram is unlocked.
 */
export default function IncidentWorkspace({ session, relay, play }: Props) {
  const container = useSignal<ContainerState>({ kind: 'off' });
  const isInvited = session.invitation.value !== undefined;
  const isLive = play.isDiagramLive.value;
  const hasTicket = !isTextBeside.value && !isInvited;
  const more = <MoreMenu session={session} />;
  const isMenuInHeader = isNarrowWindow.value || isInvited;
  return (
    <div
      class={`q-workspace q-incident${isInvited ? ' is-invited' : ''}`}
      data-part={session.shownPart.value}
      data-tab={session.diagram.tab.value}
      data-files-enlarged={session.isFilesAbove.value || undefined}
      data-crowded={session.isCrowded.value || undefined}
      data-terminal={session.terminalSize.mode.value}
      data-looking-back={session.history.isLookingBack.value || undefined}
      data-stage={hasTicket && isTicketShown.value ? 'ticket' : 'diagram'}
    >
      <Separator border={textDivider} />
      <LabHeader session={session} hasTicket more={isMenuInHeader && more}>
        {!isInvited && <IncidentCard session={session} relay={relay} play={play} />}
      </LabHeader>
      <ContainerNote state={container} />
      <LazyContainerSwitch session={session} relay={relay} state={container} />
      <RecordNote session={session} />
      <LazyInvitation session={session} />
      <FailureNote session={session} />
      <div class="q-toolbar">
        {hasTicket && <StageSwitch />}
        {isLive ? <ViewTabs session={session} /> : <TopologyLabel session={session} play={play} />}
        <ToolbarActions session={session}>
          <Countdown session={session} />
          {isLive && <TraceButton session={session} />}
          <PauseButton session={session} />
          <ClockMenu session={session} relay={relay} />
          {!isMenuInHeader && more}
        </ToolbarActions>
      </div>
      {hasTicket && <TicketPane session={session} play={play} />}
      {isLive ? <Stage session={session} /> : <TopologyStage scene={play.pagedScene.value} />}
      <div class="q-status">
        {isLive ? (
          <TraceBar session={session}>
            <Narration session={session} />
          </TraceBar>
        ) : (
          <LabStatus session={session} />
        )}
        <PastNote session={session} play={play} />
      </div>
      <LazyWhy session={session} relay={relay} />
      <Separator border={diagramDivider} />
      <WaitBar session={session} relay={relay} />
      <Terminals session={session} relay={relay} container={container} />
    </div>
  );
}

function StageSwitch() {
  return (
    <div class="q-stage-switch" role="group" aria-label="Show above the terminal">
      {[true, false].map((isTicket) => (
        <button
          key={isTicket}
          type="button"
          class="q-tab"
          aria-pressed={isTicket === isTicketShown.value}
          onClick={() => (isTicketShown.value = isTicket)}
        >
          {isTicket ? 'Ticket' : 'Diagram'}
        </button>
      ))}
    </div>
  );
}

function TopologyLabel({ session, play }: Pick<Props, 'session' | 'play'>) {
  return (
    <p class="q-topology-label">
      <strong>Topology only</strong>
      {!isHelpOff.value && (
        <>
          {' '}
          <button type="button" onClick={() => showLiveStatus(session, play)}>
            Show live status
          </button>
          <small>Counts as a hint</small>
        </>
      )}
    </p>
  );
}

function TicketPane({ session, play }: Omit<Props, 'relay'>) {
  return (
    <section class="q-guide-pane" aria-label="Ticket" tabIndex={0}>
      <h2>{play.incident.title}</h2>
      <Ticket incident={play.incident} />
      <Assumes slugs={play.incident.assumes} />
      <UsefulCommands incident={play.incident} />
      <details>
        <summary>The cluster</summary>
        <Paragraphs text={describeCluster(play.incident)} />
        <p>
          To send a request as a customer would, run <code>curl worker-1:30080</code>.
        </p>
      </details>
      <Guide session={session} play={play} />
    </section>
  );
}
