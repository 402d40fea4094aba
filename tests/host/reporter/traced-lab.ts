import type { CommandTrace } from '../../../labs/host/protocol/protocol.ts';
import { LabHarness } from '../lab-harness.ts';

/** A lab that is traced through the same protocol as on the page. */
export class TracedLab extends LabHarness {
  get latest(): CommandTrace | undefined {
    return this.all('trace').at(-1)?.trace;
  }

  /** The sentence of each hop. A blocked hop starts with `✕`. */
  get sentences(): string[] {
    return this.latest!.hops.map(({ isBlocked, text }) => (isBlocked ? `✕ ${text}` : text));
  }

  run(line: string, seconds = 4): string[] {
    this.send({ type: 'type', terminal: 'workstation', text: `${line}\r` });
    this.pass(seconds * 1_000);
    return this.latest ? this.sentences : [];
  }

  trace(line: string, seconds?: number): string[] {
    this.send({ type: 'trace', isOn: true });
    return this.run(line, seconds);
  }
}
