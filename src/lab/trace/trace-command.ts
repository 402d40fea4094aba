import type { LabSession } from '../session/lab-session.ts';

/** Arms a trace just before `command` is typed, which may be after other queued commands. */
export function traceWhenTyped(session: LabSession, command: string): void {
  const arm = (_terminal: string, text: string): void => {
    if (!text.endsWith(`${command}\r`)) return;
    session.onType.delete(arm);
    session.ask({ type: 'trace', isOn: true });
  };
  session.onType.add(arm);
}
