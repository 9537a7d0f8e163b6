/**
 * Generates the part of the public API report that lists what a running leader with one peer exposes to clients on its
 * RESP and HTTP ports.
 */

import type { Redis } from 'ioredis';
import { allCommands } from '../../../src/core/kv/index.ts';

/** INFO sections whose field names depend on past activity. */
const changingSections = /^(Commandstats|Errorstats|Latencystats|Keyspace)\b/;

/**
 * Internal commands, which COMMAND does not list. Nodes of earlier releases forward them to the leader, so the leader
 * must still answer them.
 */
const internalCommands = [...allCommands()]
  .filter((spec) => spec.internalTo)
  .map(({ name }) => name);

/** Returns lines for the commands, the fields of INFO and RAFT STATUS, and the parameters of CONFIG. */
export async function respLines(client: Redis): Promise<string[]> {
  const commands = (await client.call('command')) as [name: string, ...unknown[]][];
  const subcommands = await Promise.all(commands.map(([name]) => subcommandsOf(client, name)));
  // Read the subcommands from COMMAND LIST too. HELP omits those that always return an error, but clients may rely on
  // that error.
  const described = ((await client.call('command', 'list')) as string[])
    .filter((name) => name.includes('|'))
    .map((name) => `command ${name.replace('|', ' ').toUpperCase()}`);
  const answers = await Promise.all(
    internalCommands.map((name) => client.call(name).catch(String)),
  );
  const internal = internalCommands.filter((_, at) => !/unknown command/.test(`${answers[at]}`));
  const sections = String(await client.call('info', 'everything')).split(/^# /m);
  const info = sections
    .filter((section) => !changingSections.test(section))
    .flatMap((section) => section.match(/^\w+(?=:)/gm) ?? []);
  const status = (await client.call('raft', 'status')) as unknown[];
  const [peer = []] = status[status.indexOf('peers') + 1] as unknown[][];
  const config = (await client.call('config', 'get', '*')) as unknown[];
  return [
    ...commands.map(([name]) => `command ${name.toUpperCase()}`),
    ...internal.map((name) => `command ${name.toUpperCase()}`),
    ...new Set([...subcommands.flat(), ...described]),
    ...info.map((field) => `INFO field ${field}`),
    ...keysOf(status).map((field) => `RAFT STATUS field ${field}`),
    ...keysOf(peer).map((field) => `RAFT STATUS field peers[].${field}`),
    ...keysOf(config).map((name) => `CONFIG parameter ${name}`),
  ].sort();
}

/** The commands that list their subcommands in reply to HELP. */
const containers =
  /^(acl|client|cluster|command|config|debug|function|latency|memory|module|object|pubsub|raft|script|sentinel|slowlog|xgroup|xinfo)$/i;

async function subcommandsOf(client: Redis, command: string): Promise<string[]> {
  if (!containers.test(command)) return [];
  const help = (await client.call(command, 'help').catch(() => [])) as string[];
  const name = command.toUpperCase();
  const words = help.flatMap((line) => line.replace(`${name} `, '').match(/^[A-Z][A-Z-]+\b/) ?? []);
  return [...new Set(words)].map((word) => `command ${name} ${word}`);
}

function keysOf(pairs: readonly unknown[]): unknown[] {
  return pairs.filter((_, at) => at % 2 === 0);
}

/**
 * Returns lines for the routes and the metrics. The paths come from `source`, the text of the
 * routes file. The running node reports which methods each path allows.
 */
export async function httpLines(port: number, source: string): Promise<string[]> {
  const ask = async (method: string, path: string) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method });
    return { allowed: response.headers.get('allow')?.split(', '), text: await response.text() };
  };
  const lines = [];
  for (const path of source.match(/(?<=')\/[\w/]+(?=')/g) ?? []) {
    const { allowed = [] } = await ask('PATCH', path);
    lines.push(...allowed.map((method) => `route ${path.replace(/\/$/, '/<key>')} ${method}`));
  }
  const parameters = source.match(/(?<=parameters\.get\(')\w+/g) ?? [];
  const metrics = (await ask('GET', '/metrics')).text.match(/(?<=^# TYPE )leto_.*/gm) ?? [];
  return [
    ...new Set([
      ...lines,
      ...parameters.map((name) => `query parameter ${name}`),
      ...metrics.map((metric) => `metric ${metric}`),
    ]),
  ].sort();
}
