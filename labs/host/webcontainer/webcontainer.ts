/**
 * The WebContainer host, which runs a lab as a Node process in the reader's browser. The page
 * mounts this program as a single bundled file and spawns it.
 *
 * It exchanges protocol frames (frames.ts) over the process's terminal, in raw mode, and exits when
 * its input ends. It also serves the lab's API over plain HTTP to other programs in the container
 * (api-port.ts), and mirrors the workstation's text files to its working directory
 * (file-mirror.ts). `run.ts` is a separate program that runs those files.
 *
 *     page ══ frames ══ LabServer ── Session ── Gateway ══ kubectl proxy ══ API server
 *                           └────── HttpProxy ══ node run.mjs scheduler.ts
 */
import process from 'node:process';
import { encodeFrame, FrameDecoder } from '../protocol/frames.ts';
import { LabServer } from '../server/lab-server.ts';
import { parts } from '../parts.ts';
import type { LabReply, LabRequest } from '../protocol/protocol.ts';
import { HttpProxy } from './api-port.ts';
import { FileSync } from './file-sync.ts';

/** The default is `kubectl proxy`'s port. Set PORT to run several labs on one machine. */
const port = Number(process.env['PORT'] ?? 8001);

const { stdin, stdout } = process;
if (stdin.isTTY) stdin.setRawMode(true);
stdin.setEncoding('utf8');

const httpProxy = new HttpProxy((request) => server.receive(request));
const files = new FileSync(process.cwd(), (request) => server.receive(request));
const server = new LabServer(
  { now: () => performance.now(), later: (run, ms) => void setTimeout(run, ms) },
  reply,
  { ...parts, lacksReleases: true },
);
const decoder = new FrameDecoder('page');

function reply(message: LabReply): void {
  if (message.type === 'http') {
    httpProxy.answer(message.piece);
    return;
  }
  if (files.take(message)) return;
  stdout.write(encodeFrame('lab', message));
  if (message.type === 'boot' && message.state === 'ready') httpProxy.open(port);
}

stdin.on('data', (chunk: string) => {
  for (const message of decoder.push(chunk).messages) files.forward(message as LabRequest);
});
stdin.on('end', () => {
  server.close();
  process.exit(0);
});
