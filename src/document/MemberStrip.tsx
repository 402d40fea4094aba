import { useRef } from 'preact/hooks';
import type { LabSession } from '../lab/session/lab-session.ts';
import { componentsOf, findHost } from '../../labs/observers/account/components.ts';
import { useSceneUpdates } from '../lab/session/use-scene-updates.ts';
import { viewHost } from '../diagram/ring/ring-state.ts';

/** The etcd members in one line, for a phone's terminal, which has no diagram beside it. */
export default function MemberStrip({ session }: { session: LabSession }) {
  const strip = useRef<HTMLUListElement>(null);
  useSceneUpdates(strip, session);
  const scene = session.scene.value;
  const members = scene
    ? componentsOf(scene)
        .filter(({ name, status }) => name === 'etcd' && status !== 'absent')
        .map(({ host }) => viewHost(scene, findHost(scene, host)!))
    : [];
  // Hide a single member, which has no election to show. The empty list is still rendered, so that
  // the narration keeps getting scene updates.
  const shown = members.length > 1 ? members : [];
  return (
    <ul class="q-members" aria-label="etcd members" aria-hidden={shown.length === 0} ref={strip}>
      {shown.map(({ name, status, tone }) => (
        <li key={name} class={`is-${tone}`}>
          {name} <strong>{status}</strong>
        </li>
      ))}
    </ul>
  );
}
