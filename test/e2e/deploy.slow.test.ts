/** The files of the folder `deploy`: what they start runs, under the conditions that they are for. */

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { LetoProcess, until } from '../helpers/leto.js';
import { connectTo } from '../helpers/load.js';
import { temporaryFolder } from '../helpers/resources.js';
import { missing } from '../helpers/tools.js';
import { root } from '../style/source-files.js';
import { Hosts, withoutHosts } from './hosts.js';

function deployed(name: string): string {
  return readFileSync(join(root, 'deploy', name), 'utf8');
}

/** Returns the text of a file in the ConfigMap of the pods. */
function configured(name: string): string {
  const [, text = ''] = deployed('kubernetes.yaml').split(`\n  ${name}: |\n`);
  const lines = text.split('\n');
  const end = lines.findIndex((line) => !line.startsWith('    '));
  return lines
    .slice(0, end)
    .map((line) => `${line.slice(4)}\n`)
    .join('');
}

test('systemd accepts the unit', { skip: missing('systemd-analyze') }, (t) => {
  const unit = join(temporaryFolder(t), 'leto.service');
  writeFileSync(unit, deployed('leto.service').replace('/usr/local/bin/leto', process.execPath));
  const { status, stderr } = spawnSync('systemd-analyze', ['verify', unit], { encoding: 'utf8' });
  assert.deepEqual([status, stderr], [0, '']);
});

test('pods begin together, come back at another address, and are replaced when their data is lost', {
  skip: withoutHosts(),
}, async (t) => {
  const folder = temporaryFolder(t, 'pods');
  const at = (name: string) => join(folder, name);
  const password = 'a password of this test';
  writeFileSync(at('password'), password, { mode: 0o600 });
  // Prints the flags with which the container would run `leto`.
  mkdirSync(at('bin'));
  writeFileSync(at('bin/leto'), '#!/bin/sh\nprintf "%s\\n" "$@"\n');
  chmodSync(at('bin/leto'), 0o700);
  const hosts = await Hosts.create(t, 4);
  const start = (pod: string, host: number, JOIN = '') => {
    const settings = configured('leto.conf')
      .replace('/data', at(pod))
      .replaceAll(/\/etc\/leto-secret\/\w+/g, at('password'));
    const ownFolder = at(`settings of ${pod}`);
    mkdirSync(ownFolder, { recursive: true });
    writeFileSync(join(ownFolder, 'leto.conf'), settings);
    const script = configured('start.sh').replace('/etc/leto', `"${ownFolder}"`);
    const env = { PATH: `${at('bin')}:${process.env.PATH}`, POD_NAME: pod, JOIN };
    const flags = execFileSync('sh', ['-c', script], { env, encoding: 'utf8' });
    return new LetoProcess(t, flags.trimEnd().split('\n'), { within: hosts.on(host) });
  };
  const ask = async (host: number, name: string, ...args: string[]) => {
    const client = connectTo(t, 5379, { password, host: hosts.address(host) });
    try {
      await client.connect();
      return await client.call(name, ...args);
    } catch (error) {
      return (error as Error).message;
    } finally {
      client.disconnect();
    }
  };
  const answers = (host: number, expected: unknown, name: string, ...args: string[]) =>
    until(async () => (await ask(host, name, ...args)) === expected);

  const names = {
    'leto-0.leto': 1,
    'leto-1.leto': 2,
    'leto-2.leto': 3,
    'leto-3.leto': 3,
    'leto-client': 1,
  };
  await hosts.name(names);
  const pods = ['leto-0', 'leto-1', 'leto-2'].map((pod, at) => start(pod, at + 1));
  for (const host of [1, 2, 3]) await answers(host, 'OK', 'set', `key${host}`, 'value');

  await pods[2]?.end('SIGTERM');
  await hosts.name({ ...names, 'leto-2.leto': 4 });
  start('leto-2', 4);
  await answers(4, 'value', 'get', 'key1');

  await pods[1]?.end('SIGKILL');
  rmSync(at('leto-1'), { recursive: true });
  await answers(4, 'OK', 'leave', 'leto-1');
  const replaced = start('leto-1', 2, 'leto-client:5379');
  await replaced.says(/leto-1 has joined/);
  await answers(2, 'value', 'get', 'key3');
  await start('leto-3', 3, 'leto-client:5379').says(/-advertise|has joined/);
});
