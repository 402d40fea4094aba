import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import process from 'node:process';
import type { HttpChunk, LabRequest } from '../protocol/protocol.ts';

/** In characters. It matches the API server's own limit. */
const BODY_MAX = 3 * 1024 * 1024;

/**
 * Serves a lab's API over plain HTTP to other programs in the WebContainer. Each request becomes a
 * lab input, and the response is streamed back.
 *
 * Request IDs are never reused, even by a later process that replays this one's record.
 */
export class HttpProxy {
  readonly #ask: (request: LabRequest) => void;
  readonly #waiting = new Map<number, ServerResponse>();
  #server: Server | undefined;
  #nextId = Date.now() * 1_000;

  constructor(ask: (request: LabRequest) => void) {
    this.#ask = ask;
  }

  /** Listens on localhost only. */
  open(port: number): void {
    if (this.#server) return;
    this.#server = createServer((request, response) => this.#take(request, response));
    this.#server.on('error', (error) => {
      process.stderr.write(`Could not serve the API on localhost:${port}: ${error.message}\n`);
    });
    this.#server.listen(port, 'localhost');
  }

  /** Forwards part of a response, unless the client has gone. */
  answer({ end, headers, id, status, text = '' }: HttpChunk): void {
    const response = this.#waiting.get(id);
    if (!response) return;
    if (status !== undefined) response.writeHead(status, { ...headers });
    if (end !== undefined) this.#waiting.delete(id);
    if (end === 'complete') response.end(text);
    else if (end === undefined) response.write(text);
    else if (response.headersSent) response.destroy();
    else response.writeHead(502).end('The lab did not respond.\n');
  }

  #take(request: IncomingMessage, response: ServerResponse): void {
    let body = '';
    request.setEncoding('utf8');
    request.on('data', (chunk: string) => {
      body += chunk;
      if (body.length > BODY_MAX) response.writeHead(413).end('', () => request.destroy());
    });
    request.on('end', () => {
      if (!response.headersSent) this.#pass(request, response, body);
    });
  }

  #pass(request: IncomingMessage, response: ServerResponse, body: string): void {
    const id = this.#nextId++;
    const { method = 'GET', url: path = '/' } = request;
    this.#waiting.set(id, response);
    response.on('close', () => {
      if (this.#waiting.delete(id)) this.#ask({ type: 'http-cancel', id });
    });
    const headers = Object.fromEntries(
      Object.entries(request.headers).map(([name, value]) => [name, String(value)]),
    );
    this.#ask({ type: 'http', id, method, path, headers, ...(body !== '' && { body }) });
  }
}
