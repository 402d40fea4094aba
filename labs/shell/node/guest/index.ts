/*
 * The prelude: JavaScript that runs inside the sandbox before the reader's program, and defines the
 * globals that Node.js has. It's text because it must reach the sandbox untouched by any bundler.
 *
 * The parts share one scope. They call `ask` to make a request of ../event-loop.ts, add to `on` to
 * receive its events, and list in `pending` whatever keeps the program alive.
 */
import { consoleSource } from './console.ts';
import { dataSource } from './data.ts';
import { fetchSource } from './fetch.ts';
import { inspectSource } from './inspect.ts';
import { processSource } from './process.ts';
import { timersSource } from './timers.ts';

export const prelude = String.raw`(function (host) {
'use strict';
const { parse, stringify } = JSON;
const ask = (op, request) => host(stringify({ op, ...request }));
const on = {};
const pending = new Set();
let lastId = 0;
${[inspectSource, consoleSource, processSource, timersSource, dataSource, fetchSource].join('')}
return (text, promise, reason) => {
  try {
    const event = parse(text);
    on[event.type](event, promise, reason);
  } catch (error) {
    uncaught(error);
  }
};
})`;
