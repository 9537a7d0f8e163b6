/**
 * Fakes the scheduler, the kubelet and DNS for one Kubernetes namespace: it runs the pods that the
 * API server lists, probes them, and reports their status. Each new pod gets a different address.
 */

import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { atEnd, type CleanupScope, temporaryFolder } from '../../../helpers/resources.ts';
import type { Hosts } from '../hosts.ts';
import type { ApiServer } from './api-server.ts';
import { Container, type MountedFiles, type Pod } from './container.ts';

const roundIntervalMs = 200;
const restartMsMin = 2000;
const probeMsMax = 1000;
/**
 * `kubectl delete` waits for the pods one by one, and hangs if a pod is replaced by one of the same
 * name just as it starts to watch that pod. Pods are therefore removed one at a time and with a
 * delay, as on a real machine.
 */
const removalMsMin = 1000;

interface RunningPod {
  readonly pod: Pod;
  readonly host: number;
  readonly volume: string;
  readonly container: Container;
  startedAtMs: number;
  isReady: boolean | null;
  isEnding: boolean;
}

interface Listed {
  readonly metadata: Pod['metadata'];
  readonly data?: Record<string, string>;
}

export class Kubelet {
  /** A folder with one script per running pod, named after the pod, that runs a command in it. */
  readonly execScripts: string;
  /**
   * The ids of all Raft clusters that a ready pod has ever belonged to. More than one means that the pods have split
   * into separate clusters.
   */
  readonly readyClusters = new Set<string>();
  /** The pods whose machines are down. */
  readonly #down = new Set<string>();
  readonly #pods = new Map<string, RunningPod>();
  readonly #test: CleanupScope;
  readonly #api: ApiServer;
  readonly #namespace: string;
  readonly #hosts: Hosts;
  readonly #freeHosts: number[];
  readonly #folder: string;
  #names = '';
  /** When a pod last started terminating, or was removed. */
  #endedAtMs = 0;

  constructor(t: CleanupScope, api: ApiServer, namespace: string, hosts: Hosts, free: number[]) {
    this.#test = t;
    this.#api = api;
    this.#namespace = namespace;
    this.#hosts = hosts;
    this.#freeHosts = free;
    this.#folder = temporaryFolder(t, 'pods');
    this.execScripts = join(this.#folder, 'entrances');
    mkdirSync(this.execScripts);
  }

  /** Runs pods until the test ends. */
  start(): void {
    const containers: (() => Promise<unknown>)[] = [];
    const scope = { after: (end: () => Promise<unknown>) => containers.push(end) };
    const stop = new AbortController();
    const rounds = (async () => {
      for (; !stop.signal.aborted; await pause(roundIntervalMs)) await this.#takeRound(scope);
    })();
    atEnd(this.#test, async () => {
      stop.abort();
      await rounds.finally(() => Promise.all(containers.map((end) => end())));
    });
  }

  /** The names of the ready pods, in order. */
  get ready(): string[] {
    return [...this.#pods].flatMap(([name, { isReady }]) => (isReady ? [name] : [])).sort();
  }

  logOf(name: string): string {
    return this.#pods.get(name)?.container.log ?? '';
  }

  addressOf(name: string): string {
    return this.#hosts.address(this.#running(name).host);
  }

  /** Kills the pods, and keeps them down until `powerOn`. */
  async powerOff(...names: string[]): Promise<void> {
    for (const name of names) this.#down.add(name);
    await Promise.all(names.map((name) => this.#running(name).container.stop('SIGKILL')));
    for (const name of names) this.#running(name).container.log = '';
  }

  powerOn(...names: string[]): void {
    for (const name of names) this.#down.delete(name);
  }

  /** Empties the volumes of pods that are down, without notifying Kubernetes. */
  wipe(...names: string[]): void {
    for (const { volume } of names.map((name) => this.#running(name))) {
      for (const file of readdirSync(volume)) rmSync(join(volume, file), { recursive: true });
    }
  }

  #running(name: string): RunningPod {
    const running = this.#pods.get(name);
    if (!running) throw new Error(`there is no pod ${name}`);
    return running;
  }

  #ask(method: string, path: string, body?: object): Promise<string> {
    return this.#api.ask(method, `/api/v1/namespaces/${this.#namespace}/${path}`, body);
  }

  async #list<T = Listed>(kind: string): Promise<T[]> {
    return JSON.parse(await this.#ask('GET', kind)).items;
  }

  async #takeRound(scope: CleanupScope): Promise<void> {
    const pods = await this.#list<Pod>('pods');
    const [claims, files] = await Promise.all([
      this.#list('persistentvolumeclaims'),
      this.#listFiles(),
    ]);
    for (const pod of pods) {
      if (pod.metadata.deletionTimestamp) await this.#end(pod);
      else if (!pod.spec.nodeName) await this.#admit(pod, claims);
    }
    await this.#publishNames();
    await Promise.all([...this.#pods.values()].map((pod) => this.#tend(pod, files, scope)));
  }

  async #listFiles(): Promise<MountedFiles> {
    const files = new Map<string, Record<string, string>>();
    for (const { metadata, data = {} } of await this.#list('configmaps'))
      files.set(`configmaps/${metadata.name}`, data);
    for (const { metadata, data = {} } of await this.#list('secrets')) {
      const decoded = Object.entries(data).map(([file, text]) => [file, atob(text)]);
      files.set(`secrets/${metadata.name}`, Object.fromEntries(decoded));
    }
    return files;
  }

  /**
   * Assigns a pod to a host once its PersistentVolumeClaim exists. A claim that was recreated under the same name gets
   * a new, empty volume.
   */
  async #admit(pod: Pod, claims: readonly Listed[]): Promise<void> {
    const { name, uid } = pod.metadata;
    const wanted = pod.spec.volumes.map((volume) => volume.persistentVolumeClaim?.claimName);
    const claim = claims.find(({ metadata }) => wanted.includes(metadata.name))?.metadata;
    if (!claim || claim.deletionTimestamp) return;
    const binding = { metadata: { name, uid }, target: { name: 'machine' } };
    if (JSON.parse(await this.#ask('POST', `pods/${name}/binding`, binding)).code !== 201) return;
    const host = this.#freeHosts.shift();
    if (host === undefined) throw new Error(`no host is left for ${name}`);
    const volume = join(this.#folder, claim.uid);
    const container = new Container(pod, join(this.#folder, uid), volume, this.#hosts.on(host));
    const fresh = { startedAtMs: -restartMsMin, isReady: null, isEnding: false };
    this.#pods.set(name, { pod, host, volume, container, ...fresh });
  }

  async #end({ metadata: { name, uid } }: Pod): Promise<void> {
    const running = this.#pods.get(name);
    if (running) {
      if (!running.isEnding) {
        void running.container.stop('SIGTERM');
        this.#endedAtMs = performance.now();
      }
      running.isEnding = true;
      rmSync(join(this.execScripts, name), { force: true });
      if (running.container.isRunning || performance.now() < this.#endedAtMs + removalMsMin) return;
      this.#endedAtMs = performance.now();
      this.#pods.delete(name);
      this.#freeHosts.push(running.host);
    }
    await this.#ask('DELETE', `pods/${name}`, { gracePeriodSeconds: 0, preconditions: { uid } });
  }

  /**
   * Publishes the DNS names. The client Service resolves to the last ready pod, which is the most
   * likely to have formed a second cluster.
   */
  async #publishNames(): Promise<void> {
    const names: Record<string, number> = {};
    for (const [name, { host }] of this.#pods)
      names[`${name}.leto ${name}.leto.${this.#namespace}.svc.cluster.local`] = host;
    for (const name of this.ready) names['leto-client'] = this.#running(name).host;
    if (JSON.stringify(names) !== this.#names) await this.#hosts.name(names);
    this.#names = JSON.stringify(names);
  }

  async #tend(running: RunningPod, files: MountedFiles, scope: CleanupScope): Promise<void> {
    const { container, pod, volume, isEnding } = running;
    const { name } = pod.metadata;
    container.project(files);
    if (running.isReady === null && !isEnding)
      symlinkSync(container.execScript, join(this.execScripts, name));
    const isDue = performance.now() >= running.startedAtMs + restartMsMin;
    if (!container.isRunning && !isEnding && !this.#down.has(name) && isDue) {
      running.startedAtMs = performance.now();
      container.start(scope);
    }
    const isReady = !isEnding && (await probe(pod, this.addressOf(name))) && container.isRunning;
    if (isReady)
      this.readyClusters.add(JSON.parse(readFileSync(join(volume, 'node.json'), 'utf8')).clusterId);
    if (isReady === running.isReady) return;
    running.isReady = isReady;
    const conditions = [{ type: 'Ready', status: isReady ? 'True' : 'False' }];
    await this.#ask('PATCH', `pods/${name}/status`, { status: { phase: 'Running', conditions } });
  }
}

function probe({ spec }: Pod, host: string): Promise<boolean> {
  const [{ ports, readinessProbe }] = spec.containers;
  const { path, port: portName, httpHeaders = [] } = readinessProbe.httpGet;
  const port = ports.find(({ name }) => name === portName)?.containerPort;
  const headers = Object.fromEntries(httpHeaders.map(({ name, value }) => [name, value]));
  const signal = AbortSignal.timeout(probeMsMax);
  return new Promise((resolve) => {
    get({ host, port, path, headers, signal, agent: false }, (answer) => {
      resolve(answer.resume().statusCode === 200);
    }).on('error', () => resolve(false));
  });
}
