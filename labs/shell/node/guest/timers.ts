/** Sandbox code that defines the timer functions, which run on the simulated clock. */
export const timersSource = String.raw`
const timers = new Map();

class Timeout {
  #id = ++lastId;

  constructor(run, delay, values, repeats) {
    if (typeof run !== 'function') {
      throw new TypeError('The "callback" argument must be of type function.');
    }
    const id = this.#id;
    const delayMs = delay >= 1 && delay < 2 ** 31 ? Number(delay) : 1;
    timers.set(id, () => {
      if (repeats) ask('timer', { id, delayMs });
      else forgetTimer(id);
      run(...values);
    });
    pending.add(id);
    ask('timer', { id, delayMs });
  }

  ref() { return (timers.has(this.#id) && pending.add(this.#id), this); }
  unref() { return (pending.delete(this.#id), this); }
  [Symbol.toPrimitive]() { return this.#id; }
}

const forgetTimer = (id) => timers.delete(id) && (pending.delete(id), true);
const clearTimer = (timer) => void (forgetTimer(+timer) && ask('cancel', { id: +timer }));

on.timer = ({ id }) => timers.get(id)?.();

Object.assign(globalThis, {
  setTimeout: (run, delay, ...values) => new Timeout(run, delay, values, false),
  setInterval: (run, delay, ...values) => new Timeout(run, delay, values, true),
  setImmediate: (run, ...values) => new Timeout(run, 1, values, false),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
  clearImmediate: clearTimer,
  queueMicrotask: (run) => void Promise.resolve().then(run),
});
`;
