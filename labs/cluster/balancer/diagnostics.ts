export type DiagnosticLevel = 'NOTICE' | 'WARNING' | 'ALERT';

/** A configuration diagnostic. An alert stops HAProxy from starting; a warning doesn't. */
export interface Diagnostic {
  readonly level: DiagnosticLevel;
  readonly text: string;
}

/** Formats a line of HAProxy's stderr, such as `[ALERT] (412) : config : …`. */
export function formatDiagnostic(pid: number, level: DiagnosticLevel, text: string): string {
  return `${`[${level}]`.padEnd(10)} (${pid}) : ${text}\n`;
}

/** Collects the diagnostics from one parse of the configuration. */
export class Diagnostics {
  readonly all: Diagnostic[] = [];

  get hasAlert(): boolean {
    return this.all.some(({ level }) => level === 'ALERT');
  }

  alert(text: string): void {
    this.all.push({ level: 'ALERT', text });
  }

  warn(text: string): void {
    this.all.push({ level: 'WARNING', text });
  }
}
