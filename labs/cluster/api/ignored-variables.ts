/** Variables that real programs act on through the Go runtime or a library, unlike the lab's. */
const IGNORED = [
  /^(https?|all|no)_proxy$/i,
  /^(GO(GC|DEBUG|MAXPROCS|MEMLIMIT|TRACEBACK)|TZ|(SSL_CERT|KUBE_FEATURE|GRPC_GO|HTTP2|LD)_.+)$/,
];

export function isIgnoredVariable(name: string): boolean {
  return IGNORED.some((pattern) => pattern.test(name));
}
