import { SECOND, type Process } from '../../../labs/cluster/kernel/index.ts';
import { Machine } from '../../../labs/cluster/machine/index.ts';
import { curlPrograms } from '../../../labs/shell/curl/index.ts';
import { kubectlPrograms } from '../../../labs/shell/kubectl/index.ts';
import { authority, pemFiles, sign } from '../../cluster/api/certificates.ts';
import { kubeconfig } from '../../cluster/api/kubeconfig.ts';
import { type ApiLab, users } from '../../cluster/apiserver/harness.ts';
import { shellPrograms, Sink, textStream } from '../run.ts';

export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
  readonly seconds: number;
}

/** A test workstation next to a control plane, with a shell, kubectl, curl and kubeconfig files. */
export class Workstation {
  readonly lab: ApiLab;
  readonly machine: Machine;

  constructor(lab: ApiLab, server = 'https://cp-1:6443') {
    this.lab = lab;
    const programs = new Map([...shellPrograms, ...kubectlPrograms, ...curlPrograms]);
    const files: Record<string, string> = {
      '/etc/hosts': '10.0.0.21 cp-1\n10.0.0.22 cp-2\n10.0.0.23 cp-3\n10.0.0.10 lb\n',
      '/srv/admin.conf': kubeconfig('admin', server),
      '/srv/alice.conf': kubeconfig('alice', server),
      '/srv/badtoken.conf': kubeconfig('bad', server, 'token: not-a-real-token'),
      '/srv/anon.conf': kubeconfig('anon', server, ''),
      ...pemFiles('/srv/pki/ca', authority),
      ...pemFiles('/srv/pki/admin', sign(users.admin)),
      ...pemFiles('/srv/pki/alice', sign(users.alice)),
    };
    const addresses = ['10.0.0.6'];
    this.machine = new Machine(lab.kernel, { name: 'desk', addresses, programs, files });
    this.machine.boot();
  }

  /** Starts a bash command in the directory that has the kubeconfig files. */
  start(line: string, stdin = ''): { process: Process; out: Sink; err: Sink } {
    const [out, err] = [new Sink(), new Sink()];
    const process = this.machine.spawn({
      program: this.machine.findProgram('bash', '/')!.program,
      argv: ['bash', '-c', line],
      env: {
        PATH: '/usr/bin:/bin',
        HOME: '/root',
        KUBECONFIG: 'admin.conf',
        S: 'https://cp-1:6443',
      },
      cwd: '/srv',
      streams: [textStream(stdin), out, err],
    });
    return { process, out, err };
  }

  /** Runs a command to completion. Throws if it takes more than `limit` seconds. */
  run(line: string, stdin = '', limit = 120): CommandResult {
    const { kernel } = this.lab;
    const startUs = kernel.nowUs;
    const { process, out, err } = this.start(line, stdin);
    this.lab.runUntil(() => process.state === 'exited', limit);
    const seconds = (kernel.nowUs - startUs) / SECOND;
    return { stdout: out.text, stderr: err.text, code: process.exit!.code, seconds };
  }
}
