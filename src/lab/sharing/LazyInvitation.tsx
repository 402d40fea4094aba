import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';
import type InvitationCard from './InvitationCard.tsx';

/** Only a reader who opens a shared cluster downloads its preview. */
export default function LazyInvitation({ session }: { session: LabSession }) {
  const card = useSignal<typeof InvitationCard | 'failed' | undefined>(undefined);
  const isInvited = session.invitation.value !== undefined;
  useEffect(() => {
    if (!isInvited) return;
    import('./InvitationCard.tsx').then(
      (module) => (card.value = module.default),
      () => (card.value = 'failed'),
    );
  }, [isInvited]);
  const Card = card.value;
  if (Card !== 'failed') return Card === undefined ? null : <Card session={session} />;
  return <p role="alert">Part of the lab couldn’t be loaded. Check your connection and reload.</p>;
}
