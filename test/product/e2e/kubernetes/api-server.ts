/**
 * A real Kubernetes API server and StatefulSet controller, on the loopback address of a network
 * namespace. There is no scheduler and no kubelet: kubelet.ts replaces both.
 */

import { execFile, spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { until } from '../../../helpers/leto.ts';
import { type CleanupScope, endWithTest, temporaryFolder } from '../../../helpers/resources.ts';

const run = promisify(execFile);
const server = 'https://127.0.0.1:6443';

export class ApiServer {
  /** The command line that runs kubectl against this server only. */
  readonly kubectl: readonly string[];
  readonly #socket: string;

  private constructor(folder: string, within: readonly string[]) {
    const own = [`--kubeconfig=${join(folder, 'kubeconfig')}`, `--cache-dir=${folder}`];
    this.kubectl = [...within, 'kubectl', ...own];
    this.#socket = join(folder, 'socket');
  }

  /** `within` is the prefix that runs a command in the network namespace. */
  static async start(t: CleanupScope, within: readonly string[]): Promise<ApiServer> {
    const folder = temporaryFolder(t, 'api');
    const api = new ApiServer(folder, within);
    writeCredentials(folder);
    const begin = ([program = '', ...words]: readonly string[]) =>
      endWithTest(t, spawn(program, words, { cwd: folder, stdio: 'ignore' }));
    begin([...within, 'etcd', '--data-dir=etcd']);
    begin([...within, 'kube-apiserver', ...apiServerFlags]);
    begin([...api.kubectl, 'proxy', `--unix-socket=${api.#socket}`]);
    await until(async () => (await api.ask('GET', '/readyz').catch(() => null)) === 'ok');
    begin([...within, 'kube-controller-manager', ...controllerFlags]);
    return api;
  }

  async run(...words: string[]): Promise<string> {
    const [program = '', ...before] = this.kubectl;
    return (await run(program, [...before, ...words])).stdout;
  }

  /** Resolves with the response body, even for an error status. */
  async ask(method: string, path: string, body?: object): Promise<string> {
    const json = body ? JSON.stringify(body) : '';
    const headers = {
      'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
      'content-length': Buffer.byteLength(json),
    };
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      request({ socketPath: this.#socket, method, path, headers }, resolve)
        .on('error', reject)
        .end(json);
    });
    return text(answer);
  }
}

const apiServerFlags = [
  '--etcd-servers=http://127.0.0.1:2379',
  '--bind-address=127.0.0.1',
  '--advertise-address=127.0.0.1',
  '--endpoint-reconciler-type=none',
  '--cert-dir=certificates',
  '--token-auth-file=tokens',
  '--service-cluster-ip-range=198.19.0.0/24',
  `--service-account-issuer=${server}`,
  '--service-account-key-file=key',
  '--service-account-signing-key-file=key',
  '--disable-admission-plugins=ServiceAccount',
];

const controllerFlags = [
  '--kubeconfig=kubeconfig',
  '--controllers=statefulset,pvc-protection',
  '--leader-elect=false',
  '--secure-port=0',
];

function writeCredentials(folder: string): void {
  const token = randomUUID();
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  writeFileSync(join(folder, 'key'), privateKey.export({ type: 'sec1', format: 'pem' }));
  writeFileSync(join(folder, 'tokens'), `${token},test,test,system:masters\n`);
  const kubeconfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'test', cluster: { server, 'insecure-skip-tls-verify': true } }],
    users: [{ name: 'test', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    'current-context': 'test',
  };
  writeFileSync(join(folder, 'kubeconfig'), JSON.stringify(kubeconfig));
}
