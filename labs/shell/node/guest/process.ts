/** Sandbox code that defines `process`, and handles startup, uncaught errors and exit. */
export const processSource = String.raw`
const listeners = new Map();
const rejections = new Map();
let isEvaluated = false;

function emit(name, ...values) {
  for (const listener of listeners.get(name) ?? []) listener(...values);
  return listeners.has(name);
}

function uncaught(error) {
  try {
    addCallers(error);
    if (emit('uncaughtException', error)) return;
  } catch (second) {
    error = second;
  }
  let text = 'Uncaught exception';
  try {
    text = error instanceof Error ? inspect(error) : 'Uncaught ' + inspect(error);
  } catch {}
  ask('exit', { status: 1, error: text });
}

const process = (globalThis.process = {
  platform: 'linux',
  exitCode: undefined,
  stdout: { write: (text) => (write(1, text), true) },
  stderr: { write: (text) => (write(2, text), true) },
  nextTick: (run, ...values) => queueMicrotask(() => run(...values)),
  exit(status = process.exitCode ?? 0) {
    const last = listeners.get('exit') ?? [];
    listeners.delete('exit');
    for (const listener of last) listener(status);
    ask('exit', { status: Number(status) });
  },
  on(name, listener) {
    listeners.set(name, [...(listeners.get(name) ?? []), listener]);
    ask('listen', { signal: name });
    return process;
  },
});
globalThis.global = globalThis;
globalThis.require = (name) => {
  throw new ReferenceError("require is not defined. Use import, as in: import { kube } from " +
    "'./kube.ts'. The lab's node has no built-in modules or packages.");
};

on.start = ({ argv, cwd, entry, env, pid, seed }) => {
  Object.assign(process, { argv, env, pid, cwd: () => cwd });
  const startMs = Date.now();
  globalThis.performance = { now: () => Date.now() - startMs };
  // Mulberry32.
  Math.random = () => {
    seed = (seed + 0x6d2b79f5) | 0;
    let bits = Math.imul(seed ^ (seed >>> 15), seed | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 4294967296;
  };
  import(entry).then(() => (isEvaluated = true), uncaught);
};
on.signal = ({ signal }) => emit(signal, signal);
on.rejected = (_, promise, reason) => {
  addCallers(reason);
  rejections.set(promise, reason);
};
on.handled = (_, promise) => rejections.delete(promise);

// No promise jobs are left, so a rejection that's still unhandled will stay that way.
on.idle = () => {
  for (const [promise, reason] of rejections) {
    rejections.delete(promise);
    if (!emit('unhandledRejection', reason, promise)) uncaught(reason);
  }
  callers = [];
  if (pending.size > 0) return;
  if (isEvaluated) process.exit();
  ask('exit', { status: 13, error: 'Warning: Detected unsettled top-level await' });
};
`;
