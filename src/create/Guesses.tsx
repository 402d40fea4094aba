import { useId, useState } from 'preact/hooks';
import type { Guess } from '../../labs/host/protocol/adapt.ts';
import type { Adaptation } from './adaptation.ts';
import Message from './Message.tsx';

/** Those that most often need the author's knowledge come first. */
const titles: Record<Guess['kind'], string> = {
  value: 'Values to fill in',
  host: 'Where commands run',
  manual: 'Manual steps',
  setup: 'Cluster and setup',
  tab: 'Tabs',
  command: 'Unmarked commands',
  output: 'Sample output',
  prompt: 'Prompts',
  wait: 'Waits',
};

/** With more guesses than this, the groups start collapsed, apart from a short first one. */
const OPEN_GUESSES_MAX = 8;

interface Props {
  adaptation: Adaptation;
  guesses: readonly Guess[];
}

/** The adapter's guesses, grouped by kind. */
export default function Guesses({ adaptation, guesses }: Props) {
  const groups = Object.entries(titles)
    .map(([kind, title]) => ({ title, own: guesses.filter((guess) => guess.kind === kind) }))
    .filter(({ own }) => own.length > 0);
  // Decided once, so that a choice never collapses the group that has the focus.
  const [collapsed] = useState(() =>
    groups
      .filter(({ own }, at) => (at === 0 ? own : guesses).length > OPEN_GUESSES_MAX)
      .map(({ title }) => title),
  );
  return (
    <>
      {groups.map(({ own, title }) => (
        <details key={title} open={!collapsed.includes(title)}>
          <summary>
            {title} ({own.length})
          </summary>
          <ul>
            {own.map((guess) => (
              <Row key={guess.id} adaptation={adaptation} guess={guess} />
            ))}
          </ul>
        </details>
      ))}
    </>
  );
}

function Row({ adaptation, guess }: { adaptation: Adaptation; guess: Guess }) {
  const id = useId();
  const field = {
    id,
    'aria-describedby': `${id}-reason`,
    value: adaptation.choices.value[guess.id] ?? guess.chosen,
    onInput: ({ currentTarget }: Event) =>
      adaptation.choose(guess.id, (currentTarget as HTMLInputElement).value),
  };
  const options = guess.options.map(({ label, value }) => (
    <option key={value} value={value}>
      {label}
    </option>
  ));
  return (
    <li>
      <label for={id}>
        {guess.kind === 'setup' ? 'For line' : 'Line'} {guess.line + adaptation.addedLines}:{' '}
        <code>{guess.subject}</code>
      </label>
      <p id={`${id}-reason`}>
        <Message text={guess.reason} />
      </p>
      {guess.isFreeText ? (
        <>
          <input {...field} list={`${id}-options`} autocapitalize="off" spellcheck={false} />
          <datalist id={`${id}-options`}>{options}</datalist>
        </>
      ) : (
        <select {...field}>{options}</select>
      )}
    </li>
  );
}
