import { useLayoutEffect } from 'preact/hooks';
import { announce } from '../../ui/announce.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import type { Mark } from '../../ui/strips/strip.ts';
import type { LabSession } from '../session/lab-session.ts';
import type { Rewinder } from '../timeline/rewinder.ts';
import { formatEarlier } from './format-earlier.ts';
import { focusHandle } from './focus-handle.ts';
import WholeRun from './WholeRun.tsx';

interface Props {
  atUs: number;
  marks: readonly Mark[];
  rewinder: Rewinder;
  session: LabSession;
}

/** Says that the diagram shows the past. It covers the terminal's tabs, so that nothing resizes. */
export default function LookBackBar({ atUs, marks, rewinder, session }: Props) {
  const { returnToNow } = session.history;
  useLayoutEffect(() => {
    const terminals = document.querySelector('.q-terminals');
    terminals?.addEventListener('focusin', returnToNow);
    // The handle says where it is, but other controls can start and end a look back too.
    const say = (text: string): void => {
      if (document.activeElement?.role !== 'slider') announce(text, 'reply');
    };
    say(`Looking back at ${formatSeconds(atUs)}.`);
    return () => {
      terminals?.removeEventListener('focusin', returnToNow);
      if (session.isLive.peek()) say('Back to now.');
    };
  }, []);
  const tag = formatEarlier(atUs, marks);
  useLayoutEffect(() => {
    const stage = document.querySelector('.q-view-stage');
    stage?.setAttribute('data-earlier', tag);
    return () => stage?.removeAttribute('data-earlier');
  }, [tag]);
  const { shownStep, steps } = session;
  const { keyMoment } = steps.value.find(({ id }) => id === shownStep.value) ?? {};
  const isKeyMoment = keyMoment?.atUs === atUs || session.history.pastInside.value !== undefined;
  const time = formatSeconds(atUs);
  const rewind = (): void => {
    // The strips go with their run, and the clock's menu has Cancel and the previous runs.
    document.querySelector<HTMLElement>('.q-clock-menu > button')?.focus();
    void rewinder.goTo(atUs);
  };
  return (
    <div class="q-look-back" data-key-moment={isKeyMoment || undefined}>
      <strong>Looking back at {isKeyMoment ? `the key moment (${time})` : time}</strong>
      {isKeyMoment && <small>It shows this step’s point. Nothing was undone.</small>}
      <WholeRun session={session} />
      {session.history.hasStrips.value && (
        <button type="button" onClick={rewind}>
          Rewind to here
        </button>
      )}
      <button type="button" class="q-primary" onClick={() => (focusHandle(), returnToNow())}>
        Back to now
      </button>
    </div>
  );
}
