/** Wrong nodes that work as long as the clients' commands are all different, short and promptly applied. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  failureLines,
  type LabCommand,
  type LabEntry,
  type LabNodeClass,
  type LabStage,
  type LabStep,
  labCommandText,
  likelyCause,
  randomTrialsOf,
} from '../../../src/lab/harness/index.ts';
import { CountedNodes, caught, searchStage } from './counted-nodes.ts';
import { electWith, runSteps, sendAppend, setAt } from './short-steps.ts';
import { RetryRaft, SnapshotRaft } from './snapshot-raft.ts';

type Write = Extract<LabCommand, { op: 'set' }>;

const isEqual = (a: LabCommand | null | undefined, b: LabCommand | null) =>
  labCommandText(a ?? null) === labCommandText(b);

/** Returns a node that skips a write if `isRepeat` says so, given the writes that have taken effect. */
function skipping(isRepeat: (write: Write, earlier: Write[]) => boolean): LabNodeClass {
  return class extends RetryRaft {
    earlier: Write[] = [];
    override apply(command: LabCommand): void {
      if (command.op === 'set' && !isRepeat(command, this.earlier)) {
        this.store.set(command.key, command.value);
        this.earlier.push(command);
      }
      if (this.role === 'leader') this.reply(command);
    }
  };
}

function storing(change: (value: string) => string): LabNodeClass {
  return class extends RetryRaft {
    override apply(command: LabCommand): void {
      super.apply(command.op === 'set' ? { ...command, value: change(command.value) } : command);
    }
  };
}

const comparesKeyAndValue = skipping((write, earlier) =>
  earlier.some((other) => isEqual(other, write)),
);

const bugs: Record<string, readonly [LabStage, LabNodeClass]> = {
  'a write that equals the stored value is acknowledged at once': [
    'replication',
    class extends RetryRaft {
      override onClientRequest(command: LabCommand): void {
        const isKnown = command.op === 'set' && this.store.get(command.key) === command.value;
        if (isKnown && this.role === 'leader') this.reply(command);
        else super.onClientRequest(command);
      }
    },
  ],
  'all clients that wait for an equal write are answered together': [
    'replication',
    class extends RetryRaft {
      override reply(applied: LabCommand): void {
        for (const { command } of this.log.slice(this.lastApplied))
          if (command && isEqual(command, applied)) super.reply(command);
      }
    },
  ],
  'entries are compared by their key and value, and not by their term': [
    'replication',
    class extends RetryRaft {
      override storeEntries(prevLogIndex: number, entries: readonly LabEntry[]): void {
        const isStored = ({ command }: LabEntry, at: number) =>
          isEqual(this.log[prevLogIndex + 1 + at]?.command, command);
        if (!entries.every(isStored)) super.storeEntries(prevLogIndex, entries);
      }
    },
  ],
  'a write takes effect only if its value is the highest so far': [
    'kv',
    skipping(({ key, value }, earlier) =>
      earlier.some((other) => other.key === key && Number(other.value) > Number(value)),
    ),
  ],
  'values are stored as numbers': ['kv', storing((value) => `${Number(value)}`)],
  'a value ends at its first space': ['kv', storing((value) => value.split(' ')[0] ?? '')],
  'a value has at most 255 characters': ['kv', storing((value) => value.slice(0, 255))],
  'an empty value is read as a missing one': [
    'kv',
    class extends RetryRaft {
      override reply({ client, key }: LabCommand): void {
        this.send(client, { type: 'ClientReply', ok: true, value: this.store.get(key) || null });
      }
    },
  ],
  'keys ignore case': [
    'kv',
    class extends RetryRaft {
      override apply(command: LabCommand): void {
        super.apply({ ...command, key: command.key.toLowerCase() });
      }
    },
  ],
  'a repeat is recognized by its key and value': ['retries', comparesKeyAndValue],
  'the client c1 is found in the name c10': [
    'retries',
    skipping(({ client }, earlier) => earlier.some((other) => other.client.includes(client))),
  ],
  'only the last 128 clients are remembered': [
    'retries',
    skipping(({ client }, earlier) => earlier.slice(-128).some((other) => other.client === client)),
  ],
  'a snapshot has only the last 128 clients': [
    'snapshots',
    class extends SnapshotRaft {
      override newSnapshot() {
        return { ...super.newSnapshot(), applied: [...this.applied].slice(-128) };
      }
    },
  ],
  'a snapshot leaves out empty values': [
    'snapshots',
    class extends SnapshotRaft {
      override newSnapshot() {
        const store = Object.fromEntries([...this.store].filter(([, value]) => value));
        return { ...super.newSnapshot(), store };
      }
    },
  ],
};

for (const [name, [stage, NodeClass]] of Object.entries(bugs)) {
  test(`the grader's ${stage} stage catches this bug: ${name}`, () => {
    assert.ok(new CountedNodes(NodeClass).run(searchStage(stage, 1)));
  });
}

test('the random trials send equal writes too', () => {
  const nodes = new CountedNodes(comparesKeyAndValue);
  const randomTrials = [1, 2, 3].flatMap((seed) => randomTrialsOf('retries', seed));
  assert.ok(randomTrials.some((trial) => nodes.run(trial())));
});

test('a report tells an equal write from a retry, and names the skipped write as the cause', () => {
  const failure = caught(comparesKeyAndValue, 'retries', 1)?.failure;
  assert.ok(failure);
  assert.match(
    failureLines(failure).join('\n'),
    /Another client sends SET x 1.*cause.*skipped SET x 1 at index 3, although it is the first command of the client c3/s,
  );
});

test('a node that applies a retry twice is not blamed for skipping an equal write', () => {
  const steps: LabStep[] = [
    ...electWith('n1', 'n2'),
    ...['1', '2', '1'].flatMap((value) => [setAt('n1', value), sendAppend('n1', 'n2')]),
    { type: 'retry', node: 'n1', key: 'x', value: '2' },
    { type: 'get', node: 'n1', key: 'x' },
    sendAppend('n1', 'n2'),
  ];
  const { records, harms } = runSteps(steps);
  assert.ok(harms[0]);
  assert.match(likelyCause(records, harms[0])?.text ?? '', /^n1 applied SET x 2 at index 4/);
});

test('a report quotes a value that is empty or has spaces', () => {
  const texts = ['1', '', 'a b'].map((value) =>
    labCommandText({ client: 'c1', op: 'set', key: 'x', value }),
  );
  assert.deepEqual(texts, ['SET x 1', 'SET x ""', 'SET x "a b"']);
});
