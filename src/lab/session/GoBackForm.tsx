import { useRef } from 'preact/hooks';
import { splitCodeSpans } from '../../ui/code-span.ts';
import { formatClock } from '../../ui/format-clock.ts';
import { findSecretFault } from './culprit.ts';
import type { LabSession } from './lab-session.ts';
import { shortenAction } from './records/record-notes.ts';

/**
 * Lets the reader restart a stopped lab from before one of their actions. The page can't tell which
 * one stopped it, since any earlier command may have left something running.
 */
export default function GoBackForm({ session }: { session: LabSession }) {
  const select = useRef<HTMLSelectElement>(null);
  const inputs = session.recordStore?.inputs.value ?? [];
  const secret = findSecretFault(session, inputs);
  const actions = (session.recordStore?.listPlayed() ?? []).filter(({ index }) => index !== secret);
  if (actions.length === 0) return null;
  const goBack = (event: Event): void => {
    event.preventDefault();
    session.restartBefore(actions.find(({ index }) => index === Number(select.current!.value))!);
  };
  return (
    <form class="q-go-back" onSubmit={goBack}>
      <label>
        If it keeps stopping, go back to just before:
        <select ref={select}>
          {actions.toReversed().map(({ index, name }) => (
            <option key={index} value={index}>
              {formatClock(inputs[index]!.atUs)} {splitCodeSpans(shortenAction(name)).join('')}
            </option>
          ))}
        </select>
      </label>
      <p>The whole run stays under “Previous runs” in the clock menu.</p>
      <button type="submit">Go back</button>
    </form>
  );
}
