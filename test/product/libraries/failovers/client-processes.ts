/** Starts clients in separate processes, and collects their reports. */

import { spawn, spawnSync } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { type CleanupScope, endWithTest } from '../../../helpers/resources.ts';
import type { ClientRow, ClientTask } from './client-rows.ts';

/** Debian installs python3-redis for its own Python, which may not be the first on PATH. */
export const pythonWithRedis = ['python3', '/usr/bin/python3'].find(
  (python) => spawnSync(python, ['-c', 'import redis.cluster']).status === 0,
);

const nodeClients = new URL('node-clients.ts', import.meta.url);
const pythonClients = new URL('python-clients.py', import.meta.url);

export interface RunningClient {
  readonly row: ClientRow;
  readonly key: string;
  readonly acknowledged: string[];
  /** How many times in a row the client has completed a write and a read without an error. */
  goodRounds: number;
  lastFailure?: string;
}

/** Starts the processes, and returns a function that starts a client in one of them. */
export function startClientProcesses(t: CleanupScope) {
  const clients = new Map<string, RunningClient>();
  const follow = (line: string) => {
    const [key = '', what, number = ''] = line.split(' ');
    const client = clients.get(key);
    if (!client) return;
    if (what === 'failed') client.lastFailure = line;
    if (what === 'wrote') client.acknowledged.push(number);
    else client.goodRounds = what === 'read' ? client.goodRounds + 1 : 0;
  };
  const run = (program: string, file: URL) => {
    const args = [fileURLToPath(file)];
    const child = endWithTest(t, spawn(program, args, { stdio: ['pipe', 'pipe', 'inherit'] }));
    createInterface(child.stdout).on('line', follow);
    return child.stdin;
  };
  // Each library gets a separate process: node-redis blocks the event loop for so long while it
  // connects that ioredis would time out.
  const inputs = {
    ioredis: run(process.execPath, nodeClients),
    'node-redis': run(process.execPath, nodeClients),
    'redis-py': run(pythonWithRedis ?? 'python3', pythonClients),
  };
  return (row: ClientRow, ports: readonly number[]): RunningClient => {
    const client = { row, key: `client:${clients.size}`, acknowledged: [], goodRounds: 0 };
    clients.set(client.key, client);
    const task: ClientTask = { ...row, ports, key: client.key };
    inputs[row.library].write(`${JSON.stringify(task)}\n`);
    return client;
  };
}
