import type { ButtonQueue } from '../session/terminal/button-queue.ts';
import CodeText from '../../ui/CodeText.tsx';

/** The commands and faults that wait for the running command, in the order they'll start. */
export default function QueueBar({ queue }: { queue: ButtonQueue }) {
  const entries = queue.entries.value;
  if (entries.length === 0) return null;
  return (
    <section class="q-queue" aria-label="Queue">
      <strong>{entries.length} queued</strong>
      <ol tabIndex={0} aria-label="Queued commands">
        {entries.map(({ name }, at) => (
          <li key={at}>
            <CodeText text={name} />
          </li>
        ))}
      </ol>
      <button type="button" onClick={() => queue.clear()}>
        Clear queue
      </button>
    </section>
  );
}
