import './why.css';
import { useEffect, useRef } from 'preact/hooks';
import type { WhyAnswer, WhyCause, WhyQuery } from '../../../labs/host/protocol/protocol.ts';
import { placesOf } from '../../diagram/why/marks.ts';
import WhyMarks from '../../diagram/why/WhyMarks.tsx';
import { formatSeconds } from '../../ui/format-clock.ts';
import ScrollCue from '../../ui/ScrollCue.tsx';
import type { LabSession } from '../session/lab-session.ts';
import { isTextBeside } from '../session/page/text-beside.ts';
import type { Relay } from '../session/relay.ts';
import { WHOLE_CLUSTER } from '../session/why-state.ts';
import { rewinderOf } from '../timeline/rewinder.ts';
import { listEnds } from './branches.ts';
import Chain from './Chain.tsx';
import OutdatedNotice from './OutdatedNotice.tsx';
import PathText from './PathText.tsx';
import { revealChain } from './reveal-chain.ts';
import { findRewindPoint } from './rewind-point.ts';
import { useCheckedAnswer } from './use-checked-answer.ts';
import { useHasChanged } from './use-has-changed.ts';
import { usePlacement, type Placement } from './use-placement.ts';

/** A command that times out fails long after the reader ran it. */
const COMMAND_STAGES = {
  failed: 'when the command failed',
  waiting: 'while the command was waiting',
};

interface Props {
  session: LabSession;
  relay: Relay;
  query: WhyQuery;
}

/** The answer to *Why?*, wherever it's asked. */
export default function WhyPanel(props: Props) {
  const { session, relay, query } = props;
  const element = useRef<HTMLElement>(null);
  const placement: Placement = isTextBeside.value ? 'text' : 'terminal';
  usePlacement(element, session, placement, query);
  const reply = session.why.reply.value;
  const answer = useCheckedAnswer(session, relay);
  const back = session.words.steps.length > 0 ? 'Back to the lesson' : 'Back to the text';
  return (
    <section
      class="q-why-panel"
      data-placement={placement}
      aria-labelledby="q-why-question"
      tabIndex={-1}
      ref={element}
    >
      <div class="q-why-body">
        <div class="q-why-head">
          <button type="button" class="q-why-close" onClick={() => session.why.close()}>
            {placement === 'text' ? back : 'Close'}
          </button>
          {reply && query.atUs === undefined && <Age session={session} {...reply} />}
        </div>
        <OutdatedNotice session={session} />
        <Lead query={query} answer={answer} />
        {answer ? <Answer {...props} answer={answer} /> : <Replaying session={session} />}
      </div>
      <div class="q-why-end">
        <ScrollCue frame={element} content={answer} />
      </div>
    </section>
  );
}

/** What a screen reader hears when the answer arrives. */
function Lead({ query, answer }: { query: WhyQuery; answer: WhyAnswer | undefined }) {
  const wait =
    query.atUs === undefined
      ? 'Working it out…'
      : `Examining the cluster as it was at ${formatSeconds(query.atUs)}…`;
  return (
    <div role="status">
      <h2 id="q-why-question">
        <PathText text={answer?.question ?? 'Why?'} />
      </h2>
      {answer?.asOfUs !== undefined && (
        <p class="q-why-moment">
          This is about the cluster at {formatSeconds(answer.asOfUs)},{' '}
          {answer.commandStage ? COMMAND_STAGES[answer.commandStage] : 'not now'}. {answer.since}
        </p>
      )}
      <p class="q-why-summary">
        <PathText text={answer?.summary ?? wait} />
      </p>
    </div>
  );
}

function Replaying({ session }: { session: LabSession }) {
  const share = session.why.replayShare.value;
  if (share === undefined) return null;
  return (
    <label class="q-why-replaying">
      Replaying the lab up to that moment
      <progress value={share} />
    </label>
  );
}

function Answer({ session, relay, query, answer }: Props & { answer: WhyAnswer }) {
  const { links, next, wouldStop } = answer;
  const { explained, overlay } = session.diagram;
  const isOutdated = session.why.isOutdated.value;
  useEffect(() => {
    // The numbers of an earlier moment would point at components that have changed since.
    const { asOfUs = Infinity } = answer;
    const hasMovedOn = session.history.entries.peek().some(({ atUs }) => atUs > asOfUs);
    if (hasMovedOn && query.atUs === undefined) return undefined;
    overlay.value = (boxes) => <WhyMarks boxes={boxes} answer={answer} />;
    // A focus may hide an effect, but never a cause.
    explained.value = listEnds(links).flatMap(placesOf);
    requestAnimationFrame(revealChain);
    return () => {
      overlay.value = undefined;
      explained.value = [];
    };
  }, [links]);
  useEffect(() => {
    // The boxes that the answer added stay, so that the diagram doesn't jump.
    if (isOutdated && overlay.peek()) overlay.value = () => null;
  }, [links, isOutdated]);
  const rewindOf = (cause: WhyCause): (() => void) | undefined => {
    const inputs = session.recordStore?.inputs.peek() ?? [];
    const action = findRewindPoint(inputs, cause);
    if (!action) return undefined;
    return () => {
      session.why.close();
      void rewinderOf(session, relay).goBefore(action).then(keepFocusInLab);
    };
  };
  const run = (command: string): void => session.runCommand(command, 'workstation');
  return (
    <>
      <Chain answer={answer} onRun={query.atUs === undefined ? run : undefined} rewindOf={rewindOf}>
        {wouldStop && !session.why.awaitsVerdict.value && (
          <Outlook title="What would stop it" text={wouldStop.text} />
        )}
        {next.length > 0 && <Outlook title="If you do nothing" text={next.join(' ')} />}
      </Chain>
      {/* The button stays with a failed command until the reader runs another. */}
      {(query.subject === 'command' || answer.outcome === 'healthy') && (
        <p class="q-why-wider">
          <button
            type="button"
            class="q-why-link"
            onClick={() => session.askWhy(WHOLE_CLUSTER.query)}
          >
            Explain {WHOLE_CLUSTER.name}
          </button>
        </p>
      )}
    </>
  );
}

function Outlook({ title, text }: { title: string; text: string }) {
  return (
    <div class="q-why-outlook">
      <h3>{title}</h3>
      <p>
        <PathText text={text} />
      </p>
    </div>
  );
}

/** The button that got the focus back goes with its run. */
function keepFocusInLab(): void {
  requestAnimationFrame(() => {
    if (document.activeElement !== document.body) return;
    document.querySelector<HTMLElement>('.q-undo')?.focus({ preventScroll: true });
  });
}

function Age({ session, answer, atUs }: { session: LabSession; answer: WhyAnswer; atUs: number }) {
  const hasChanged = useHasChanged(session, answer);
  // The notice says it instead.
  if (session.why.isOutdated.value && answer.asOfUs === undefined) return null;
  return (
    <p class="q-why-age" data-outdated={hasChanged || undefined}>
      {answer.asOfUs === undefined && `As of ${formatSeconds(atUs)}. `}
      {hasChanged && answer.asOfUs === undefined && 'May be outdated. '}
      {hasChanged && (
        <button
          type="button"
          class="q-why-link"
          title="The cluster may have changed since this answer"
          onClick={() => session.askWhy(answer.query)}
        >
          Ask again
        </button>
      )}
    </p>
  );
}
