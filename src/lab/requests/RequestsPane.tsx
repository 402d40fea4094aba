import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';
import type RequestList from './RequestList.tsx';

/** The Requests tab. It fills the stage, and its code loads when the tab is first selected. */
export default function RequestsPane({ session }: { session: LabSession }) {
  const loaded = useSignal<{ default: typeof RequestList } | 'failed' | undefined>(undefined);
  const isShown = session.diagram.tab.value === 'requests';
  useEffect(() => {
    if (!isShown) return;
    void import('./RequestList.tsx').then(
      (module) => (loaded.value = module),
      () => (loaded.value = 'failed'),
    );
  }, [isShown]);
  if (!isShown || loaded.value === undefined) return null;
  if (loaded.value === 'failed') {
    return (
      <p role="alert">The request list couldn’t be loaded. Check your connection and reload.</p>
    );
  }
  const List = loaded.value.default;
  return <List key={session.run.value} session={session} />;
}
