/*
 * One instance of the QuickJS binary. Everything that depends on the pinned build's minified names
 * or memory layout is in this file, and tests/shell/node/ fails if an upgrade changes any of it.
 * After an upgrade, look the import names up in the package's `emscripten-module` file.
 */
import loadGlue from '@jitl/quickjs-singlefile-browser-release-sync/emscripten-module';
import { LimitReached, MEMORY_MAX } from '../../shell/node/sandbox.ts';

export type Glue = Awaited<ReturnType<typeof loadGlue>>;

export interface Instance {
  readonly glue: Glue;
  readonly memory: WebAssembly.Memory;
  readonly fuel: WebAssembly.Global;
  readonly table: WebAssembly.Table;
}

const IMPORT = { now: 'p', localTime: 'm', timeZone: 'n', growHeap: 'k' } as const;
const CONSTRUCTORS = 'u';

const PAGE_BYTES = 65_536;
const INITIAL_PAGES = 256;

/**
 * Creates an instance synchronously. The loader of Emscripten's JavaScript glue code is async, but
 * everything that we need happens before its first `await`.
 */
export function instantiate(compiled: WebAssembly.Module, nowMs: () => number): Instance {
  const memory = new WebAssembly.Memory({
    initial: INITIAL_PAGES,
    maximum: MEMORY_MAX / PAGE_BYTES,
  });
  let exports: WebAssembly.Exports = {};
  const glue = {
    wasmMemory: memory,
    instantiateWasm(imports: WebAssembly.Imports, done: (instance: WebAssembly.Instance) => void) {
      const system = imports['a']!;
      const growHeap = system[IMPORT.growHeap] as (bytes: number) => boolean;
      Object.assign(system, {
        [IMPORT.now]: nowMs,
        // QuickJS reads only the UTC offset from these two imports, so report an offset of zero.
        [IMPORT.localTime]: (_time: bigint, tm: number) => writeInt32(memory, tm + 36, 0),
        [IMPORT.timeZone]: () => undefined,
        [IMPORT.growHeap](bytes: number) {
          if (growHeap(bytes)) return true;
          throw new LimitReached('memory');
        },
      });
      ({ exports } = new WebAssembly.Instance(compiled, imports));
      // Hide the constructors from the glue code, which would run them later, mid-program.
      done({ exports: { ...exports, [CONSTRUCTORS]: () => undefined } });
      return exports;
    },
  };
  // The loader adds the build's functions to the object that it's given.
  loadGlue(glue).catch(() => undefined);
  const fuel = exports['fuel'] as WebAssembly.Global | undefined;
  if (fuel === undefined) throw new Error('QuickJS could not be instantiated.');
  (exports[CONSTRUCTORS] as () => void)();
  return {
    glue: glue as unknown as Glue,
    memory,
    fuel,
    table: exports['table'] as WebAssembly.Table,
  };
}

export function writeInt32(memory: WebAssembly.Memory, address: number, value: number): void {
  new DataView(memory.buffer).setInt32(address, value, true);
}

/** The byte offset of `host_promise_rejection_tracker` in `struct JSRuntime`. */
const TRACKER_OFFSET = 160;

/** A module that turns a JavaScript function into one of type (i32, i64, i64, i32, i32) → (). */
const TRACKER_MODULE = new Uint8Array([
  ...[0, 97, 115, 109, 1, 0, 0, 0],
  ...[1, 9, 1, 0x60, 5, 0x7f, 0x7e, 0x7e, 0x7f, 0x7f, 0],
  ...[2, 7, 1, 1, 97, 1, 102, 0, 0],
  ...[7, 5, 1, 1, 102, 0, 0],
]);

/**
 * Installs a callback for unhandled promise rejections, without which a forgotten `await` would
 * hide errors. It stands in for `JS_SetHostPromiseRejectionTracker`, which the build doesn't
 * export.
 */
export function trackRejections(
  { memory, table }: Instance,
  runtime: number,
  track: (promise: bigint, reason: bigint, isHandled: boolean) => void,
): void {
  const f = (_context: number, promise: bigint, reason: bigint, isHandled: number): void =>
    track(promise, reason, isHandled !== 0);
  const wrapper = new WebAssembly.Instance(new WebAssembly.Module(TRACKER_MODULE), { a: { f } });
  writeInt32(memory, runtime + TRACKER_OFFSET, table.grow(1, wrapper.exports['f']));
}
