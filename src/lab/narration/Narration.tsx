import { splitCodeSpans } from '../../ui/code-span.ts';
import type { LabSession } from '../session/lab-session.ts';
import CodeText from '../../ui/CodeText.tsx';
import { currentFault } from './current-fault.ts';
import { labStatus } from './status-text.ts';
import { narratorOf } from './narrator.ts';
import { isNarrowWindow } from '../session/page/text-beside.ts';

interface Props {
  session: LabSession;
  /** Shown while there is nothing to narrate and nothing is broken. */
  hint?: string;
}

/** The line under the diagram: the lab's own status, or else the latest important change. */
export default function Narration({
  session,
  hint = 'Select anything in the diagram to inspect it or break it.',
}: Props) {
  const line = narratorOf(session).line.value;
  // Nothing on the Inside tab can be selected, and a phone may be showing only the terminal.
  const isOnTerminal = isNarrowWindow.value && session.shownPart.value === 'terminal';
  if (session.diagram.tab.value === 'inside' || isOnTerminal) hint = '';
  const text =
    labStatus(session) ??
    (line?.time ? `${line.time} · ${line.text}` : (line?.text ?? openingLine(session) ?? hint));
  return (
    <p class="q-notes" role="status" title={splitCodeSpans(text).join('')}>
      <CodeText text={text} />
    </p>
  );
}

function openingLine({ scene }: LabSession): string | undefined {
  return scene.value && currentFault(scene.value);
}
