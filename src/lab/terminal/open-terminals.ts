import { useComputed, useSignal, useSignalEffect } from '@preact/signals';
import type { LabSession } from '../session/lab-session.ts';

/**
 * The terminals that have a tab, in the order they were opened. A terminal gets a tab if it was
 * shown during this visit, has input in the saved lab, or isn't on a host, like the WebContainer's
 * shell.
 */
export function useOpenTerminals(session: LabSession): readonly string[] {
  const opened = useSignal<readonly string[]>([session.words.firstTerminal]);
  const used = useComputed(() => {
    const inputs = session.recordStore?.inputs.value ?? [];
    return new Set(inputs.flatMap(({ input }) => (input.type === 'type' ? input.terminal : [])));
  });
  const all = session.terminals;
  useSignalEffect(() => {
    const hosts = session.scene.value?.machines.map(({ name }) => name) ?? all.value;
    const external = all.value.filter((name) => !hosts.includes(name));
    const next = new Set([
      ...opened.peek(),
      ...used.value,
      session.shownTerminal.value,
      ...external,
    ]);
    if (next.size > opened.peek().length) opened.value = [...next];
  });
  // The effect runs after rendering, but the selected terminal needs its tab in this render.
  const names = new Set([...opened.value, session.shownTerminal.value]);
  return [...names].filter((name) => all.value.includes(name));
}
