/** Stages the scenes of failover-scenes.ts on one engine, through the primary port, and records what the clients get. */

import { connect, type Socket } from 'node:net';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import type { Cluster } from '../../../src/programs/library/index.ts';
import type { Words } from '../../core/fuzz/fuzz-target.ts';
import { until } from '../../helpers/leto.ts';
import { Changes } from '../../node/transport/changes.ts';
import {
  cachedSha,
  dataSetUp,
  type Scene,
  scriptProbes,
  serverSetUp,
  userScriptProbes,
} from './failover-scenes.ts';
import { type ReplyTree, replyText, splitReplies } from './reply-text.ts';

/** What the clients got in one scene. */
export interface Outcome {
  /** The replies after the fault. The last one answers a QUIT, unless the server has closed the connection. */
  readonly replies: readonly ReplyTree[];
  /** True if the fault closed the connection without a reply. The client then played the whole scene on a new one. */
  readonly hasReconnected: boolean;
  /** What other clients saw of the scene. */
  readonly seen: Sights;
  /** What the fault itself has left. Only the first scene after a fault reports it. */
  readonly survivors: Sights;
}

type Sights = Readonly<Record<string, string>>;

/** Sends pipelines, and keeps the replies even if the connection closes. */
class Client {
  readonly socket: Socket;
  readonly #changes = new Changes();
  readonly #replies: ReplyTree[] = [];

  constructor(url: string) {
    let rest = '';
    this.socket = connect({ port: Number(new URL(url).port), host: '127.0.0.1', noDelay: true });
    this.socket.setEncoding('latin1').on('error', () => {});
    this.socket.on('close', this.#changes.happened).on('data', (text: string) => {
      const split = splitReplies(rest + text);
      rest = split.rest;
      this.#replies.push(...split.replies);
      this.#changes.happened();
    });
  }

  get isClosedWithoutReply(): boolean {
    return this.socket.closed && this.#replies.length === 0;
  }

  send(commands: readonly Words[]): void {
    this.socket.write(commands.map((words) => encodeRequest(words)).join(''), 'latin1');
  }

  /** Returns the replies so far, once `areAll` holds or the connection has closed. */
  async take(areAll: (replies: readonly ReplyTree[]) => boolean): Promise<ReplyTree[]> {
    await this.#changes.until(() => this.socket.closed || areAll(this.#replies));
    return this.#replies.splice(0);
  }

  ask(commands: readonly Words[]): Promise<ReplyTree[]> {
    this.send(commands);
    return this.take(({ length }) => length >= commands.length);
  }
}

const subscriptions = [
  ['psubscribe', '__keyspace@*'],
  ['subscribe', 'news'],
  ['ssubscribe', 'news'],
];
/** Its keyspace event reaches each subscriber after all that the scene has caused. */
const endOfScene = ['set', 'end of scene', ''];
/** Shows the changes that have no keyspace event. */
const inspections = {
  keys: ['exists', 'string1', 'list1'],
  functions: ['fcall_ro', 'read', '0', 'ping'],
  scripts: ['script', 'exists', cachedSha],
  users: ['acl', 'users'],
};

/** The clients that are connected to one server, besides those of the scenes. */
interface Bystanders {
  readonly subscriber: Client;
  readonly operator: Client;
}

export class Stage {
  readonly cluster: Cluster;
  readonly #clients: Client[] = [];

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  /** Plays the scenes one at a time, on connections that were opened before `fault`. Each finds the same data. */
  async playAfter(scenes: readonly Scene[], fault: () => Promise<unknown>): Promise<Outcome[]> {
    const { clients, earlier } = await this.#prepare(scenes);
    await fault();
    await this.cluster.waitForReady();
    const later = await this.#bystanders();
    const hasStayed = (await earlier.operator.ask([['ping']])).length > 0;
    const all = [hasStayed ? earlier : await this.#bystanders(), later] as const;
    const survivors = { ...(await inspect(later.operator)), ...(await this.#probeScripts(all)) };
    await this.#restore(all, []);
    const untouched = JSON.stringify(await observe(all));
    const outcomes: Outcome[] = [];
    for (const [at, scene] of scenes.entries()) {
      let client = clients[at] as Client;
      const hasReconnected = client.isClosedWithoutReply;
      if (hasReconnected) client = await this.#begin(scene);
      if (hasReconnected && scene.blocked) await untilBlocked(later.operator, 1);
      client.send([...scene.after, ['quit']]);
      const replies = await lastReplies(client, scene, later.operator);
      const seen = await observe(all);
      outcomes.push({ replies, hasReconnected, seen, survivors: at === 0 ? survivors : {} });
      if (JSON.stringify(seen) !== untouched) await this.#restore(all, dataSetUp);
    }
    return outcomes;
  }

  /** Plays all scenes at once, when `fault` calls `play`. They share their data, so other clients are not observed. */
  async playDuring(
    scenes: readonly Scene[],
    fault: (play: () => void) => Promise<unknown>,
  ): Promise<Outcome[]> {
    const { clients } = await this.#prepare(scenes);
    await fault(() => {
      for (const [at, { after }] of scenes.entries()) clients[at]?.send([...after, ['quit']]);
    });
    await this.cluster.waitForReady();
    const operator = this.#connect();
    const outcomes: Outcome[] = [];
    for (const [at, scene] of scenes.entries()) {
      const replies = await lastReplies(clients[at] as Client, scene, operator);
      outcomes.push({ replies, hasReconnected: false, seen: {}, survivors: {} });
    }
    return outcomes;
  }

  close(): void {
    for (const { socket } of this.#clients.splice(0)) socket.destroy();
  }

  async #prepare(scenes: readonly Scene[]) {
    this.close();
    await this.cluster.reset();
    const earlier = await this.#bystanders();
    await untilBlocked(earlier.operator, 0);
    await earlier.operator.ask([...dataSetUp, ...serverSetUp]);
    const clients: Client[] = [];
    for (const scene of scenes) clients.push(await this.#begin(scene));
    await untilBlocked(earlier.operator, scenes.filter(({ blocked }) => blocked).length);
    await this.cluster.waitForReady();
    return { clients, earlier };
  }

  async #begin({ before, blocked }: Scene): Promise<Client> {
    const client = this.#connect();
    await client.ask([['ping'], ...before]);
    if (blocked) client.send([blocked.in]);
    return client;
  }

  /** Finds out who still has the script that was loaded before the fault. */
  async #probeScripts([earlier, later]: readonly [Bystanders, Bystanders]): Promise<Sights> {
    const textOf = async (client: Client, probes: readonly Words[]) =>
      (await client.ask(probes)).map(replyText).join(' ');
    const sights = {
      'scripts of an earlier client': await textOf(earlier.operator, scriptProbes),
      'scripts of a later client': await textOf(later.operator, scriptProbes),
      'scripts of a later user': await textOf(this.#connect(), userScriptProbes),
    };
    await later.operator.ask([['script', 'flush']]);
    const afterFlush = await textOf(earlier.operator, [inspections.scripts]);
    return { ...sights, 'scripts after a flush on the primary': afterFlush };
  }

  async #restore(all: readonly [Bystanders, Bystanders], data: readonly Words[]): Promise<void> {
    await all[0].operator.ask(serverSetUp);
    await all[1].operator.ask([...serverSetUp, ...data]);
    await observe(all);
  }

  async #bystanders(): Promise<Bystanders> {
    const [subscriber, operator] = [this.#connect(), this.#connect()];
    await Promise.all([subscriber.ask(subscriptions), operator.ask([['ping']])]);
    return { subscriber, operator };
  }

  #connect(url = this.cluster.primaryUrl): Client {
    const client = new Client(url);
    this.#clients.push(client);
    return client;
  }
}

async function untilBlocked(operator: Client, count: number): Promise<void> {
  const isReached = (replies: unknown) =>
    JSON.stringify(replies).includes(`blocked_clients:${count}\\r`);
  await until(async () => isReached(await operator.ask([['info', 'clients']])));
}

/** Ends the client's wait, if it is blocked, and returns all replies until its connection closes. */
async function lastReplies(client: Client, scene: Scene, operator: Client): Promise<ReplyTree[]> {
  if (scene.blocked) await operator.ask([scene.blocked.until]);
  return client
    .take(() => false)
    .catch((cause) => {
      throw new Error(`no end of ${scene.call.join(' ')}, ${scene.form}`, { cause });
    });
}

async function inspect(operator: Client): Promise<Sights> {
  const replies = await operator.ask(Object.values(inspections));
  const names = Object.keys(inspections);
  return Object.fromEntries(replies.map((reply, at) => [names[at], replyText(reply)]));
}

/** Returns what the bystanders have seen since the last call. The later ones are connected to the primary. */
async function observe([earlier, later]: readonly [Bystanders, Bystanders]): Promise<Sights> {
  const inspected = await inspect(later.operator);
  await later.operator.ask([endOfScene]);
  // Without a read, a follower learns of the commit only with the next heartbeat.
  const [scripts] = await earlier.operator.ask([inspections.scripts, ['dbsize']]);
  return {
    ...inspected,
    'earlier scripts': replyText(scripts as ReplyTree),
    'earlier subscriber': await channelsHeard(earlier.subscriber),
    'later subscriber': await channelsHeard(later.subscriber),
  };
}

/** The channels name the keys that were written. The events themselves are compared in key-events.slow.test.ts. */
async function channelsHeard(subscriber: Client): Promise<string> {
  const channelOf = (message: ReplyTree) =>
    'items' in message ? replyText(message.items.at(-2) as ReplyTree) : '';
  const isEnd = (channel: string) => channel.includes(`${endOfScene[1]}`);
  const messages = await subscriber.take((all) => all.map(channelOf).some(isEnd));
  const channels = new Set(messages.map(channelOf).filter((channel) => !isEnd(channel)));
  return [...channels].sort().join(' ');
}
