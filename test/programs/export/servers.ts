/** The real Redis servers and the cluster between which the tests move data. */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { Redis } from 'ioredis';
import { reservePorts } from '../../helpers/ports.js';
import { Program } from '../../helpers/program.js';
import { atEnd, type Ending, endWithTest, temporaryFolder } from '../../helpers/resources.js';
import { steadyFlags } from '../../helpers/timing.js';

interface TestServer {
  readonly port: number;
  readonly url: string;
  readonly client: Redis;
}

/** The client waits until the port is open. */
function serverAt(t: Ending, port: number): TestServer {
  const client = new Redis({
    port,
    host: '127.0.0.1',
    protocol: 2,
    stringNumbers: true,
    enableReadyCheck: false,
    maxRetriesPerRequest: null,
    retryStrategy: () => 20,
  });
  client.on('error', () => {});
  atEnd(t, () => client.disconnect());
  return { port, url: `redis://127.0.0.1:${port}`, client };
}

/** `flags` come first, so they may begin with a configuration file. */
export async function startRedis(t: Ending, ...flags: string[]): Promise<TestServer> {
  const port = await reservePorts(1);
  const own = ['--port', `${port}`, '--bind', '127.0.0.1', '--save', ''];
  const options = { cwd: temporaryFolder(t), stdio: 'ignore' } as const;
  endWithTest(t, spawn('redis-server', [...flags, ...own], options));
  const server = serverAt(t, port);
  await server.client.ping();
  return server;
}

export async function startProgram(t: Ending, ...flags: string[]) {
  const program = Program.create(t);
  const port = await reservePorts(3);
  const up = ['up', '-d', '--port', `${port}`, '--follower', 'proxy', ...steadyFlags, ...flags];
  const { code, stderr } = await program.run(...up);
  assert.equal(code, 0, stderr);
  const succeeds = async (...args: string[]) => {
    const outcome = await program.run(...args);
    assert.equal(outcome.code, 0, outcome.stderr);
    return outcome;
  };
  const fails = async (pattern: RegExp, ...args: string[]) => {
    const outcome = await program.run(...args);
    assert.match(outcome.stderr, pattern);
    assert.notEqual(outcome.code, 0);
    return outcome;
  };
  return { program, succeeds, fails, cluster: serverAt(t, port), secondPort: port + 1 };
}
