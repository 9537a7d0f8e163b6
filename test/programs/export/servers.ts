/** The real Redis servers and the cluster between which the tests move data. */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { Redis } from 'ioredis';
import { encodeRequest, RequestDecoder, requestLimits } from '../../../src/node/resp/index.ts';
import {
  DataCopy,
  RedisServer,
  ServerSource,
  ServerTarget,
} from '../../../src/programs/export/index.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { atEnd, type CleanupScope, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';

interface TestServer {
  readonly port: number;
  readonly url: string;
  readonly client: Redis;
}

/** Creates a client that keeps retrying until the port is open. */
function serverAt(t: CleanupScope, port: number): TestServer {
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

/** Starts a redis-server. `flags` are its first arguments, so the first of them may be a configuration file. */
export async function startRedis(t: CleanupScope, ...flags: string[]): Promise<TestServer> {
  const port = await reservePorts(1);
  const own = ['--port', `${port}`, '--bind', '127.0.0.1', '--save', ''];
  const options = { cwd: temporaryFolder(t), stdio: 'ignore' } as const;
  endWithTest(t, spawn('redis-server', [...flags, ...own], options));
  const server = serverAt(t, port);
  await server.client.ping();
  return server;
}

export async function openServer(
  t: CleanupScope,
  port: number,
  label = 'it',
): Promise<RedisServer> {
  const login = { user: null, password: null, tls: null };
  const advice = { login: '', tls: '' };
  const server = await RedisServer.open({ host: '127.0.0.1', port, label, advice, ...login });
  atEnd(t, () => server.close());
  return server;
}

/** Copies between two ports. Returns the number of keys and the warnings, or the error. */
export async function copy(t: CleanupScope, from: number, to: number): Promise<string> {
  const options = { skipsUnsupported: false, onProgress: () => {} };
  try {
    const source = new ServerSource(await openServer(t, from), 0);
    const target = await ServerTarget.open(await openServer(t, to, 'the target'), true);
    const { keys, warnings } = await new DataCopy(source, target, options).run();
    return [`copied ${keys}`, ...warnings].join('; ');
  } catch (error) {
    return String(error);
  }
}

/** Returns the command to send instead of `line`, or null to send `line` unchanged. */
export type Rewrite = (line: string) => Promise<string[] | null> | string[] | null;

export function denying(pattern: RegExp): Rewrite {
  const denial = ['EVAL', "return {err='ERR not in your plan'}", '0'];
  return (line) => (pattern.test(line) ? denial : null);
}

/** Starts a proxy that changes commands, as a hosted service may, and returns its port. */
export async function startProxy(
  t: CleanupScope,
  serverPort: number,
  rewrite: Rewrite,
): Promise<number> {
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect({ port: serverPort, host: '127.0.0.1', noDelay: true });
    server.on('error', () => {}).pipe(client);
    const decoder = new RequestDecoder(requestLimits);
    const relay = async (chunk: Buffer) => {
      for (const words of decoder.decode(chunk).requests)
        server.write(encodeRequest((await rewrite(words.join(' '))) ?? words), 'latin1');
    };
    const close = () => server.destroy();
    client.forEach(relay).then(close, close);
  });
  const port = await reservePorts(1);
  await once(endWithTest(t, proxy).listen(port, '127.0.0.1'), 'listening');
  return port;
}

export async function startProgram(t: CleanupScope, ...flags: string[]) {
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
