import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { CHAT_LENGTH_MAX, URL_LENGTH_MAX } from '../../labs/host/protocol/compressed-text.ts';
import type { LabDocument } from '../../labs/host/protocol/lab-file.ts';
import { routeOf } from '../../labs/host/protocol/page-links.ts';
import Copied from '../ui/Copied.tsx';
import { download } from '../ui/download.ts';
import { formatIframe } from '../ui/iframe-code.ts';
import { linkToLab } from '../document/markdown/lab-urls.ts';
import { formatImageLink, formatTextLink, isLocalLink, toEmbedUrl } from './snippets.ts';
import { copyText } from '../ui/copy-text.ts';
import { load } from '../ui/loading/report.ts';

interface Props {
  lab: LabDocument;
  /** The name of the files to download, without an extension. */
  name: string;
}

/** The lab's link, and snippets that hold it. */
export default function Share({ lab, name }: Props) {
  const encoded = useSignal<string | undefined>(undefined);
  const format = useSignal<'svg' | 'png'>('svg');
  useEffect(
    () => void linkToLab(lab.source, routeOf(lab)).then((link) => (encoded.value = link)),
    [],
  );
  const link = encoded.value;
  if (link === undefined) return null;
  if (link.length > URL_LENGTH_MAX) return <TooLong lab={lab} name={name} length={link.length} />;
  const { title } = lab.words;
  return (
    <>
      <p>
        The link holds the whole file, and nothing is uploaded. After an edit, share the new link.
      </p>
      {isLocalLink(link) && (
        <p class="q-create-warning">
          This link points to <code>{location.host}</code>, so it works only on this computer. To
          share it, open your draft on a copy of this site that your team can reach.
        </p>
      )}
      <Snippet label="Link" text={link} isPrimary>
        <a href={link} target="_blank" rel="noopener">
          Open it in a new tab
        </a>
      </Snippet>
      {link.length > CHAT_LENGTH_MAX && (
        <>
          <p>
            This link has {link.length.toLocaleString('en')} characters, so a chat may split it.
            Send the file too, which your colleague drops on this page.
          </p>
          <DownloadButton lab={lab} name={name} />
        </>
      )}
      <Snippet label="Markdown link" text={formatTextLink(title, link)} />
      {lab.isLab && (
        <>
          <Snippet
            label="Markdown with a diagram"
            text={formatImageLink(title, `${name}.${format.value}`, link)}
          >
            <DiagramButtons lab={lab} name={name} onChoose={(chosen) => (format.value = chosen)} />
          </Snippet>
          <Snippet label="Iframe" text={formatIframe(toEmbedUrl(link), `Lab: ${title}`)} />
        </>
      )}
    </>
  );
}

interface SnippetProps {
  label: string;
  text: string;
  isPrimary?: boolean;
  children?: ComponentChildren;
}

function Snippet({ children, isPrimary, label, text }: SnippetProps) {
  const field = useRef<HTMLInputElement>(null);
  const status = useSignal('');
  const copy = async (): Promise<void> => {
    if (await copyText(text)) {
      status.value = 'Copied.';
    } else {
      field.current!.select();
      status.value = 'Your browser blocked the clipboard. Copy the selected text.';
    }
  };
  const isCopied = status.value === 'Copied.';
  return (
    <div class="q-create-snippet">
      <p>
        <strong>{label}</strong> <span role="status">{!isCopied && status.value}</span>
        {isCopied && <Copied text={status.value} />}
      </p>
      <input
        ref={field}
        readOnly
        value={text}
        aria-label={label}
        onFocus={() => field.current!.select()}
      />
      <button
        type="button"
        class={isPrimary ? 'q-primary' : undefined}
        aria-label={`Copy: ${label}`}
        onClick={() => void copy()}
        onBlur={() => isCopied && (status.value = '')}
      >
        Copy
      </button>
      {children && <p>{children}</p>}
    </div>
  );
}

function DiagramButtons({
  lab,
  name,
  onChoose,
}: Props & { onChoose(format: 'svg' | 'png'): void }) {
  const status = useSignal('Save it next to your page. It shows the cluster before the setup.');
  const save = async (format: 'svg' | 'png'): Promise<void> => {
    onChoose(format);
    status.value = 'Drawing the cluster…';
    try {
      const drawer = await load('The diagram', import('./diagram-image.ts'));
      if (!drawer) return void (status.value = 'The diagram couldn’t be loaded.');
      download(new File([await drawer.drawCluster(lab, format)], `${name}.${format}`));
      status.value = `Downloaded ${name}.${format}.`;
    } catch (error) {
      status.value = `The diagram couldn’t be drawn. ${(error as Error).message}`;
    }
  };
  return (
    <>
      <button type="button" onClick={() => void save('svg')}>
        Download SVG
      </button>
      <button type="button" onClick={() => void save('png')}>
        Download PNG
      </button>
      <span role="status">{status}</span>
    </>
  );
}

function TooLong({ lab, length, name }: Props & { length: number }) {
  return (
    <>
      <p class="q-create-warning" role="alert">
        This file is too long for a link. The link would have {length.toLocaleString('en')}{' '}
        characters, and chat and mail apps may cut off anything over{' '}
        {URL_LENGTH_MAX.toLocaleString('en')}. Instead, you can:
      </p>
      <ul>
        <li>Split the file into shorter labs.</li>
        <li>Send the file itself. Your colleague drops it on this page.</li>
        <li>
          Host it with <code>quorate serve --labs DIR</code> or{' '}
          <code>quorate export --labs DIR</code>.
        </li>
      </ul>
      <DownloadButton lab={lab} name={name} />
    </>
  );
}

function DownloadButton({ lab, name }: Props) {
  return (
    <p>
      <button type="button" onClick={() => download(new File([lab.source.text], `${name}.md`))}>
        Download {name}.md
      </button>
    </p>
  );
}
