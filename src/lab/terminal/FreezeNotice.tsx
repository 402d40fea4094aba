import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatFreeze, formatWayOut, type Freeze } from '../../../labs/host/protocol/ssh.ts';
import CodeText from '../../ui/CodeText.tsx';
import { useAnnounced } from '../../ui/use-announced.ts';
import type { LabSession } from '../session/lab-session.ts';
import { shownFreezeOf } from '../session/terminal/shown-freeze.ts';

interface Props {
  session: LabSession;
  focusTerminal: () => void;
}

/** Says why the terminal in front doesn't respond, and ends its ssh session on request. */
export default function FreezeNotice(props: Props) {
  const { shownPart, shownTerminal } = props.session;
  const freeze = shownFreezeOf(props.session, shownTerminal.value);
  if (freeze === undefined) return null;
  // A phone hides the terminal behind the diagram. The key has the notice announced on return.
  return <Notice key={shownPart.value} {...props} freeze={freeze} />;
}

function Notice({ session, freeze, focusTerminal }: Props & { freeze: Freeze }) {
  const text = useAnnounced('reply', { isNews: true });
  const button = useRef<HTMLButtonElement>(null);
  // The notice goes away with the freeze, and mustn't take the focus with it.
  useLayoutEffect(() => {
    const element = button.current;
    return () => {
      if (document.activeElement === element) focusTerminal();
    };
  }, []);
  const cause = formatFreeze(freeze, session.disclosure.value !== 'all');
  const disconnect = (): void => {
    focusTerminal();
    session.disconnect(session.shownTerminal.peek());
  };
  return (
    <div class="q-freeze">
      <p ref={text}>
        <CodeText text={`${cause} ${formatWayOut(freeze)}`} />
      </p>
      <button type="button" ref={button} onClick={disconnect}>
        Disconnect
      </button>
    </div>
  );
}
