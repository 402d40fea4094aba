/*
 * Probes: how the kubelet finds out whether a container is well.
 *
 * A spec may name three questions. Has it started? Nothing else is asked before. Is it alive? If
 * not, it is started again. Is it ready? If not, nobody is sent to it. Each is asked in one of four
 * ways: by a command in the container, an HTTP request, a connection, or gRPC's call for health.
 *
 *     prober.ts ── when to ask, and how many answers in a row count
 *       probe.ts ── asks once ── exec-probe, http-probe, tcp-probe, grpc-probe
 *
 * What it leaves out: headers of HTTP probes, and redirects.
 *
 * Source: Kubernetes v1.36 pkg/kubelet/prober, pkg/probe
 */
export { isSidecar, lastingContainers, podKey, Prober, referenceTo } from './prober.ts';
export type { ProbeKind } from './probe-rules.ts';
export { portOf, runProbe } from './probe.ts';
