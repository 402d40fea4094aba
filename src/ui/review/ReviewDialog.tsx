import { createRef, render, type RefObject } from 'preact';
import { useState } from 'preact/hooks';
import { findCredentials } from '../../../labs/host/protocol/find-credentials.ts';
import CodeText from '../CodeText.tsx';
import Dialog from '../Dialog.tsx';
import { formatList } from '../format-list.ts';
import type { Outgoing, OwnText } from './review-outgoing.ts';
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

function ReviewDialog({ dialogRef, onAnswer, outgoing: { action, texts, what } }: Props) {
  const entries = listEntries(texts);
  const agree = ({ detail }: MouseEvent): void => {
    // The dialog may have opened under the pointer, between the two halves of a double click.
    if (detail < 2) onAnswer(true);
  };
  const suspects = entries.filter(({ credentials }) => credentials.length > 0);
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
        <p>Anyone who gets the {what} can read all of this.</p>
        {suspects.length > 0 && (
          <div class="q-outgoing-credentials">
            <strong>These look like credentials. There may be others.</strong>
            <ul>
              {suspects.map(({ credentials, title }, at) => (
                <li key={at}>
                  <CodeText text={title} />: {formatList(credentials)}
                </li>
              ))}
            </ul>
          </div>
        )}
        {entries.map((entry, at) => (
          <TextFold key={at} entry={entry} />
        ))}
      </div>
      <div class="q-outgoing-buttons">
        <button type="button" class="button" onClick={() => onAnswer(false)}>
          Cancel
        </button>
        <button type="button" class="button primary" onClick={agree}>
          {action}
        </button>
      </div>
    </Dialog>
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
