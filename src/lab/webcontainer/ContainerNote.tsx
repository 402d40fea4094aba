import type { Signal } from '@preact/signals';
import type { ContainerState } from './container-state.ts';
import { linkTo } from '../../link-to.ts';
import { loading } from '../../ui/loading/report.ts';
import { useAnnounced } from '../../ui/use-announced.ts';

const messages = {
  off: '',
  loading: 'Loading the WebContainer…',
  booting: 'The WebContainer is booting. You can keep using the lab.',
  moving: 'Starting the lab in the WebContainer and replaying your work…',
  on: 'Running in a WebContainer. Its shell is in a tab below.',
  returning: 'Moving the lab back to the page…',
};

/** Shows the WebContainer's status, or why it's slow to start or has failed. */
export default function ContainerNote({ state }: { state: Signal<ContainerState> }) {
  const now = state.value;
  const note = useAnnounced('task', { topic: 'WebContainer' });
  if (now.kind !== 'failed' && now.kind !== 'slow') {
    return (
      <p class="q-container" ref={note}>
        {messages[now.kind]}
      </p>
    );
  }
  const { advice, detail, needsReload, what } = now.failure;
  const isSlow = now.kind === 'slow';
  const meanwhile = isSlow
    ? 'You can keep using the lab while you wait.'
    : 'The lab is running in the page instead.';
  const close = isSlow ? now.cancel : () => (state.value = { kind: 'off' });
  return (
    <div class="q-container is-failed">
      <p ref={note}>
        <strong>{what}</strong> {meanwhile} {advice}
      </p>
      {detail !== undefined && (
        <details>
          <summary>Error details</summary>
          <code>{detail}</code>
        </details>
      )}
      <div class="q-row">
        {needsReload && (
          <button type="button" onClick={() => void loading()?.reload()}>
            Reload
          </button>
        )}
        <button type="button" onClick={close}>
          {isSlow ? 'Stop waiting' : 'Close'}
        </button>
        <a href={linkTo('/webcontainer/#check-that-it-works')} target="_blank">
          Find the cause with a one-minute check
        </a>
      </div>
    </div>
  );
}
