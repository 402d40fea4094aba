import { LabServer } from '../../labs/host/server/lab-server.ts';
import { parts } from '../../labs/host/parts.ts';
import type { LabHost, LabReply, LabRequest } from '../../labs/host/protocol/protocol.ts';

/** A host that runs labs in this process, and lets a test tamper with their replies. */
export class ServerHost {
  /** The number of open labs. */
  running = 0;
  /** Rewrites a reply, or drops it by returning undefined. */
  tamper: (reply: LabReply) => LabReply | undefined = (reply) => reply;
  readonly asked: LabRequest[] = [];
  #receive: ((reply: LabReply) => void) | undefined;

  readonly host: LabHost = (receive) => {
    let isOpen = true;
    this.running++;
    this.#receive = receive;
    const later = (run: () => void, ms: number): void => void setTimeout(run, ms);
    const pass = (reply: LabReply): void => {
      const tampered = isOpen ? this.tamper(structuredClone(reply)) : undefined;
      // Deliver asynchronously, like a real transport.
      if (tampered) setTimeout(() => isOpen && receive(tampered));
    };
    const server = new LabServer({ now: () => performance.now(), later }, pass, parts);
    return {
      send: (request) => {
        this.asked.push(request);
        if (isOpen) server.receive(structuredClone(request));
      },
      close: () => {
        if (isOpen) this.running--;
        isOpen = false;
        server.close();
      },
    };
  };

  /** Reports a crash of the most recently opened lab, as if its host had died. */
  crash(): void {
    this.#receive?.({ type: 'crash', message: 'no power' });
  }
}
