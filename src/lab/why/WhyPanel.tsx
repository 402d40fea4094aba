import './why.css';
import { useEffect, useRef } from 'preact/hooks';
import type { WhyAnswer, WhyCause, WhyQuery } from '../../../labs/host/protocol/protocol.ts';
import WhyMarks from '../../diagram/why/WhyMarks.tsx';
import { formatSeconds } from '../../ui/format-clock.ts';
import type { LabSession } from '../session/lab-session.ts';
import { isTextBeside } from '../session/page/text-beside.ts';
import type { Relay } from '../session/relay.ts';
import { rewinderOf } from '../timeline/rewinder.ts';
import Chain from './Chain.tsx';
import PathText from './PathText.tsx';
import { revealChain } from './reveal-chain.ts';
import { findRewindPoint } from './rewind-point.ts';
import { useHasChanged } from './use-has-changed.ts';
import { usePlacement, type Placement } from './use-placement.ts';

interface Props {
  session: LabSession;
  /** Absent on the front page, which has no terminal and no timeline. */
  relay: Relay | undefined;
  query: WhyQuery;
}

/** The answer to *Why?*, wherever it's asked. */
export default function WhyPanel(props: Props) {
  const { session, relay, query } = props;
  const element = useRef<HTMLElement>(null);
  const placement: Placement = !relay ? 'below' : isTextBeside.value ? 'text' : 'terminal';
  usePlacement(element, session, placement, query);
  const reply = session.why.reply.value;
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
        <button type="button" class="q-why-close" onClick={() => session.why.close()}>
          {placement === 'text' ? back : 'Close'}
        </button>
        <div role="status">
          <h2 id="q-why-question">
            <PathText text={reply?.answer.question ?? 'Why?'} />
          </h2>
          <p class="q-why-summary">
            <PathText text={reply?.answer.summary ?? 'Following the symptom to its cause…'} />
          </p>
        </div>
        {reply && <Answer {...props} {...reply} />}
      </div>
    </section>
  );
}

function Answer({ session, relay, answer, atUs }: Props & { answer: WhyAnswer; atUs: number }) {
  const { links, next } = answer;
  const { explained, overlay } = session.diagram;
  useEffect(() => {
    overlay.value = (boxes) => <WhyMarks boxes={boxes} links={links} />;
    explained.value = links.flatMap(({ place }) => place ?? []);
    requestAnimationFrame(revealChain);
    return () => {
      overlay.value = undefined;
      explained.value = [];
    };
  }, [links]);
  const rewindOf = (cause: WhyCause): (() => void) | undefined => {
    const inputs = session.recordStore?.inputs.peek() ?? [];
    const action = findRewindPoint(inputs, cause);
    if (!relay || !action) return undefined;
    return () => {
      session.why.close();
      void rewinderOf(session, relay).goBefore(action).then(keepFocusInLab);
    };
  };
  const run = (command: string): void => session.runCommand(command, 'workstation');
  return (
    <>
      <Age session={session} answer={answer} atUs={atUs} />
      {links.length > 0 && <Chain links={links} onRun={relay && run} rewindOf={rewindOf} />}
      {next.length > 0 && (
        <p class="q-why-next">
          <strong>If you do nothing:</strong> <PathText text={next.join(' ')} />
        </p>
      )}
    </>
  );
}

/** The link that got the focus back may have gone with the fault. */
function keepFocusInLab(): void {
  requestAnimationFrame(() => {
    if (document.activeElement !== document.body) return;
    document.querySelector<HTMLElement>('.q-undo')?.focus({ preventScroll: true });
  });
}

function Age({ session, answer, atUs }: { session: LabSession; answer: WhyAnswer; atUs: number }) {
  const hasChanged = useHasChanged(session, answer);
  return (
    <p class="q-why-age">
      As of {formatSeconds(atUs)}.{hasChanged && ' The cluster may have changed since. '}
      {hasChanged && (
        <button
          type="button"
          class="q-why-link"
          onClick={() => session.askWhy({ ...answer.query })}
        >
          Ask again
        </button>
      )}
    </p>
  );
}
