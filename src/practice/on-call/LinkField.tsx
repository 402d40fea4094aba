import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { copyText } from '../../ui/copy-text.ts';

interface Props {
  label: string;
  url: string;
  /** More buttons. */
  children: ComponentChildren;
}

export default function LinkField({ children, label, url }: Props) {
  const [status, setStatus] = useState('');
  useEffect(() => setStatus(''), [url]);
  const copy = async (): Promise<void> => {
    if (await copyText(url)) setStatus('Copied');
    else setStatus('Your browser blocked the clipboard. Copy the link from the field.');
  };
  return (
    <>
      <label class="q-field">
        {label}
        <input
          type="text"
          readOnly
          value={url}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
      </label>
      <p class="q-row">
        <button type="button" class="button primary" onClick={() => void copy()}>
          Copy link
        </button>
        {children}
        <span role="status">{status}</span>
      </p>
    </>
  );
}
