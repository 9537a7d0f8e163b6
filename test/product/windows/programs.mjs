/**
 * Runs the programs of the installed package for user-checks.mjs. It must not import other files of
 * this repository.
 */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

const waitMsMax = 60_000;
let nextPort = Number(process.env.FIRST_PORT);

/** Returns the first of `count` ports that no other check uses. */
export function takePorts(count) {
  nextPort += count;
  return nextPort - count;
}

/** Resolves with the first truthy result of `look`. It retries after an error too. */
export async function until(what, look) {
  const endMs = Date.now() + waitMsMax;
  let last;
  while (Date.now() < endMs) {
    try {
      last = await look();
      if (last) return last;
    } catch (error) {
      last = error;
    }
    await pause(100);
  }
  assert.fail(`waited in vain for ${what}: ${last}`);
}

/** A user with an empty home folder, which is also the working directory. */
export class User {
  home = mkdtempSync(resolve('user-'));
  temporary = join(this.home, 'tmp');
  #children = [];

  constructor(t) {
    mkdirSync(this.temporary);
    t.after(async () => {
      await this.run('leto-cluster', 'down', '--all');
      await Promise.all(this.#children.map((child) => child.end()));
    });
  }

  /**
   * Starts Node. The child collects its output in `output`, and `end()` kills it as the Task
   * Manager would.
   */
  startNode(...words) {
    const { home, temporary } = this;
    const folders = { HOME: home, USERPROFILE: home, TMPDIR: temporary, TEMP: temporary };
    const env = { ...process.env, ...folders, LETO_CLUSTER_HOME: '', NO_COLOR: '1' };
    const stdio = ['ignore', 'pipe', 'pipe'];
    const child = spawn(process.execPath, words.map(String), { cwd: home, env, stdio });
    child.output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text) => (child.output += text));
    child.ended = once(child, 'close').then(([code]) => ({ code, output: child.output }));
    child.end = () => {
      child.kill('SIGKILL');
      return child.ended;
    };
    this.#children.push(child);
    return child;
  }

  start(program, ...words) {
    return this.startNode(resolve(`node_modules/leto-cluster/bin/${program}.js`), ...words);
  }

  run(program, ...words) {
    return this.start(program, ...words).ended;
  }

  /** Runs a program that must succeed, and resolves with its output. */
  async succeed(program, ...words) {
    const { code, output } = await this.run(program, ...words);
    assert.equal(code, 0, `${program} ${words.join(' ')}: ${output}`);
    return output.trim();
  }

  verb(...words) {
    return this.succeed('leto-cluster', ...words);
  }

  async status() {
    return JSON.parse(await this.verb('status', '--json'));
  }
}
