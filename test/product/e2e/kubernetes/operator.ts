/** Simulates an operator who types the manual's kubectl commands in one Kubernetes namespace. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual, promisify } from 'node:util';
import { until } from '../../../helpers/leto.ts';
import { type CleanupScope, temporaryFolder } from '../../../helpers/resources.ts';
import { readDocument } from '../../docs/documents.ts';
import { blocksOf, commandsOf } from '../../docs/markdown.ts';
import { root } from '../../style/source-files.ts';
import type { Hosts } from '../hosts.ts';
import type { ApiServer } from './api-server.ts';
import { shellWords } from './container.ts';
import { Kubelet } from './kubelet.ts';

const run = promisify(execFile);
const manual = 'docs/operating/deploy.md';
const commandMsMax = 90_000;

export class Operator {
  readonly kubelet: Kubelet;
  /** The working directory. Its `deploy` is a link to the repository's folder. */
  readonly folder: string;

  /** The pods run on all `hosts` but the first. */
  constructor(t: CleanupScope, api: ApiServer, namespace: string, hosts: Hosts) {
    this.kubelet = new Kubelet(t, api, namespace, hosts, hosts.numbers.slice(1));
    this.kubelet.start();
    this.folder = temporaryFolder(t, 'operator');
    symlinkSync(join(root, 'deploy'), join(this.folder, 'deploy'));
    mkdirSync(join(this.folder, 'bin'));
    // A kubectl wrapper that handles `exec` itself, because the API server would pass it on to a real kubelet, and
    // there is none.
    const kubectl = `#!/bin/sh
      export PATH=${shellWords([process.env.PATH ?? ''])}
      [ "$1" = exec ] || exec ${shellWords(api.kubectl)} --namespace=${namespace} "$@"
      if [ "$2" = -i ]; then shift; else exec </dev/null; fi
      pod=$2; shift 3
      exec ${shellWords([this.kubelet.execScripts])}/"$pod" "$@"`;
    writeFileSync(join(this.folder, 'bin/kubectl'), kubectl, { mode: 0o700 });
  }

  /**
   * Runs a shell command line and resolves with its output. Rejects if any part of a pipe fails.
   */
  async type(line: string): Promise<string> {
    const env = { PATH: `${join(this.folder, 'bin')}:${process.env.PATH}`, HOME: this.folder };
    const options = { cwd: this.folder, env, timeout: commandMsMax };
    return (await run('bash', ['-o', 'pipefail', '-c', line], options)).stdout.trim();
  }

  /** Runs a block of commands from a section of the manual, and checks the documented output. */
  async follow(heading: string, block = 0): Promise<void> {
    for (const { words, output } of documentedCommands(heading, block)) {
      const printed = await this.type(words);
      if (output.length > 0) assert.equal(printed, output.join('\n'), words);
    }
  }

  redis(pod: string, command: string): Promise<string> {
    const line = `REDISCLI_AUTH=$(cat /etc/leto-secret/password) redis-cli -p 5379 ${command}`;
    return this.type(`kubectl exec ${pod} -- sh -c '${line}'`);
  }

  /** Repeats the command until the reply matches, because an election may make it fail. */
  async untilReply(pod: string, command: string, expected: RegExp): Promise<void> {
    await until(async () => expected.test(await this.redis(pod, command).catch(String)));
  }

  untilReady(...pods: string[]): Promise<void> {
    return until(() => isDeepStrictEqual(this.kubelet.ready, pods));
  }

  untilSays(pod: string, pattern: RegExp): Promise<void> {
    return until(() => pattern.test(this.kubelet.logOf(pod)));
  }

  replicas(): Promise<string> {
    return this.type('kubectl get statefulset/leto -o jsonpath={.spec.replicas}');
  }
}

/** Returns the commands of a block in the manual's section whose heading starts with `heading`. */
export function documentedCommands(heading: string, number = 0, page = manual) {
  const section = readDocument(page)
    .split(/^#+ /m)
    .find((text) => text.startsWith(heading));
  const block = blocksOf(page, section ?? '')[number];
  assert.ok(block, `${page} has no block ${number} under "${heading}"`);
  return commandsOf(block);
}
