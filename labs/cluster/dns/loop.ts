import { SECOND, sleep, type Task } from '../kernel/index.ts';
import { queryServer } from '../net/dns/index.ts';
import type { Plugin, PluginContext } from './plugin.ts';

/** Source: coredns plugin/loop: setup.go, loop.go */
const DEADLINE_US = 30 * SECOND;
const TIMEOUT_S = 2;
const SIGHTINGS_MAX = 2;
const HELP = 'https://coredns.io/plugins/loop#troubleshooting';

/**
 * Detects forwarding loops. At startup it queries its own server for a random name, and exits
 * CoreDNS if that query keeps coming back.
 */
export function loopPlugin({ process, zones: [zone = '.'], port, onStart }: PluginContext): Plugin {
  const random = process.random.fork(`loop/${process.nowUs}`);
  const label = (): string => `${random.int(1e8, 9e8)}${random.int(1e9, 4e9)}`;
  const name = `${label()}.${label()}.${zone === '.' ? '' : zone}`;
  let sightings = 0;
  function* probe(): Task<void> {
    const endUs = process.nowUs + DEADLINE_US;
    while (process.nowUs < endUs) {
      sightings = 0;
      const options = { port, timeout: TIMEOUT_S, random };
      const result = yield* queryServer(process, '127.0.0.1', [{ name, type: 'HINFO' }], options);
      if (typeof result !== 'string') return;
      yield* sleep(SECOND);
    }
  }
  onStart(probe());
  return (next) =>
    function* (request) {
      const { question, from } = request;
      if (question.name === name && ++sightings > SIGHTINGS_MAX) {
        const route = `(${from.address}:${from.port} -> :${port})`;
        const what = `Loop ${route} detected for zone "${zone}", see ${HELP}.`;
        yield* process.print(`[FATAL] plugin/loop: ${what} Query: "HINFO ${name}"\n`);
        // A thread can't end its own process, so it waits for the kernel to do it.
        process.kernel.after(0, () => process.end({ code: 1 }));
        yield* sleep(SECOND);
      }
      return yield* next(request);
    };
}
