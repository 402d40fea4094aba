/** Sandbox code that defines `fetch`. Bodies are text, and `for await` streams a response. */
export const fetchSource = String.raw`
const exchanges = new Map();

// QuickJS has no async stack traces. An error thrown by a client library, in the turn in which a
// response arrived, gets the frames of the code that called the library.
let callers = [];
const fileOf = (frame = '') => /(\/.*?):\d+/.exec(frame)?.[1];

function addCallers(error) {
  if (!(error instanceof Error) || callers.length === 0) return;
  const library = fileOf(callers[0]);
  if (!framesOf(error).every((frame) => fileOf(frame) === library)) return;
  const outside = callers.filter((frame) => fileOf(frame) !== library);
  const added = framesOf(error).length === 0 ? callers : outside;
  error.stack = [...framesOf(error), ...added].join('\n');
}

class Headers extends Map {
  constructor(from = {}) {
    super(Symbol.iterator in from ? from : Object.entries(from));
  }

  set(name, value) { return super.set(String(name).toLowerCase(), String(value)); }
  get(name) { return super.get(name.toLowerCase()) ?? null; }
  has(name) { return super.has(name.toLowerCase()); }
}

class Response {
  #pieces;

  constructor(url, { status, headers }, pieces) {
    const ok = status >= 200 && status < 300;
    Object.assign(this, { status, ok, url, headers: new Headers(headers) });
    this.#pieces = pieces;
  }

  get body() {
    const pieces = this.#pieces;
    return (async function* () {
      for await (const piece of pieces) yield new TextEncoder().encode(piece);
    })();
  }

  async text() {
    let text = '';
    for await (const piece of this.#pieces) text += piece;
    return text;
  }

  async json() { return parse(await this.text()); }
}

class Exchange {
  id = ++lastId;
  frames = framesOf(new Error());
  #queue = [];
  #wake;

  constructor(request) {
    exchanges.set(this.id, this);
    pending.add(this.id);
    ask('fetch', { id: this.id, ...request });
  }

  receive(progress) {
    callers = this.frames;
    this.#queue.push(progress);
    if (progress.isEnd || progress.error) this.close();
    this.#wake?.();
  }

  async next(failure) {
    while (this.#queue.length === 0) await new Promise((wake) => (this.#wake = wake));
    const progress = this.#queue.shift();
    if (progress.error) throw new TypeError(failure, { cause: new Error(progress.error) });
    return progress;
  }

  async *pieces(progress) {
    try {
      for (; ; progress = await this.next('terminated')) {
        if (progress.data) yield progress.data;
        if (progress.isEnd) return;
      }
    } finally {
      this.close();
    }
  }

  close() {
    pending.delete(this.id);
    if (exchanges.delete(this.id)) ask('cancel', { id: this.id });
  }
}

on.fetch = (progress) => exchanges.get(progress.id)?.receive(progress);

async function fetch(input, { method = 'GET', headers, body, signal } = {}) {
  const url = String(input);
  if (!/^https?:\/\/[^\s/]\S*$/.test(url)) throw new TypeError('Failed to parse URL from ' + url);
  if (signal) throw new TypeError("The lab's fetch doesn't support the signal option.");
  const exchange = new Exchange({
    url,
    method: String(method).toUpperCase(),
    headers: Object.fromEntries(new Headers(headers)),
    body: body instanceof Uint8Array ? new TextDecoder().decode(body) : String(body ?? ''),
  });
  const first = await exchange.next('fetch failed');
  return new Response(url, first, exchange.pieces(first));
}

Object.assign(globalThis, { fetch, Headers });
`;
