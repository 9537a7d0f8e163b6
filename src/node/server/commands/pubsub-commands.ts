/**
 * SUBSCRIBE, PUBLISH and related commands. A published message is sent to every reachable node, and
 * pubsub/subscriptions.ts delivers it to each node's own subscribers.
 */

import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  type Reply,
} from '../../../core/base/index.ts';
import { matchesGlob } from '../../../core/kv/index.ts';
import { peersOf } from '../../../core/raft/index.ts';
import type { Publication } from '../../transport/index.ts';
import type { NodeContext } from '../node-context.ts';
import { type SubscriptionKind, subscriptionsMax } from '../pubsub/subscriptions.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';
import { withSubcommands } from './subcommands.ts';

const tooManySubscriptions = errorReply(
  `ERR too many subscriptions: a client may have at most ${subscriptionsMax}`,
);

/** How the summaries name what a client subscribes to. */
const targets = {
  channel: 'the given channels',
  pattern: 'the given channel patterns',
  shard: 'the given shard channels',
};

function subscribeCommand(name: string, kind: SubscriptionKind): ServerCommand {
  return {
    name,
    arity: -2,
    group: 'pubsub',
    since: kind === 'shard' ? '7.0.0' : '2.0.0',
    summary: `Starts delivering to this connection what is published on ${targets[kind]}.`,
    channels: kind === 'pattern' ? 'patterns' : 'all',
    isAllowedWhileSubscribed: true,
    run: ({ connection, node }, names) => {
      const isTooMuch = connection.client.subscribed.size + names.length > subscriptionsMax;
      if (isTooMuch) return tooManySubscriptions;
      for (const channel of names) node.subscriptions.subscribe(connection, kind, channel);
      return null;
    },
  };
}

function unsubscribeCommand(name: string, kind: SubscriptionKind): ServerCommand {
  return {
    name,
    arity: -1,
    group: 'pubsub',
    since: kind === 'shard' ? '7.0.0' : '2.0.0',
    summary: `Ends this connection's subscriptions to ${targets[kind]}, or to all if none is given.`,
    isAllowedWhileSubscribed: true,
    run: ({ connection, node }, names) => {
      node.subscriptions.unsubscribe(connection, kind, names);
      return null;
    },
  };
}

function publishCommand(name: string, isSharded: boolean, summary: string): ServerCommand {
  return {
    name,
    inTransaction: 'queued',
    arity: 3,
    group: 'pubsub',
    since: isSharded ? '7.0.0' : '2.0.0',
    summary,
    categories: ['fast'],
    channels: 'first',
    isPausedWithWrites: true,
    run: ({ node, connection }, [channel = '', text = '']) => {
      if (!node.demotedPrimary.serves(connection.client))
        node.sendToPeers(publicationsFor(node, { isSharded, channel, text }));
      return integerReply(node.subscriptions.deliver({ isSharded, channel, text }));
    },
  };
}

/** Addresses a copy of a pub/sub message to every cluster member except this node. */
function publicationsFor(
  { settings, replica }: NodeContext,
  message: Pick<Publication, 'isSharded' | 'channel' | 'text'>,
): Publication[] {
  const { configuration, currentTerm: term } = replica.raftState;
  const from = settings.id;
  const peers = peersOf(configuration, from);
  return peers.map((to) => ({ type: 'Publish', from, to, term, ...message }));
}

function listNames(kind: SubscriptionKind) {
  return ({ node }: CommandContext, [pattern = '*']: Args): Reply => {
    const names = node.subscriptions.names(kind).filter((name) => matchesGlob(pattern, name));
    return arrayReply(names.map(bulkReply));
  };
}

function countListeners(kind: SubscriptionKind) {
  return ({ node }: CommandContext, names: Args): Reply =>
    arrayReply(
      names.flatMap((name) => [
        bulkReply(name),
        integerReply(node.subscriptions.countListeners(kind, name)),
      ]),
    );
}

const pubsubSubcommands = withSubcommands('pubsub', {
  channels: {
    argCount: { min: 0, max: 1 },
    help: ['[<pattern>]', 'Lists the channels that have a subscriber on this node.'],
    run: listNames('channel'),
  },
  numpat: {
    help: ['', "Counts the distinct patterns that this node's clients subscribe to."],
    run: ({ node }) => integerReply(node.subscriptions.names('pattern').length),
  },
  numsub: {
    argCount: { min: 0, max: subscriptionsMax },
    help: [
      '[<channel> ...]',
      "Counts each channel's subscribers on this node, leaving out patterns.",
    ],
    run: countListeners('channel'),
  },
  shardchannels: {
    argCount: { min: 0, max: 1 },
    help: ['[<pattern>]', 'Like CHANNELS, for shard channels.'],
    run: listNames('shard'),
  },
  shardnumsub: {
    argCount: { min: 0, max: subscriptionsMax },
    help: ['[<channel> ...]', 'Like NUMSUB, for shard channels.'],
    run: countListeners('shard'),
  },
});

export const pubsubCommands: readonly ServerCommand[] = [
  subscribeCommand('subscribe', 'channel'),
  subscribeCommand('psubscribe', 'pattern'),
  subscribeCommand('ssubscribe', 'shard'),
  unsubscribeCommand('unsubscribe', 'channel'),
  unsubscribeCommand('punsubscribe', 'pattern'),
  unsubscribeCommand('sunsubscribe', 'shard'),
  publishCommand(
    'publish',
    false,
    "Sends a message to a channel's subscribers on all reachable nodes, and counts those on this node.",
  ),
  publishCommand('spublish', true, 'Like PUBLISH, for a shard channel.'),
  {
    name: 'pubsub',
    since: '2.8.0',
    arity: -2,
    group: 'pubsub',
    summary: "Describes the subscriptions of this node's clients.",
    ...pubsubSubcommands,
  },
];
