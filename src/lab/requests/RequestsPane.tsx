import type { LabSession } from '../session/lab-session.ts';
import { useLoaded } from '../../ui/use-loaded.ts';

/** The Requests tab. It fills the stage, and its code loads when the tab is first selected. */
export default function RequestsPane({ session }: { session: LabSession }) {
  const isShown = session.diagram.tab.value === 'requests';
  const loaded = useLoaded(() => import('./RequestList.tsx'), { isWanted: isShown });
  if (!isShown || loaded === undefined) return null;
  if (loaded === 'failed') {
    return (
      <p role="alert">The request list couldn’t be loaded. Check your connection and reload.</p>
    );
  }
  const List = loaded.default;
  return <List key={session.run.value} session={session} />;
}
