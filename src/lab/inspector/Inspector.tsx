import './inspector.css';
import './placement.css';
import { useEffect, useId, useLayoutEffect, useRef } from 'preact/hooks';
import { targetId, type Target } from '../../diagram/target.ts';
import { codeSpan } from '../../ui/code-span.ts';
import type { LabSession } from '../session/lab-session.ts';
import { isStepperPage } from '../session/page/stepper-page.ts';
import CodeText from '../../ui/CodeText.tsx';
import { formatFault } from '../../ui/format-fault.ts';
import { isPowerAction, WORKSTATION, type Action } from './actions/action.ts';
import { MainActions } from './Actions.tsx';
import type { Details } from './details/details.ts';
import { detailsOf, titleOf } from './details/index.ts';
import DetailTabs from './DetailTabs.tsx';
import { usePanel, type Panel } from './use-panel.ts';
import { useRoom } from './use-room.ts';
import { topicOfTarget } from './why-query.ts';
import { placeOfTarget } from '../inside/places.ts';
import type { InsidePlace } from '../../diagram/diagram-state.ts';

/** A non-modal panel that explains the selected part of the diagram and offers ways to break it. */
export default function Inspector({ session }: { session: LabSession }) {
  const element = useRef<HTMLDivElement>(null);
  const id = useId();
  const isShown = useRoom(element, session);
  const panel = usePanel(element, session.diagram.selected);
  const target = session.diagram.selected.value;
  const scene = session.scene.value;
  const isOpen = target !== undefined;
  useEffect(() => session.ask({ type: 'inspect', isOpen }), [session, isOpen, session.run.value]);
  useWhyTopic(session, isShown ? target : undefined);
  if (!target) return null;
  const details = scene && limitActions(session, detailsOf(scene, target));
  const title = titleOf(target);
  const perform = (action: Action): void => {
    // The action's effects need the room that the panel took.
    panel.close();
    performAction(session, action);
  };
  const place = findPlace(session, target);
  const lookInside = (): void => {
    panel.close();
    openInside(session, place!);
  };
  return (
    <div
      class="q-inspector"
      role="dialog"
      aria-label={title}
      aria-describedby={details && `${id}-status ${id}-summary`}
      tabIndex={-1}
      ref={element}
    >
      {/* Without a common parent below the dialog, Orca jumps from the title to the first tab. */}
      <div class="q-inspector-content" id={id}>
        <Head id={`${id}-status`} title={title} status={details?.status} panel={panel} />
        {details ? (
          <>
            <p id={`${id}-summary`}>
              <CodeText text={details.summary} />
            </p>
            <MainActions
              onLookInside={place && lookInside}
              actions={details.actions}
              subject={target.type === 'component' ? target.name : undefined}
              onPerform={perform}
            />
            <DetailTabs
              key={targetId(target)}
              session={session}
              details={details}
              onSelect={panel.follow}
              onPerform={perform}
            />
          </>
        ) : (
          <p role="status">
            {session.isReady.value
              ? `${title} is no longer in the diagram.`
              : 'Waiting for the cluster…'}
          </p>
        )}
      </div>
    </div>
  );
}

interface HeadProps {
  /** For the status as a sentence, which starts the dialog's description. */
  id: string;
  title: string;
  status: Details['status'] | undefined;
  panel: Panel;
}

function Head({ id, title, status, panel }: HeadProps) {
  return (
    <div class="q-inspector-head">
      {panel.back && (
        <button type="button" class="q-inspector-icon" aria-label="Back" onClick={panel.back}>
          ←
        </button>
      )}
      <h3 tabIndex={-1}>{title}</h3>
      <span class="q-hidden">{', '}</span>
      {status && (
        <>
          <span class={`q-inspector-status${status.isBad ? ' is-bad' : ''}`}>{status.text}</span>
          <span id={id} hidden>{`${status.text}.`}</span>
        </>
      )}
      <button
        type="button"
        class="q-inspector-icon is-close"
        aria-label="Close inspector"
        onClick={panel.close}
      >
        ×
      </button>
    </div>
  );
}

/** Makes *Why?* about the target. */
function useWhyTopic({ scene, why }: LabSession, target: Target | undefined): void {
  const topic = target && scene.value && topicOfTarget(scene.value, target);
  useLayoutEffect(() => {
    why.selection.value = topic;
    return () => void (why.selection.value = undefined);
  }, [why, JSON.stringify(topic)]);
}

function performAction(session: LabSession, { fault, command, isRestore }: Action): void {
  if (fault) session.fault(fault, `${formatFault(fault)}: ${codeSpan(command)}`);
  else session.runCommand(command, WORKSTATION);
  // On a phone, a checklist asks the reader to watch the diagram, not the command.
  if (isStepperPage()) session.shownPart.value = 'picture';
  // Keep the trace open after a repair, which may unblock it. Any other action closes the trace.
  if (!isRestore) session.leaveTrace();
}

function openInside({ diagram }: LabSession, place: InsidePlace): void {
  diagram.lookInside(place);
  // The diagram is about to become inert, and can't keep the focus.
  setTimeout(() => document.getElementById('q-view-tab-inside')?.focus({ preventScroll: true }));
}

function findPlace({ diagram, scene, words }: LabSession, target: Target): InsidePlace | undefined {
  if (!diagram.hasInside.value) return undefined;
  if (words.profile === 'etcd') return target.type === 'connection' ? undefined : { view: 'etcd' };
  const isWaiting =
    target.type === 'pod' &&
    scene.value?.cluster?.pods.some(({ name, node }) => name === target.name && !node);
  const place = placeOfTarget(target);
  return place && isWaiting ? { ...place, view: 'scheduler' } : place;
}

function limitActions({ diagram }: LabSession, details: Details | undefined): Details | undefined {
  if (!details || !diagram.isPowerOnly) return details;
  return { ...details, actions: details.actions.filter(isPowerAction) };
}
