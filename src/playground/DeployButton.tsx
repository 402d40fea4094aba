import { useComputed, useSignal } from '@preact/signals';
import type { LabSession } from '../lab/session/lab-session.ts';
import { shopCommand } from './shop-command.ts';

export default function DeployButton({ session }: { session: LabSession }) {
  const command = useComputed(() => shopCommand(session.scene.value?.cluster)).value;
  const isRunning = useSignal(false);
  const { takesManifests } = session.words;
  if (command === undefined || !session.isReady.value || takesManifests) return null;
  const deploy = (): void => {
    if (isRunning.value) return;
    isRunning.value = true;
    const pane = session.shownPart.value;
    session.runCommand(command, undefined, { onEnd: () => (isRunning.value = false) });
    // A phone stays on the diagram, where the pods appear.
    session.shownPart.value = pane;
    // This button is about to go, and can't keep the focus.
    document.querySelector<HTMLElement>('.q-cluster-bar > button')?.focus({ preventScroll: true });
  };
  return (
    <button
      type="button"
      class="q-primary q-deploy"
      title={command}
      aria-disabled={isRunning.value}
      onClick={deploy}
    >
      Deploy the shop
    </button>
  );
}
