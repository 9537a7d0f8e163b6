/**
 * Checks the doc comments of the public library: each member has an example that compiles, and
 * lists its errors.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Api } from '../../../tools/site/api-pages.ts';
import { compile } from './compile-blocks.ts';

const members = (await Api.read()).members();

/** These methods succeed whatever goes wrong, so they have no errors to document. */
const neverFail = /\.(close|\[asyncDispose\])$/;

/** Declares the variables that the examples use without defining them. */
const surroundings = `
import { createWorld, foldTelemetry, isReady, leaderOf, replayWorld, type ClusterView, type World } from 'leto-cluster/world';
import { connectCluster, startCluster, type Cluster, type ClusterNode, type Endpoint } from 'leto-cluster';
import { Redis } from 'ioredis';
import { newMemoryDisk, nodeId, Raft, type Entry, type LogIndex, type MemoryDisk, type Message, type NodeId, type Persist, type RaftOptions, type Ready } from 'leto-cluster/raft';
import { findCommand, machineOn, Replica, type ClockMark, type CommandSpec, type ReplicaOptions, type StateMachine } from 'leto-cluster/replica';
import { checkLab, replayLab } from 'leto-cluster/lab';
declare const cluster: Cluster, endpoint: Endpoint, node: ClusterNode, old: ClusterNode, world: World, before: ClusterView;
declare const t: { after(end: () => Promise<void>): void };
declare const raft: Raft, disk: MemoryDisk, options: RaftOptions & ReplicaOptions, ready: Ready, persist: Persist;
declare const entry: Entry, from: LogIndex, message: Message, ids: readonly NodeId[], nowMs: number, command: object;
declare const replica: Replica, machine: StateMachine, spec: CommandSpec, mark: ClockMark;
`;

test('every public function and method of the library has a doc comment with an example', () => {
  assert.ok(members.length > 0);
  const silent = members.filter(({ summary, examples }) => !summary || examples.length === 0);
  assert.deepEqual(silent.map(({ name }) => name).sort(), []);
});

test('every async library method except close() lists its errors in its doc comment', () => {
  const silent = members.filter(({ isAsync, throws }) => isAsync && throws.length === 0);
  assert.deepEqual(
    silent.map(({ name }) => name).filter((name) => !neverFail.test(name)),
    [],
  );
});

test("every example in the library's doc comments compiles in strict mode", () => {
  const examples = members.flatMap(({ name, examples }) =>
    examples.map((code, at) => {
      const lines = code.split('\n').filter((line) => !/^(```|import )/.test(line));
      return `async function example${at}() { /* ${name} */ ${lines.join('\n')}\n}`;
    }),
  );
  const text = examples.map((code) => `{ ${code} }`).join('\n');
  const block = { file: 'examples', line: 1, language: 'ts', use: { type: 'none' } } as const;
  const complaints = compile({ ...block, text: `${surroundings}\n${text}` });
  assert.deepEqual(complaints, [], text);
});

test("TypeScript users can import the types of a cluster's state and of the simulator's query results", () => {
  const named = `
import type * as leto from 'leto-cluster';
import type * as worlds from 'leto-cluster/world';
declare const view: leto.ClusterView, world: worlds.World;
export const shown: {
  act: leto.Act | null; faults: leto.ArmedFaults; links: readonly leto.FaultyLink[];
  held: readonly leto.HeldEvent[]; notes: readonly leto.MessageNote[]; nodes: readonly leto.NodeView[];
} = { ...view, act: null };
export const log: worlds.LogAnswer = world.ask({ type: 'log', node: 'n1', from: null, to: null });
export const keys: worlds.KeysAnswer = world.ask({ type: 'keys', node: 'n1', prefix: '', max: 1 });
export const lines: worlds.LinesAnswer = world.ask({ type: 'lines', node: 'n1' });
export const why: worlds.EntryHistory = world.ask({ type: 'why', node: null, index: 1 });
export const reply: worlds.Reply | null = world.request('leader', 'GET a').reply;`;
  const block = { file: 'names', line: 1, language: 'ts', use: { type: 'none' } } as const;
  assert.deepEqual(compile({ ...block, text: named }), []);
});
