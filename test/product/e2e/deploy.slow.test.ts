/**
 * Tests the systemd and Compose files in `deploy` under the conditions they are meant for. The
 * Kubernetes manifest is tested in kubernetes.nightly.test.ts.
 */

import assert from 'node:assert/strict';
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { LetoProcess, secretFlags, until } from '../../helpers/leto.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { root } from '../style/source-files.ts';
import { Hosts, withoutHosts } from './hosts.ts';

const run = promisify(execFile);

function deployed(name: string): string {
  return readFileSync(join(root, 'deploy', name), 'utf8');
}

/** Resolves with the response's body and status code, or with an empty string if curl fails. */
async function curl(within: readonly string[], ...words: string[]): Promise<string> {
  const [program = '', ...rest] = [...within, 'curl', '--noproxy', '*', '-w', ' %{http_code}'];
  return (await run(program, [...rest, ...words]).catch(() => ({ stdout: '' }))).stdout;
}

test('systemd-analyze accepts deploy/leto.service', { skip: missing('systemd-analyze') }, (t) => {
  const unit = join(temporaryFolder(t), 'leto.service');
  writeFileSync(unit, deployed('leto.service'));
  const { status, stderr } = spawnSync('systemd-analyze', ['verify', unit], { encoding: 'utf8' });
  assert.deepEqual([status, stderr], [0, '']);
});

test("a cluster's first node rejoins after losing its disk, using the sample configuration deploy/leto.conf", {
  skip: missing('curl') || withoutHosts(),
}, async (t) => {
  const folder = temporaryFolder(t, 'machines');
  const at = (name: string) => join(folder, name);
  writeFileSync(at('secret'), 'the-password-of-this-test', { mode: 0o600 });
  const hosts = await Hosts.create(t, 3);
  for (const host of hosts.numbers) {
    const settings = deployed('leto.conf')
      .replace('id1', `id${host}`)
      .replace('10.0.0.2', hosts.address(host === 1 ? 2 : 1))
      .replaceAll('10.0.0.1', hosts.address(host))
      .replaceAll(/\/etc\/leto\/(password|secret)/g, at('secret'));
    writeFileSync(at(`${host}.conf`), settings);
  }
  const start = (host: number, ...more: string[]) => {
    const flags = ['-config', at(`${host}.conf`), '-raftdir', at(`data${host}`), ...more];
    return new LetoProcess(t, flags, { within: hosts.on(host) });
  };
  const ask = (path: string, expected: RegExp) => {
    const words = ['--location-trusted', '-u', ':the-password-of-this-test'];
    const url = `http://${hosts.address(1)}:4001${path}`;
    return until(async () => expected.test(await curl([], ...words, url)));
  };
  const init = start(1, '-init');
  assert.equal(await init.ended(), 0, init.log);
  for (const host of hosts.numbers) appendFileSync(at(`${host}.conf`), `cluster-id ${init.stdout}`);
  const [first, ...others] = hosts.numbers.map((host) => start(host));
  for (const other of others) await other.waitForLog(/has joined/);
  await ask('/set?key=balance&value=100', / 200$/);

  await first?.end('SIGKILL');
  rmSync(at('data1'), { recursive: true });
  const again = start(1);
  await again.waitForLog(/has lost its data.*has joined/s);
  await ask('/get?key=balance', /^100 200$/);

  const leave = ['-h', hosts.address(1), '-p', '5379', 'leave', 'id1'];
  const env = { ...process.env, REDISCLI_AUTH: 'the-password-of-this-test' };
  await until(async () => /OK|no such voter/.test((await run('redis-cli', leave, { env })).stdout));
  await ask('/readyz', / 503$/);
});

test('/healthz and a password-protected /metrics accept any Host header, except on a loopback address', {
  skip: missing('curl') || withoutHosts(),
}, async (t) => {
  const folder = temporaryFolder(t, 'names');
  writeFileSync(join(folder, 'password'), 'the-password-of-this-test', { mode: 0o600 });
  const hosts = await Hosts.create(t, 2);
  const protections = [[], ['-password-file', join(folder, 'password'), ...secretFlags(t)]];
  const nodes = protections.map((protection, at) => {
    const flags = ['-id', 'id1', '-raftdir', join(folder, `${at}`), '-http', '0.0.0.0:4001', '-v'];
    return new LetoProcess(t, [...flags, '-insecure', ...protection], { within: hosts.on(at + 1) });
  });
  for (const node of nodes) await node.waitForLog(/won the election/);
  const statuses = async (host: number, address: string, name: string) => {
    const words = ['-o', '/dev/null', '-H', `Host: ${name}:4001`];
    const password = host === 2 ? ['-u', ':the-password-of-this-test'] : [];
    const ask = (path: string) =>
      curl(hosts.on(host), ...words, ...password, `http://${address}:4001/${path}`);
    return (await Promise.all(['healthz', 'metrics', 'status'].map(ask))).join('').trim();
  };
  const [open, guarded] = [hosts.address(1), hosts.address(2)];
  assert.equal(await statuses(1, open, open), '200 200 200');
  assert.equal(await statuses(1, open, 'any.example'), '200 403 403');
  assert.equal(await statuses(2, guarded, 'any.example'), '200 200 403');
  assert.equal(await statuses(2, '127.0.0.1', 'any.example'), '403 403 403');
  assert.equal(await statuses(2, '127.0.0.1', guarded), '403 403 403');
});

test('only one service in compose.yaml builds the Docker image, and no service pulls the image', {
  skip: missing('docker-compose'),
}, () => {
  const words = ['--file', join(root, 'deploy/compose.yaml'), 'config', '--format', 'json'];
  const { services } = JSON.parse(execFileSync('docker-compose', words, { encoding: 'utf8' }));
  const images = Object.values<Record<string, unknown>>(services).map(
    (service) => `${service.image} ${service.pull_policy} ${'build' in service}`,
  );
  assert.deepEqual(images, ['leto never true', 'leto never false', 'leto never false']);
});

test('.gitignore and .dockerignore cover the secret files of compose.yaml', {
  skip: missing('git'),
}, () => {
  const files = [...deployed('compose.yaml').matchAll(/^ {4}file: (.+)$/gm)];
  assert.equal(files.length, 2);
  const ignored = readFileSync(join(root, '.dockerignore'), 'utf8').split('\n');
  for (const path of files.map(([, name]) => `deploy/${name}`)) {
    assert.equal(spawnSync('git', ['check-ignore', path], { cwd: root }).status, 0, path);
    assert.ok(ignored.includes(path), path);
  }
});

test('the image tag in kubernetes.yaml matches the version in package.json', () => {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  assert.equal(/image: (.*)/.exec(deployed('kubernetes.yaml'))?.[1], `leto:${version}`);
});
