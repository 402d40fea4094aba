import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import {
  comparableLines,
  parseRecording,
  withKubeletClientRule,
  withRuntimeWarning,
} from '../../fidelity/kubeadm/recording.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';

/* The tests share one set of hosts, and each continues where the last one stopped. */

const lab = new LabDriver();
const read = (file: string): string =>
  readFileSync(new URL(`recorded/${file}`, import.meta.url), 'utf8');

function run(line: string): string {
  const printed = lab.run(`$ { ${line}; } 2>&1 || echo "[exit $?]"`);
  return printed.filter((text) => !text.startsWith('… ')).join('\n');
}

function write(path: string, text: string): void {
  run(`echo ${btoa(text)} | base64 -d > ${path}`);
}

function replay(file: string): void {
  for (const { line, output } of parseRecording(read(file))) {
    const printed = comparableLines(run(line.replace('v1.34.3', 'v1.36.3')));
    expect.soft(printed, line).toEqual(comparableLines(output));
  }
}

function document(kind: string, body: string, version = 'v1beta4'): string {
  return `apiVersion: kubeadm.k8s.io/${version}\nkind: ${kind}\n${body}\n`;
}

beforeAll(() => {
  lab.run('! open playground/empty-3-2');
  run("ssh lb 'cd /etc/haproxy; cp *.example haproxy.cfg; systemctl restart haproxy'");
  lab.run('! on cp-1');
  run('apt-get update; apt-get install -y kubelet kubeadm kubectl');
  for (const file of ['stacked.yaml', 'external.yaml']) write(file, read(file));
});

describe('without a cluster', () => {
  test('config, help and errors match the recordings', () => replay('init-offline.txt'));

  test.each([
    ['kubeadm version -o short', /^v1\.36\.3$/],
    ['kubeadm config images list', /^registry\.k8s\.io\/pause:3\.10\.2$/m],
    ['kubeadm init --kubernetes-version 1.30.0', /version >= 1\.35\.0\. Current version: v1\.30/],
    ['kubeadm init --skip-phases addon/dns', /error: invalid phase name: addon\/dns/],
    ['kubeadm init --dry-run; ls /etc/kubernetes', /--dry-run is not simulated[^]*\nmanifests$/],
    ['kubeadm init --token abc', /bootstrap token "abc" was not of the form/],
    ['kubeadm init --pod-network-cidr 10.244.0.0/25', /smaller than the size of node subnet/],
    ['kubeadm init --service-cidr 172.20.0.0/16', /^error: .*172\.20\.0\.0\/16 is not simulated/],
    ['kubeadm init --service-cidr 10.96.0.0/16', /^error: .*10\.96\.0\.0\/16 is not simulated/],
    [
      'kubeadm config print init-defaults | sed s,/12,/24, > narrow.yaml; kubeadm init --config narrow.yaml',
      /^error: .*10\.96\.0\.0\/24 is not simulated/m,
    ],
    [
      `kubeadm config print init-defaults | sed 's/^apiServer:.*/apiServer: {extraArgs: [{name: service-cluster-ip-range, value: 10.8.0.0\\/16}]}/' > args.yaml; kubeadm init --config args.yaml`,
      /^error: apiServer.extraArgs: .*10\.8\.0\.0\/16 is not simulated/m,
    ],
    ['kubeadm version -o short --v=5', /--v is not simulated in this lab, so it has no effect\nv1/],
    ['kubeadm init --pod-network-cidr 10.1.0.0/7', /"10\.0\.0\.0\/7": pod subnet mask \(7\) and/],
    ['kubeadm init --pod-network-cidr 10.1.0.0/16,10.2.0.0/16', /expected one \(IPv4 or IPv6\)/],
    ['kubeadm init --service-cidr 10.96.0.0/11', /service subnet is too large; for 32-bit/],
    ['kubeadm init --service-cidr 10.96.0.0/29', /8 address\(es\) is too small, the minimum is 10/],
    [
      'kubeadm init --apiserver-advertise-address 127.0.0.1',
      /^error: unable to select an IP from lo /,
    ],
    ['kubeadm init --apiserver-advertise-address fd00::1', /^error: IPv6 is not simulated/],
    [
      'kubeadm init --ignore-preflight-errors=Swap,all',
      /^error: .*"all,swap": don't specify indiv/,
    ],
    ['kubeadm reset -f --ignore-preflight-errors=all,Swap', /^error: .*don't specify individual/],
    ['kubeadm init --image-repository https://mirror.example', /invalid image repository format/],
    ['kubeadm init --service-dns-domain Cluster.Local', /^error: networking\.dnsDomain: Invalid/],
    ['kubeadm init --certificate-key abcd', /invalid certificate key size 2, the key must be/],
    [
      'kubeadm init phase preflight --cri-socket /run/none.sock --ignore-preflight-errors all',
      /without URL scheme is deprecated[^]*WARNING ImagePull\]: could not connect .*"$/,
    ],
    [
      'mkdir ext; kubeadm init phase certs ca --cert-dir ~/ext; rm ext/ca.key; ' +
        'kubeadm init --cert-dir ~/ext',
      /error: invalid or incomplete external CA: failure loading certificate for API server/,
    ],
    [
      'rm -r ext; kubeadm init phase certs all --cert-dir ~/ext; rm ext/ca.key; ' +
        'kubeadm init --cert-dir ~/ext --upload-certs',
      /error: can't use upload-certs with an external CA/,
    ],
    ['kubeadm reset -f --cert-dir ~/ext', /Cleaning a non-default certificates directory/],
    ['sudo mkswap /swap', /command not found\n.*Its hosts have no swap/],
    ['eval $(ssh-agent)', /work between all hosts as root/],
    ['kubeadm init phase certs', /Available Commands[^]*subcommand is required/],
    ['kubeadm init phase certs apiserver', /phase certs\/apiserver: couldn't load CA certificate/],
    ['kubeadm init --kubernetes-version 1.36.99', /ERROR ImagePull.*kube-apiserver:v1\.36\.99/],
    ['kubeadm init --kubernetes-version stable-1.35', /ERROR KubeletVersion.*"1\.35\.7"/],
    [
      'kubeadm init phase preflight --config external.yaml',
      /ERROR ExternalEtcdVersion.*ca\.crt: no such file.*(\n.*ClientCertificates.*){3}\n/,
    ],
    [
      'kubeadm init phase preflight --config external.yaml --ignore-preflight-errors all',
      /WARNING ExternalEtcdVersion[^]*images pull'$/,
    ],
  ])('`%s` prints the expected output', (line, expected) => expect(run(line)).toMatch(expected));

  test.each([
    ['apiServer: {certSANs: lb}', 'string into Go struct field ClusterConfiguration.apiServer'],
    ['etcd: {local: {extraArgs: {name: a}}}', 'of type []v1beta4.Arg'],
    ['etcd: {local: {}, external: {endpoints: [http://a]}}', 'are mutually exclusive'],
    ['apiServer: {certSANs: [API.Example.com]}', 'ok'],
    ['apiServer: {certSANs: ["lb:6443"]}', "; a wildcard DNS-1123 subdomain must start with '*.'"],
    ['scheduler: {extraArgs: [{value: a}]}', 'Invalid value: "index 0": argument has no name'],
    ['encryptionAlgorithm: RSA', 'Must be one of [ECDSA-P256 ECDSA-P384 RSA-2048 RSA-3072'],
    ['imageRepository: mirror.example:5000/google_containers', 'ok'],
    ['certificateValidityPeriod: 9000h', 'default for certificate expiration: 8760h0m0s\nok'],
    ['caCertificateValidityPeriod: 1h', 'more than the caCertificateValidityPeriod: 1h0m0s\nok'],
    [
      'networking: {podSubnet: 10.244.0.0/25}\n' +
        'controllerManager: {extraArgs: [{name: node-cidr-mask-size-ipv4, value: "27"}]}',
      'ok',
    ],
    ['etcd: {external: {}}', 'at least one endpoint must be specified'],
    ['featureGates: {A: true}', 'does not model featureGates: ignored\nok'],
  ])('validates a ClusterConfiguration with %s', (body, expected) => {
    write('one.yaml', document('ClusterConfiguration', body));
    const printed = run('kubeadm config validate --config one.yaml');
    if (expected === 'ok') expect(printed).toBe(expected);
    else expect(printed).toContain(expected);
  });

  test.each([
    ['nodeRegistration: {imagePullPolicy: never}', /imagePullPolicy: .*: invalid pull policy/],
    ['nodeRegistration: {imagePullPolicy: Never}', /images pull'$/],
    ['nodeRegistration: {ignorePreflightErrors: [all]}', /"all,swap": don't specify individual/],
    ['bootstrapTokens: [{groups: [admins]}]', /Tokens\.0\.groups: .*group "admins" is invalid/],
    ['bootstrapTokens: [{usages: [signing]}]', /groups cannot be specified unless --usages/],
  ])('checks an InitConfiguration with %s', (body, expected) => {
    const missingImages = document('ClusterConfiguration', 'kubernetesVersion: v1.36.99');
    write('one.yaml', `${document('InitConfiguration', body)}---\n${missingImages}`);
    const line = 'kubeadm init phase preflight --config one.yaml --ignore-preflight-errors Swap';
    expect(run(line)).toMatch(expected);
  });

  test.each([
    ['ClusterConfiguration', 'v1beta2', /^error: .*old API spec.* Please use kubeadm v1\.22 /],
    ['ClusterConfiguration', 'v1beta3', /^ok$/],
    ['JoinConfiguration', 'v1beta4', /^error: discovery: .*bootstrapToken or file must be set/],
  ])('validates an empty %s of %s', (kind, version, expected) => {
    write('one.yaml', document(kind, '', version));
    expect(run('kubeadm config validate --allow-deprecated-api --config one.yaml')).toMatch(
      expected,
    );
  });

  test('puts extraArgs after the sorted defaults, in the order given', () => {
    const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
    const given = ['v=4', 'bind-address=0.0.0.0', 'v=2'];
    const list = given.map((one) => `{name: ${one.replace('=', ', value: "')}"}`).join();
    write('one.yaml', document('ClusterConfiguration', `scheduler: {extraArgs: [${list}]}`));
    const phase = 'kubeadm init phase control-plane scheduler --config one.yaml';
    const flags = run(`${phase}; cat ${manifest}; rm ${manifest}`).match(/(?<=- --)[^/\n]*/g);
    const defaults = ['authentication-kubeconfig=', 'authorization-kubeconfig=', 'kubeconfig='];
    expect(flags).toEqual([...defaults, 'leader-elect=true', ...given]);
  });

  test('points the API server at the URL that a local etcd advertises', () => {
    const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
    const moved = '{name: advertise-client-urls, value: "https://10.0.0.21:3379"}';
    write('one.yaml', document('ClusterConfiguration', `etcd: {local: {extraArgs: [${moved}]}}`));
    const phase = 'kubeadm init phase control-plane apiserver --config one.yaml';
    const printed = run(`${phase}; cat ${manifest}; rm ${manifest}`);
    expect(printed).toContain('--etcd-servers=https://10.0.0.21:3379\n');
  });

  test.each([
    [
      'clusterName: old',
      /common\.go:100\] .* deprecated API spec: .*"ClusterConfiguration".*\nok$/,
    ],
    ['proxy: {disabled: true}', /Version:"v1beta3".*unknown field "proxy"/],
    ['scheduler: {extraArgs: [{name: v}]}', /unmarshal array .* of type map\[string\]string/],
    ['scheduler: {extraArgs: {v: 2}}', /unmarshal number .*extraArgs of type string/],
  ])('validates a v1beta3 ClusterConfiguration with %s', (body, expected) => {
    write('one.yaml', document('ClusterConfiguration', body, 'v1beta3'));
    expect(run('kubeadm config validate --config one.yaml')).toMatch(expected);
  });

  test.each([
    ['Node,RBAC', []],
    ['RBAC', ['the default kube-apiserver authorization-mode is "Node,RBAC"; using "RBAC"']],
    ['Node,rbac,RBAC', ['ignoring unknown kube-apiserver authorization-mode "rbac"']],
    ['rbac', ['ignoring unknown kube-apiserver authorization-mode "rbac"']],
  ])('warns about authorization-mode %s if needed, and uses it as given', (modes, warnings) => {
    const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
    const body = `apiServer: {extraArgs: [{name: authorization-mode, value: "${modes}"}]}`;
    write('one.yaml', document('ClusterConfiguration', body));
    const phase = 'kubeadm init phase control-plane apiserver --config one.yaml';
    const printed = run(`${phase}; cat ${manifest}; rm ${manifest}`);
    expect(printed.match(/(?<=manifests\.go:\d+\] ).*/g) ?? []).toEqual(warnings);
    expect(printed).toContain(`--authorization-mode=${modes}\n`);
  });

  test('the phases that write files match the recordings', () => {
    replay('init-phases.txt');
    run('kubeadm reset -f');
  });

  test('skips phases, and gives up on a control plane that does not start', () => {
    const timeouts = 'timeouts: {controlPlaneComponentHealthCheck: 5s, kubernetesAPICall: 5s}';
    const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration';
    write('one.yaml', `${document('InitConfiguration', timeouts)}---\n${kubelet}\nmaxPods: 50\n`);
    const printed = run('kubeadm init --config one.yaml --skip-phases control-plane,certs/sa');
    expect(printed).not.toMatch(/"sa"|\[control-plane\]/);
    expect(printed).not.toContain('[kubelet-check]');
    expect(printed).toContain('phase wait-control-plane: cannot obtain client without bootstrap');
    expect(printed).toMatch(/could not bootstrap the admin user.*10\.0\.0\.21:6443.*refused/);
    expect(run('grep -c -e "maxPods: 50" -e staticPodPath /var/lib/kubelet/config.yaml')).toBe('2');
    run('kubeadm reset -f');
  });

  test('names an unhealthy component, without using the control plane endpoint', () => {
    const timeouts = 'timeouts: {controlPlaneComponentHealthCheck: 5s}';
    const crashing = 'scheduler: {extraArgs: [{name: typo, value: "1"}]}';
    const cluster = document('ClusterConfiguration', `controlPlaneEndpoint: lb:7443\n${crashing}`);
    write('one.yaml', `${document('InitConfiguration', timeouts)}---\n${cluster}`);
    const printed = run('kubeadm init --config one.yaml');
    expect(printed).toContain('kube-scheduler is not healthy after 5');
    expect(printed).toMatch(/phase wait-control-plane: .*kube-scheduler check failed.*refused/);
    expect(run('kubeadm init phase mark-control-plane --config one.yaml')).not.toContain('error');
  });

  test('checks each component at the address and port in its manifest', () => {
    const manifests = '/etc/kubernetes/manifests';
    const wait = 'kubeadm init phase wait-control-plane --config one.yaml';
    const address = '{name: bind-address, value: 10.0.0.21}';
    const body =
      `scheduler: {extraArgs: [${address}, {name: secure-port, value: "11259"}]}\n` +
      'controllerManager: {extraArgs: [{name: bind-address, value: 0.0.0.0}]}';
    write('one.yaml', document('ClusterConfiguration', body));
    run('kubeadm init phase control-plane all --config one.yaml; sleep 5');
    const printed = run(wait);
    expect.soft(printed).toContain('kube-controller-manager at https://0.0.0.0:10257/healthz');
    expect.soft(printed).toContain('kube-scheduler at https://10.0.0.21:11259/livez');
    expect.soft(printed.match(/kube-\S+ is healthy/g)).toHaveLength(3);
    expect.soft(run(`cat ${manifests}/kube-controller-manager.yaml`)).not.toContain('host:');
    // kubeadm doesn't move the probes to another secure-port.
    expect.soft(run(`cat ${manifests}/kube-scheduler.yaml`)).toContain('containerPort: 10259');
    const missing = run(`rm ${manifests}/kube-scheduler.yaml; ${wait}`);
    expect.soft(missing).toMatch(/to start: failed to read manifest for ".*kube-scheduler\.yaml"/);
  });

  test('checks the kubelet at its healthzPort, unless that is 0', () => {
    const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration';
    const check = (port: number): string => {
      write('one.yaml', `${document('ClusterConfiguration', '')}---\n${kubelet}\n`);
      run(`echo healthzPort: ${port} >> one.yaml`);
      run('kubeadm init phase kubelet-start --config one.yaml');
      return run('kubeadm init phase wait-control-plane --config one.yaml');
    };
    expect.soft(check(11_248)).toMatch(/127\.0\.0\.1:11248\/healthz.*\n.*kubelet is healthy/);
    expect.soft(check(0)).toContain('Skipping the kubelet health check');
    run('kubeadm reset -f');
  });
});

describe('kubeadm init', () => {
  test('matches the recording, both the first and the second time', () => {
    const [first, second] = parseRecording(
      withRuntimeWarning(withKubeletClientRule(read('live-init.txt'))),
    );
    // Ignore lines that depend on the recording's fake kubelet, and the order in which components
    // come up.
    const lines = (text: string): string[] =>
      comparableLines(text.replace(/^(\[kubelet-finalize|.*Port-10250).*$/gm, '')).map((line) =>
        line.replace(/kube-\S+ is healthy/, 'COMPONENT is healthy'),
      );
    expect(lines(run(first!.line))).toEqual(lines(first!.output));
    expect(lines(run(second!.line))).toEqual(lines(second!.output));
  });

  test('leaves a labelled, tainted node whose kubelet rotates its certificate', () => {
    const copy = 'mkdir -p $HOME/.kube; sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config';
    expect(run(`${copy}; sudo chown $(id -u):$(id -g) $HOME/.kube/config`)).toBe('');
    expect(run('chown kim .kube; chown root none')).toMatch(/invalid user.*\n.*cannot access/);
    expect(run('kubectl get nodes')).toMatch(/cp-1 +NotReady +control-plane/);
    expect(run('kubectl describe node cp-1')).toContain('control-plane:NoSchedule');
    expect(run('grep -c kubelet-client-current.pem /etc/kubernetes/kubelet.conf')).toBe('2');
    expect(run('kubectl -n kube-system get cm kubeadm-config -o yaml')).toContain('lb:6443');
    const objects = run('kubectl -n kube-system get configmaps,roles,rolebindings -o name');
    expect(objects).toMatch(/\/extension-apiserver-authentication\n.*-token-tracking\n/s);
    expect(objects).toMatch(/^role\.\S+\/kube-proxy\n.*^rolebinding\.\S+\/kube-proxy$/ms);
  });

  test('keeps the number of CoreDNS replicas when the add-on is applied again', () => {
    run('kubectl -n kube-system scale deployment coredns --replicas=1');
    expect(run('kubeadm init phase addon all --config stacked.yaml')).toMatch(/kube-proxy$/);
    expect(run('kubectl -n kube-system get deployment coredns')).toContain('0/1');
  });

  test('stores a skipped add-on as disabled, so that an upgrade leaves it out', () => {
    const skip = document('InitConfiguration', 'skipPhases: [addon/kube-proxy]');
    write('one.yaml', `${skip}---\n${document('ClusterConfiguration', '')}`);
    run('kubeadm init phase upload-config kubeadm --config one.yaml');
    const printed = run('kubeadm upgrade node phase addon all');
    expect(printed).toContain('Applied essential addon: CoreDNS');
    expect(printed).toContain('Skipping the addon/kube-proxy phase. The addon is disabled.');
  });
});
