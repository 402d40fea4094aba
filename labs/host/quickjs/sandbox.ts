import { QuickJSFFI } from '@jitl/quickjs-singlefile-browser-release-sync/ffi';
import { LimitReached, type Sandbox, type SandboxHost } from '../../shell/node/sandbox.ts';
import { instantiate, trackRejections, writeInt32, type Instance } from './instance.ts';

/** Enough for about 700 nested calls, and well within the smallest stack of a browser's worker. */
const STACK_BYTES = 128 * 1_024;

/**
 * The share of fuel that is reserved so that the interrupt handler can report the program's line.
 */
const RESERVE = 1 / 4;

/** The C interface, with plain numbers in place of its many pointer types. */
type Api = Record<keyof QuickJSFFI, (...args: (number | string | boolean)[]) => number>;

/**
 * Calls QuickJS's C interface directly. An exception from the host then unwinds straight through
 * the engine, which is safe because the instance is never used again.
 */
export class QuickJsSandbox implements Sandbox {
  fuelUsed = 0;
  readonly #instance: Instance;
  readonly #api: Api;
  readonly #runtime: number;
  readonly #context: number;
  #receive = 0;
  #reserve = 0;

  constructor(compiled: WebAssembly.Module, host: SandboxHost) {
    this.#instance = instantiate(compiled, () => host.nowMs());
    const { glue } = this.#instance;
    const api = (this.#api = new QuickJSFFI(glue) as unknown as Api);
    this.#runtime = api.QTS_NewRuntime();
    this.#context = api.QTS_NewContext(this.#runtime, 0);
    glue.callbacks = this.#callbacks(host) as unknown as typeof glue.callbacks;
    api.QTS_RuntimeEnableModuleLoader(this.#runtime, 1);
    api.QTS_RuntimeEnableInterruptHandler(this.#runtime);
    api.QTS_RuntimeSetMaxStackSize(this.#runtime, STACK_BYTES);
    const setUp = this.#evaluate(host.prelude);
    this.#receive = this.#call(setUp, [api.QTS_NewFunction(this.#context, 'host', 1, false, 1)]);
    trackRejections(this.#instance, this.#runtime, (promise, reason, isHandled) => {
      this.#send(`{"type":"${isHandled ? 'handled' : 'rejected'}"}`, promise, reason);
    });
  }

  get memoryBytes(): number {
    return this.#instance.memory.buffer.byteLength;
  }

  run(event: string, fuelMax: number): void {
    const { fuel } = this.#instance;
    this.#reserve = Math.floor(fuelMax * RESERVE);
    const full = (fuel.value = fuelMax + this.#reserve);
    try {
      this.#send(event);
      do {
        this.#runJobs();
        this.#send('{"type":"idle"}');
      } while (this.#api.QTS_IsJobPending(this.#runtime));
    } catch (error) {
      if (error instanceof LimitReached) throw error;
      if (fuel.value < 0) throw new LimitReached('fuel');
      // The parser can overflow the real stack before it reaches the engine's own limit.
      const isOverflow = error instanceof RangeError || (error as Error).name === 'InternalError';
      throw isOverflow ? new LimitReached('stack') : error;
    } finally {
      this.fuelUsed = full - fuel.value;
    }
  }

  #callbacks(host: SandboxHost) {
    const api = this.#api;
    return {
      callFunction: (_: unknown, _context: number, _this: number, _count: number, argv: number) =>
        this.#newString(host.call(this.#readString(api.QTS_ArgvGetJSValueConstPointer(argv, 0)))),
      shouldInterrupt: () => {
        if (this.#instance.fuel.value >= this.#reserve) return 0;
        this.#reserve = 0;
        throw new LimitReached('fuel', this.#readString(this.#evaluate('new Error().stack')));
      },
      normalizeModule: (_: unknown, _rt: number, _context: number, parent: string, name: string) =>
        this.#allocate(host.resolve(name, parent)),
      loadModuleSource: (_: unknown, _rt: number, _context: number, path: string) => {
        const loaded = host.load(path);
        if (typeof loaded === 'string') return this.#allocate(loaded);
        // A module loader reports an error by leaving an exception pending and returning null.
        const fields = JSON.stringify(loaded);
        this.#evaluate(`throw Object.assign(new ${loaded.name}(), ${fields})`);
        return 0;
      },
      freeHostRef: () => undefined,
    };
  }

  #runJobs(): void {
    const { glue } = this.#instance;
    const lastContext = glue._malloc(4);
    const result = this.#api.QTS_ExecutePendingJob(this.#runtime, -1, lastContext);
    this.#api.QTS_FreeValuePointerRuntime(this.#runtime, result);
    glue._free(lastContext);
  }

  /** Calls the prelude with an event, and with JavaScript values that the engine still owns. */
  #send(event: string, ...borrowed: bigint[]): void {
    const { glue, memory } = this.#instance;
    const text = this.#newString(event);
    const values = borrowed.map((value) => {
      const address = glue._malloc(8);
      new DataView(memory.buffer).setBigInt64(address, value, true);
      return address;
    });
    const result = this.#call(this.#receive, [text, ...values]);
    const exception = this.#api.QTS_ResolveException(this.#context, result);
    for (const owned of [text, result, exception]) {
      if (owned !== 0) this.#api.QTS_FreeValuePointer(this.#context, owned);
    }
    for (const address of values) glue._free(address);
  }

  #call(callee: number, args: readonly number[]): number {
    const { glue, memory } = this.#instance;
    const api = this.#api;
    const argv = glue._malloc(4 * args.length);
    args.forEach((value, index) => writeInt32(memory, argv + 4 * index, value));
    const result = api.QTS_Call(this.#context, callee, api.QTS_GetUndefined(), args.length, argv);
    glue._free(argv);
    return result;
  }

  #evaluate(code: string): number {
    const { glue } = this.#instance;
    const address = this.#allocate(code);
    const length = glue.lengthBytesUTF8(code);
    const result = this.#api.QTS_Eval(this.#context, address, length, 'node:internal', 0, 0);
    glue._free(address);
    return result;
  }

  #newString(text: string): number {
    const address = this.#allocate(text);
    const value = this.#api.QTS_NewString(this.#context, address);
    this.#instance.glue._free(address);
    return value;
  }

  #readString(value: number): string {
    const address = this.#api.QTS_GetString(this.#context, value);
    const text = this.#instance.glue.UTF8ToString(address as never);
    this.#api.QTS_FreeCString(this.#context, address);
    return text;
  }

  #allocate(text: string): number {
    const { glue } = this.#instance;
    const size = glue.lengthBytesUTF8(text) + 1;
    const address = glue._malloc(size);
    glue.stringToUTF8(text, address as never, size);
    return address;
  }
}
