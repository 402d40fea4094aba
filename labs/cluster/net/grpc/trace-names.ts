/** The trace labels for a method's requests and replies. */
interface TraceNames {
  readonly call: string;
  readonly reply: string;
}

/** Cached because the names are needed for every message. */
const namesByMethod = new Map<string, TraceNames>();

/** `etcdserverpb.KV/Range` is traced as `grpc/KV.Range`. */
export function traceNames(method: string): TraceNames {
  let names = namesByMethod.get(method);
  if (names === undefined) {
    const call = `grpc/${method.slice(method.indexOf('.') + 1).replace('/', '.')}`;
    namesByMethod.set(method, (names = { call, reply: `${call} reply` }));
  }
  return names;
}
