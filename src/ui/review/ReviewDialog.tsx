import { createRef, render, type RefObject } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { findCredentials } from '../../../labs/host/protocol/find-credentials.ts';
import CodeText from '../CodeText.tsx';
import Dialog from '../Dialog.tsx';
import { formatList } from '../format-list.ts';
import type { Endings, Outgoing, OwnText } from './review-outgoing.ts';
// Import the CSS inline, or Astro would add it to the stylesheet of every page.
import styles from './review.css?inline';

const TITLE_ID = 'q-review-title';
/** Laying out megabytes of text would freeze the page, so a long one is shown in parts. */
const PART_CHARACTERS = 50_000;
/** For the same reason, the texts beyond this total start folded. */
const UNFOLDED_CHARACTERS_MAX = 200_000;

interface Entry extends OwnText {
  readonly credentials: readonly string[];
  readonly startsOpen: boolean;
}

/** Resolves to true within the click that agrees. Use it through `reviewOutgoing`. */
export function showReview(outgoing: Outgoing): Promise<boolean> {
  // A double click asks twice.
  if (document.getElementById(TITLE_ID)) return Promise.resolve(false);
  const place = document.body.appendChild(document.createElement('div'));
  const dialogRef = createRef<HTMLDialogElement>();
  return new Promise((resolve) => {
    const answer = (isAgreed: boolean): void => {
      // Closing it first returns the focus to the button that asked.
      dialogRef.current?.close();
      render(null, place);
      place.remove();
      resolve(isAgreed);
    };
    render(<ReviewDialog outgoing={outgoing} dialogRef={dialogRef} onAnswer={answer} />, place);
    dialogRef.current!.showModal();
  });
}

/** The texts with likely credentials come first. */
function listEntries(texts: readonly OwnText[]): Entry[] {
  let shownCharacters = 0;
  return texts
    .map((own) => ({ ...own, credentials: findCredentials(own.text) }))
    .toSorted((a, b) => Math.sign(b.credentials.length) - Math.sign(a.credentials.length))
    .map((entry) => {
      shownCharacters += Math.min(entry.text.length, PART_CHARACTERS);
      const startsOpen = !entry.isSpoiler && shownCharacters <= UNFOLDED_CHARACTERS_MAX;
      return { ...entry, startsOpen };
    });
}

interface Props {
  outgoing: Outgoing;
  dialogRef: RefObject<HTMLDialogElement>;
  onAnswer: (isAgreed: boolean) => void;
}

/** What's shown, and a function that replaces it once the latest version is ready. */
function useVersion(first: Outgoing) {
  const [outgoing, setOutgoing] = useState(first);
  const [isReady, setReady] = useState(first.ready === undefined);
  const awaited = useRef<Promise<Outgoing> | undefined>(undefined);
  const replace = async (next: Promise<Outgoing>): Promise<void> => {
    awaited.current = next;
    setReady(false);
    const version = await next;
    if (awaited.current !== next) return;
    setOutgoing(version);
    setReady(true);
  };
  useEffect(() => void (first.ready && replace(first.ready)), []);
  return { isReady, outgoing, replace };
}

function ReviewDialog({ dialogRef, onAnswer, outgoing: first }: Props) {
  const { isReady, outgoing, replace } = useVersion(first);
  const { action, endings, note, texts, what } = outgoing;
  const entries = useMemo(() => listEntries(texts), [texts]);
  const agree = ({ detail }: MouseEvent): void => {
    // The dialog may have opened under the pointer, between the two halves of a double click.
    if (detail > 1) return;
    outgoing.onAgree?.();
    onAnswer(true);
  };
  const choose = (ending: number | undefined): void => void replace(endings!.choose(ending));
  return (
    <Dialog
      dialogRef={dialogRef}
      class="q-outgoing"
      title={`Review what’s in the ${what}`}
      titleId={TITLE_ID}
      onClose={() => onAnswer(false)}
      // The page's own shortcuts mustn't act behind the dialog.
      onKeyDown={(event) => event.stopPropagation()}
    >
      <style>{styles}</style>
      {/* The focus starts here, so arrow keys scroll and a repeated Enter sends nothing. */}
      <div
        class="q-outgoing-texts"
        role="group"
        aria-label="What you supplied"
        tabIndex={0}
        autofocus
      >
        <p role="status">{note}</p>
        {entries.length > 0 && <p>Anyone who gets the {what} can read all of this.</p>}
        <Credentials entries={entries} endings={endings} onChoose={choose} />
        {entries.map((entry, at) => (
          <TextFold key={`${at} ${entry.title}`} entry={entry} />
        ))}
      </div>
      <div class="q-outgoing-buttons">
        {endings && <EndingField endings={endings} onChoose={choose} />}
        <button type="button" class="button" onClick={() => onAnswer(false)}>
          Cancel
        </button>
        <button type="button" class="button primary" disabled={!isReady} onClick={agree}>
          {action}
        </button>
      </div>
    </Dialog>
  );
}

interface ChoiceProps {
  onChoose: (ending: number | undefined) => void;
}

function Credentials({
  endings,
  entries,
  onChoose,
}: ChoiceProps & { entries: readonly Entry[]; endings: Endings | undefined }) {
  const suspects = entries.filter(({ credentials }) => credentials.length > 0);
  if (suspects.length === 0) return null;
  const ending = endings?.beforeCredentials;
  const leaveOut = ({ currentTarget }: MouseEvent): void => {
    // The button is about to go.
    (currentTarget as Element).closest<HTMLElement>('.q-outgoing-texts')!.focus();
    onChoose(ending);
  };
  return (
    <div class="q-outgoing-credentials">
      <strong>These look like credentials. There may be others.</strong>
      <ul>
        {suspects.map(({ credentials, title }, at) => (
          <li key={at}>
            <CodeText text={title} />: {formatList(credentials)}
          </li>
        ))}
      </ul>
      {ending !== undefined && ending < (endings?.chosen ?? Infinity) && (
        <button type="button" class="button" onClick={leaveOut}>
          Share from before the first one
        </button>
      )}
    </div>
  );
}

function EndingField({ endings: { chosen, names }, onChoose }: ChoiceProps & { endings: Endings }) {
  // It follows the reader at once, though the version that they chose takes a moment.
  const [shown, setShown] = useState(chosen);
  useEffect(() => setShown(chosen), [chosen]);
  const choose = (value: string): void => {
    const ending = value === '' ? undefined : Number(value);
    setShown(ending);
    onChoose(ending);
  };
  return (
    <label class="q-outgoing-ending">
      Share
      <select value={shown ?? ''} onChange={({ currentTarget }) => choose(currentTarget.value)}>
        <option value="">the lab as it is now</option>
        {names
          .map((name, at) => (
            <option key={at} value={at} translate={false}>
              from before {name}
            </option>
          ))
          .toReversed()}
      </select>
    </label>
  );
}

function TextFold({ entry: { startsOpen, text, title } }: { entry: Entry }) {
  const [isOpen, setOpen] = useState(startsOpen);
  const [shown, setShown] = useState(PART_CHARACTERS);
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <CodeText text={title} />
      </summary>
      {isOpen && <pre translate={false}>{text.slice(0, shown)}</pre>}
      {isOpen && text.length > shown && (
        <button type="button" class="button" onClick={() => setShown(2 * shown)}>
          Show more ({(text.length - shown).toLocaleString('en')} characters left)
        </button>
      )}
    </details>
  );
}
