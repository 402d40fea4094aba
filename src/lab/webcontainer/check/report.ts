import type { StageResult } from './run-check.ts';

export interface Surroundings {
  readonly version: string;
  readonly browser: string;
  readonly lab: string;
  /** These two are only used to keep them out of the report. */
  readonly hostname: string;
  readonly key: string | undefined;
}

/** A terminal's colors and cursor movements, and a shell's signals to it. */
const ESCAPES = /\u001b(?:\[[\d;?]*[a-z]|\][^\u0007]*\u0007)|\r/gi;

export function formatSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}

function withoutEscapes(output: string): string {
  return output.replace(ESCAPES, '');
}

/** Plain text for a bug report. An error can quote a URL, so the site's name and key are masked. */
export function formatReport(results: readonly StageResult[], around: Surroundings): string {
  const { browser, hostname, key, lab, version } = around;
  const mask = (text: string): string => {
    // The lab's API is at localhost too.
    const masked = hostname === 'localhost' ? text : text.replaceAll(hostname, 'SITE');
    return key ? masked.replaceAll(key, 'KEY') : masked;
  };

  const lines = [
    `Quorate ${version} WebContainer check`,
    `Browser: ${browser}`,
    `API key: ${key ? 'set' : 'not set'}`,
    `Lab: ${lab}`,
    '',
  ];
  for (const { command = '', failure, name, state, tookMs } of results) {
    const time = tookMs === undefined ? '' : formatSeconds(tookMs);
    lines.push(`${state.padEnd(7)} ${time.padStart(6)}  ${name} ${command}`.trimEnd());
    if (failure === undefined) continue;
    const error = `${failure.what}\n${mask(withoutEscapes(failure.detail ?? ''))}`.trim();
    lines.push(error.replace(/^/gm, '    '));
  }
  return lines.join('\n');
}
