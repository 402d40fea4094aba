import { beforeAll, describe, expect, it } from 'vitest';
import { LabDriver } from '../transcripts/lab-driver.ts';

const lab = new LabDriver();

function run(line: string): string {
  return lab
    .run(`$ ${line}`)
    .filter((printed) => !printed.startsWith('…'))
    .join('\n')
    .trim();
}

beforeAll(() => {
  lab.run('! open playground/stacked-1-2');
  run('kubectl run site --image=nginx -l tier=front --overrides=\'{"spec":{"nodeName":"cp-1"}}\'');
  run('kubectl expose pod site --port=80; sleep 15');
  lab.run('! on cp-1');
  run('ip=$(kubectl get svc site --template={{.spec.clusterIP}}); mkdir -p d/e; echo one > d/e/f');
});

describe('on a control plane node', () => {
  it.each([
    ['kubectl get svc kubernetes --template=ip={{.spec.clusterIP}}; echo', /^ip=10\.96\.0\.1$/],
    ['kubectl -o name -l tier=front get pods', /^pod\/site$/],
    ['kubectl -A get pods', /^Error: flags cannot be placed before plugin name: -A$/],
    ['kubectl cluster-info', /\nCoreDNS is running at .*\/services\/kube-dns:dns\/proxy\n/],
    ['kubectl apply -f https://lb/a.yaml', /this lab is offline\n.*Files pane/],
    ['kubectl exec site -- printenv KUBERNETES_SERVICE_PORT', /^443$/],
    ['kubectl exec site -- getent hosts kubernetes', /^10\.96\.0\.1 +kubernetes\.default\.svc\./],
    ['kubectl exec site -- ln -s a b', /^ln: not part of this lab/],
    ['etcdctl --limit 1 get /registry/namespaces --prefix --keys-only', /^\S+\/default\s*$/],
    ['etcdctl endpoint --cluster health', /is healthy/],
    ['crictl -r unix:///run/containerd/containerd.sock pods -q --label tier=front', /^\w+$/],
    ['crictl -r unix:///run/none.sock ps', /dial unix \/run\/none\.sock: connect: no such file/],
    ['crictl pods -q --namespace kube-system --label tier=front', /^$/],
    ['crictl ps -q --label io.kubernetes.pod.name=site', /^\w+$/],
    ['crictl -a ps', /flag provided but not defined: -a/],
    ['crictl images -q etcd', /^sha256:\w+$/],
    ['crictl info 2>/dev/null | jq -c [.status.conditions[].status]', /^\[true,true\]$/],
    [
      'readlink /var/log/containers/site_default_site-*.log',
      /^\/var\/log\/pods\/.*\/site\/0\.log$/,
    ],
    ['head -1 /var/log/containers/site_*', /Z stdout F \/docker-entrypoint/],
    ['wget -qO- $ip | grep title', /^<title>Welcome to nginx!<\/title>$/],
    ['wget $ip 2>&1; wget -q $ip; ls index*', /200 OK\n[^]*saved[^]*index\.html +index\.html\.1$/],
    ['wget $ip/none; echo $?', /ERROR 404: Not Found\.\s+8$/],
    ['wget localhost:9; echo $?', /failed: Connection refused\.\n4$/],
    ['wget https://10.0.0.21:6443/livez; echo $?', /is not trusted\.\n5$/],
    ['wget -qO- --no-check-certificate https://10.0.0.21:6443/livez; echo', /^ok$/],
    ['scp -q d/e/f worker-1: && ssh worker-1 cat f', /^one$/],
    [
      'scp -qr d worker-1:copy && scp -3q "worker-1:copy/e/*" worker-2:g; ssh worker-2 cat g',
      /^one$/,
    ],
    ['scp worker-1:/etc/hosts . && diff hosts /etc/hosts && echo same', /100%.*\nsame$/],
    ['scp d worker-1:', /^scp: local "d" is not a regular file$/],
    ['scp worker-1:none .', /^scp: none: No such file or directory$/],
    ['scp d/e/f worker-1:/no/such', /^scp: dest open "\/no\/such": No such file or directory$/],
    ['scp d/e/f nohost:; echo $?', /Could not resolve hostname.*\nscp: Connection closed\n255$/],
  ])('`%s` prints the expected output', (line, expected) => {
    expect(run(line)).toMatch(expected);
  });

  it("free agrees with the node's capacity and counts what containers allocate", () => {
    const capacity = run('kubectl get node cp-1 --template={{.status.capacity.memory}}; echo');
    expect(run(`free | awk '/Mem/ {print $2 "Ki"}'`)).toBe(capacity);
    expect(run('free -h')).toMatch(/\nMem: +3\.8Gi +\d+Mi .*\nSwap: +0B +0B +0B$/);
    const usedMib = (): number => Number(run("free -m | awk '/Mem/ {print $3}'"));
    const before = usedMib();
    const pod = `hog --image=polinux/stress --overrides='{"spec":{"nodeName":"cp-1"}}'`;
    run(`kubectl run ${pod} -- stress --vm 1 --vm-bytes 500M --vm-hang 0; sleep 15`);
    expect(usedMib() - before).toBe(500);
  });

  it("removes a container's log link with its pod", () => {
    run('kubectl delete pod site; sleep 70');
    expect(run('ls /var/log/containers')).not.toContain('site_');
  });
});
