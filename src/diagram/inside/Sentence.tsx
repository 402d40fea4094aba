import type { Frame } from '../../../labs/host/protocol/protocol.ts';
import CodeText from '../../ui/CodeText.tsx';

interface Props {
  frame: Pick<Frame, 'isBad' | 'text'>;
  /** Screen readers announce its changes. */
  isLive?: boolean;
}

export default function Sentence({ frame, isLive }: Props) {
  return (
    <p
      class={frame.isBad ? 'q-sentence is-bad' : 'q-sentence'}
      aria-live={isLive ? 'polite' : undefined}
      aria-atomic={isLive}
    >
      <CodeText text={frame.text} />
    </p>
  );
}
