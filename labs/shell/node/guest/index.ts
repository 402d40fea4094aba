/*
 * The prelude: JavaScript that runs inside the sandbox before the learner's program, and defines
 * Node.js's globals. It's stored as a string so that the bundler doesn't transform it.
 *
 * The files in this folder are concatenated and share one scope. They call `ask` to send a request
 * to ../event-loop.ts, and register handlers in `on` to receive its events. Anything that should
 * keep the program alive goes in `pending`.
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
