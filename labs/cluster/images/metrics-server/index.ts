/**
 * metrics-server, which scrapes every kubelet and serves the results as the aggregated API
 * `metrics.k8s.io/v1beta1`. This folder is the on-demand module `metrics-server`.
 *
 * scraper.ts collects the usage, access.ts checks who is asking, and api.ts answers. The figures
 * are partly nominal: see kubelet/server/resource-metrics.ts.
 *
 * To install it in a lab, use `metricsServerManifest` from the lessons' kit. Put it
 * in a file on the workstation, or pipe it to `kubectl apply -f -`. The pod is Ready after about 30
 * seconds. kubeadm's kubelets have self-signed certificates, so without `--kubelet-insecure-tls`
 * every scrape fails and it never becomes Ready. `metricsServerManifestWith([])` leaves that out.
 *
 * Not simulated: its own `/metrics`, OpenAPI, and bearer tokens sent straight to its port. It logs
 * the flags that have no effect.
 *
 * Source: kubernetes-sigs/metrics-server v0.9.0
 */
import { nodeKind, podKind } from '../../api/index.ts';
import { Informer } from '../../client/informer/informer.ts';
import { inClusterConfig } from '../../client/rest/in-cluster.ts';
import { RestClient } from '../../client/rest/rest.ts';
import { parseDaemonFlags, type DaemonFlags } from '../../flags/index.ts';
import { never, SECOND, wait, type Process, type Task } from '../../kernel/index.ts';
import { Klog } from '../../logging/klog.ts';
import { formatDuration } from '../../logging/zap.ts';
import { respond, type HttpStream } from '../../net/http/http.ts';
import { formatListener, openSecurePort } from '../../net/http/listen.ts';
import { selfSigned } from '../../net/tls/self-signed.ts';
import { serveHttps } from '../../net/tls/server.ts';
import { Access } from './access.ts';
import { serveApi } from './api.ts';
import { daemon } from './flags.ts';
import { Scraper } from './scraper.ts';

/** The program `/metrics-server`. Returns its exit code. */
export function* runMetricsServer(process: Process, argv: readonly string[]): Task<number> {
  function* panic(why: string): Task<number> {
    yield* process.warn(`Error: ${why}\npanic: ${why}\n`);
    return 2;
  }
  const flags = parseDaemonFlags(argv.slice(1), daemon);
  if ('problem' in flags) return yield* panic(flags.problem);
  if ('stdout' in flags) {
    yield* process.print(argv.includes('--version') ? 'v0.9.0\n' : flags.stdout);
    return 0;
  }
  const invalid = checkFlags(flags);
  if (invalid !== undefined) return yield* panic(invalid);
  process.onSignal('SIGTERM', () => process.end({ code: 0 }));
  const listener = openSecurePort(process, '0.0.0.0', flags.number('secure-port'));
  if (typeof listener === 'string') return yield* panic(listener);
  const config = inClusterConfig(process, 'metrics-server/v0.9.0 (linux/amd64) kubernetes/unknown');
  if (typeof config === 'string') return yield* panic(config);
  const client = new RestClient(process, config);
  const log = new Klog(process);
  if (flags.warning) log.plain('W', 'options.go:1', flags.warning);
  const access = yield* Access.start(client, log);
  if (typeof access === 'string') return yield* panic(access);
  const nodes = new Informer(process, client, nodeKind, { log });
  const pods = new Informer(process, client, podKind, {
    log,
    fieldSelector: 'status.phase=Running',
  });
  const scraper = new Scraper(client, flags, nodes, log);
  process.go(scraper.run());
  serveHttps(process, listener, selfSigned(process, 'localhost'), function* (stream) {
    const [path] = stream.request!.path.split('?');
    if (path === '/livez' || path === '/healthz') answerProbe(stream, 200, 'ok');
    else if (path !== '/readyz') yield* serveApi(stream, { access, nodes, pods, scraper });
    else if (scraper.isReady) answerProbe(stream, 200, 'ok');
    else {
      const fields = { probe: 'metric-storage-ready', err: 'no metrics to serve' };
      log.info('server.go:192', 'Failed probe', fields);
      answerProbe(
        stream,
        500,
        '[-]metric-storage-ready failed: reason withheld\nreadyz check failed\n',
      );
    }
  });
  log.plain('I', 'secure_serving.go:211', `Serving securely on ${formatListener(listener)}`);
  return yield* wait(never);
}

function checkFlags({ durationUs }: DaemonFlags): string | undefined {
  const resolutionUs = durationUs('metric-resolution');
  const timeoutUs = durationUs('kubelet-request-timeout');
  const [resolution, timeout] = [resolutionUs, timeoutUs].map(formatDuration);
  if (timeoutUs <= 0) return 'kubelet-request-timeout should be positive';
  if (resolutionUs < 10 * SECOND) {
    return (
      'metric-resolution should be a time duration at least 10s, ' +
      `but value ${resolution} provided`
    );
  }
  if (resolutionUs * 0.9 >= timeoutUs) return undefined;
  return (
    'metric-resolution should be larger than kubelet-request-timeout, but metric-resolution ' +
    `value ${resolution} kubelet-request-timeout value ${timeout} provided`
  );
}

function answerProbe(stream: HttpStream, status: number, text: string): void {
  respond(stream, status, { 'content-type': 'text/plain; charset=utf-8' }, text);
}
