import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { URL_LENGTH_MAX } from '../../labs/host/protocol/compressed-text.ts';
import type { LabSource } from '../../labs/host/protocol/lab-file.ts';
import { linkToLab } from '../document/markdown/lab-urls.ts';

/** Opens in a new tab, because leaving the page would end a run. */
export default function LabLink({ file, label }: { file: LabSource; label: string }) {
  const encoded = useSignal({ text: '', href: '' });
  useEffect(() => {
    let isCurrent = true;
    void linkToLab(file).then((href) => {
      if (isCurrent) encoded.value = { text: file.text, href };
    });
    return () => void (isCurrent = false);
  }, [file.name, file.text]);
  const href = encoded.value.text === file.text ? encoded.value.href : undefined;
  return (
    <>
      <a class="button" href={href} target="_blank" rel="noopener">
        {label}
      </a>
      {href !== undefined && href.length > URL_LENGTH_MAX && (
        <span class="q-designer-note">This link works here, but is too long for chat apps.</span>
      )}
    </>
  );
}
