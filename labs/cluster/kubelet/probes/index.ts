/*
 * Probes are the kubelet's container health checks.
 *
 * A startup probe holds off the other two until it succeeds. A failed liveness probe restarts the
 * container, and a failed readiness probe stops traffic to the pod. Each can run a command, send an
 * HTTP request, open a TCP connection or make a gRPC health check.
 *
 *     prober.ts ── schedules probes and applies their thresholds
 *       probe.ts ── runs one probe ── exec-probe, http-probe, tcp-probe, grpc-probe
 *
 * Not simulated: custom headers and redirects in HTTP probes.
 *
 * Source: Kubernetes v1.36 pkg/kubelet/prober, pkg/probe
 */
export { isSidecar, longRunningContainers, podKey, Prober, referenceTo } from './prober.ts';
export type { ProbeKind } from './probe-rules.ts';
export { portOf, runProbe } from './probe.ts';
