import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import Copied from '../../ui/Copied.tsx';
import { copyText } from '../../ui/copy-text.ts';
import { reviewOutgoing, type OwnText } from '../../ui/review/review-outgoing.ts';

interface Props {
  label: string;
  url: string;
  /** What the link holds of the reader's own. It isn't shown until they've reviewed that. */
  texts?: readonly OwnText[];
  /** More buttons. */
  children: ComponentChildren;
}

export default function LinkField({ children, label, texts = [], url }: Props) {
  const [outcome, setOutcome] = useState<'copied' | 'refused'>();
  useEffect(() => setOutcome(undefined), [url]);
  const copy = async (): Promise<void> => {
    if (!(await reviewOutgoing({ what: 'link', action: 'Copy the link', texts }))) return;
    setOutcome((await copyText(url)) ? 'copied' : 'refused');
  };
  return (
    <>
      {(texts.length === 0 || outcome !== undefined) && (
        <label class="q-field">
          {label}
          <input
            type="text"
            readOnly
            value={url}
            onFocus={({ currentTarget }) => currentTarget.select()}
          />
        </label>
      )}
      <p class="q-row">
        <button type="button" class="button primary" onClick={() => void copy()}>
          Copy link
        </button>
        {children}
        {outcome === 'copied' && <Copied text="Copied" />}
        <span role="status">
          {outcome === 'refused' &&
            'Your browser blocked the clipboard. Copy the link from the field.'}
        </span>
      </p>
    </>
  );
}
