/**
 * Runs a pod's command unchanged, as a container would: as the pod's user, with its volumes
 * mounted, in a network namespace, and on a read-only root that has this machine's programs and the
 * current build of `leto`.
 */

import { type ChildProcess, execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { type CleanupScope, endWithTest } from '../../../helpers/resources.ts';
import { root } from '../../style/source-files.ts';

/** The parts of a pod that the fake kubelet reads. */
export interface Pod {
  readonly metadata: { name: string; uid: string; deletionTimestamp?: string };
  readonly spec: {
    readonly nodeName?: string;
    readonly securityContext: { runAsUser: number; runAsGroup: number };
    readonly containers: readonly [ContainerSpec];
    readonly volumes: readonly PodVolume[];
  };
}

interface ContainerSpec {
  readonly command: readonly string[];
  readonly env: readonly { name: string; value?: string; valueFrom?: object }[];
  readonly ports: readonly { name: string; containerPort: number }[];
  readonly volumeMounts: readonly { name: string; mountPath: string }[];
  readonly readinessProbe: {
    httpGet: { path: string; port: string; httpHeaders?: { name: string; value: string }[] };
  };
}

interface PodVolume {
  readonly name: string;
  readonly configMap?: { name: string };
  readonly secret?: { secretName: string; defaultMode: number };
  readonly persistentVolumeClaim?: { claimName: string };
}

/** The files of each ConfigMap and Secret, by `configmaps/<name>` and `secrets/<name>`. */
export type MountedFiles = ReadonlyMap<string, Readonly<Record<string, string>>>;

/** Quotes words for the shell. */
export function shellWords(words: readonly string[]): string {
  return words.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ');
}

export class Container {
  /** A program that runs its arguments in this container. */
  readonly execScript: string;
  /** The command's output, accumulated across restarts. */
  log = '';
  readonly #pod: Pod;
  readonly #folder: string;
  #child: ChildProcess | null = null;

  /** `claim` is the folder of the pod's persistent volume. */
  constructor(pod: Pod, folder: string, claim: string, within: readonly string[]) {
    this.#pod = pod;
    this.#folder = folder;
    this.execScript = join(folder, 'enter');
    const { volumes, containers, securityContext } = pod.spec;
    const own = containers[0].volumeMounts.map(({ name, mountPath }) => {
      const isClaim = volumes.find((volume) => volume.name === name)?.persistentVolumeClaim;
      const source = isClaim ? claim : join(folder, name);
      fs.mkdirSync(source, { recursive: true });
      fs.chownSync(source, securityContext.runAsUser, securityContext.runAsGroup);
      return [source, mountPath] as const;
    });
    const script = [...mountLines(join(folder, 'root'), own), this.#chrootLine()].join('\n');
    const words = shellWords([...within, 'sh', '-ec', script, 'sh']);
    fs.writeFileSync(this.execScript, `#!/bin/sh\nexec ${words} "$@"\n`, { mode: 0o700 });
  }

  #chrootLine(): string {
    const { metadata, spec } = this.#pod;
    const { runAsUser, runAsGroup } = spec.securityContext;
    const variables = spec.containers[0].env.map(
      ({ name, value = '', valueFrom }) => `${name}=${valueFrom ? metadata.name : value}`,
    );
    const chroot = ['chroot', `--userspec=${runAsUser}:${runAsGroup}`, join(this.#folder, 'root')];
    const env = ['env', '-i', 'PATH=/opt/bin:/usr/bin:/bin', ...variables];
    return `exec ${shellWords([...chroot, ...env])} "$@"`;
  }

  /** Updates the mounted files of ConfigMaps and Secrets, each with an atomic rename. */
  project(files: MountedFiles): void {
    const { volumes, securityContext } = this.#pod.spec;
    for (const { name, configMap, secret } of volumes) {
      const source = secret ? `secrets/${secret.secretName}` : `configmaps/${configMap?.name}`;
      for (const [file, text] of Object.entries(files.get(source) ?? {})) {
        const [path, draft] = [join(this.#folder, name, file), join(this.#folder, 'draft')];
        if (fs.existsSync(path) && fs.readFileSync(path, 'utf8') === text) continue;
        fs.writeFileSync(draft, text, { mode: secret?.defaultMode ?? 0o644 });
        fs.chownSync(draft, 0, securityContext.runAsGroup);
        fs.renameSync(draft, path);
      }
    }
  }

  get isRunning(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null;
  }

  start(t: CleanupScope): void {
    this.#child = endWithTest(t, spawn(this.execScript, this.#pod.spec.containers[0].command));
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.on('data', (chunk) => {
        this.log += chunk;
      });
    }
  }

  async stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    if (this.#child && this.isRunning && this.#child.kill(signal)) await once(this.#child, 'exit');
  }
}

/**
 * Creates the container's root folder, and returns the shell commands that mount its contents. They run under `ip netns
 * exec`, so other processes do not see the mounts.
 */
function mountLines(top: string, volumes: readonly (readonly [string, string])[]): string[] {
  const system = ['/usr', '/bin', '/lib', '/lib64', '/etc/alternatives'].filter(fs.existsSync);
  // redis-cli may be installed outside /usr, together with its libraries.
  const redisCli = fs.realpathSync(execSync('command -v redis-cli', { encoding: 'utf8' }).trim());
  const image = [
    [dirname(dirname(redisCli)), '/opt/redis'],
    ...system.map((path) => [path, path] as const),
    [dirname(dirname(process.execPath)), '/opt/node'],
    [root, '/opt/leto'],
  ] as const;
  const writable = [['/proc', '/proc'], ['/dev', '/dev'], ...volumes] as const;
  for (const [, path] of [...image, ...writable]) fs.mkdirSync(top + path, { recursive: true });
  fs.mkdirSync(`${top}/opt/bin`);
  fs.symlinkSync('/opt/node/bin/node', `${top}/opt/bin/node`);
  fs.symlinkSync('/opt/redis/bin/redis-cli', `${top}/opt/bin/redis-cli`);
  fs.writeFileSync(`${top}/opt/bin/leto`, '#!/bin/sh\nexec node /opt/leto/bin/leto.js "$@"\n', {
    mode: 0o755,
  });
  fs.writeFileSync(`${top}/etc/nsswitch.conf`, 'hosts: files\n');
  fs.writeFileSync(`${top}/etc/hosts`, '');
  const bind = (options: string, [source, path]: readonly [string, string]) =>
    shellWords(['mount', '-n', '-o', options, source, top + path]);
  return [
    ...[...image, ['/etc/hosts', '/etc/hosts'] as const].map((mount) => bind('bind,ro', mount)),
    ...writable.map((mount) => bind('bind', mount)),
  ];
}
