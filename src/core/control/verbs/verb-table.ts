/**
 * Every subcommand (verb) of `leto-cluster`. The CLI, the UI's prompt and its echo of each action, lessons, completion,
 * `--help` and docs/reference/verbs.md all read this table.
 *
 * To add a verb, add its entry and follow the compiler's errors. For `intentVerb` they lead to the
 * type `Intent`, and then to the code that carries it out in a real and in a simulated cluster. For
 * `shellVerb` they lead to src/programs/cli/cluster/program.ts.
 */

import { assertPresent, badOption } from '../../base/index.ts';
import { type DiskFault, diskFaultTypes } from '../events/disk-fault.ts';
import { checkDiskIntent, checkLinkIntent, checkTimeIntent } from '../intents/check-intent.ts';
import { defaultClusterName, type Intent } from '../intents/intents.ts';
import { anyNumber, durationInMs, ratio, share } from '../values/quantities.ts';
import { shownWord } from '../values/shown-words.ts';
import {
  anyWord,
  fileName,
  flag,
  nodeList,
  nodeName,
  nodeOr,
  oneOf,
  option,
  optional,
  repeated,
  required,
} from './fields.ts';
import { type IntentVerb, intentVerb, mappedVerb, shellVerb, type Verb } from './verb-forms.ts';

/** Options that every verb takes in a shell, before or after its name. */
export const sharedOptions = {
  name: option('--name <cluster>', "the cluster's name", anyWord, defaultClusterName),
  json: flag('--json', 'print one JSON document, or one JSON object per line for streams'),
  noColor: flag('--no-color', 'print without colours, as with NO_COLOR in the environment'),
};

const force = flag('--force', 'even if the reachable voters are no majority afterwards');
const nodeOrLeader = required('node', 'a node or `leader`', nodeOr('leader'));
const nodeOrAll = required('node', 'a node or `all`', nodeOr('all'));
const anyNodes = required('node', 'a node, `leader` or `all`', nodeOr('leader', 'all'));
const linkEnds = {
  from: required('a', 'a node', nodeName),
  to: required('b', 'another node', nodeName),
};
const heldMessage = required('message', 'its number, as the terminal UI shows it', anyWord);

const table = [
  shellVerb('up', {
    group: 'run',
    summary: 'starts a cluster and shows it in the terminal UI',
    examples: [
      'up',
      'up -n 5 --data-dir ./data',
      'up -d --name demo --port 6400',
      'up --web',
      'up --json --election-timeout 1000-2000',
      'up --record run.jsonl',
    ],
  }),
  shellVerb('down', {
    group: 'run',
    summary: 'stops the cluster and keeps its data',
    examples: ['down', 'down --all'],
  }),
  shellVerb('destroy', {
    group: 'run',
    summary: 'stops the cluster and deletes its data',
    examples: ['destroy'],
  }),
  shellVerb('ps', { group: 'run', summary: 'lists your clusters', examples: ['ps'] }),
  shellVerb('send', {
    group: 'run',
    summary: 'sends Redis commands to a node, as redis-cli does',
    examples: [
      'send leader set greeting hello',
      'send n2 "raft reads local; get greeting"',
      'send leader "set big <1000 bytes>" --repeat 60',
    ],
  }),
  intentVerb('add', {
    group: 'run',
    summary: 'starts a new node and adds it to the cluster',
    fields: {
      learner: flag('--learner', 'the node receives the log, but has no vote until it is promoted'),
      force,
    },
    examples: ['add', 'add --learner'],
  }),
  intentVerb('promote', {
    group: 'run',
    summary: 'turns a learner that has caught up into a voter',
    fields: { target: required('node', 'a learner', nodeName), force },
    examples: ['promote n4'],
  }),
  intentVerb('remove', {
    group: 'run',
    summary: 'removes a node from the cluster',
    fields: { target: nodeOrLeader, force },
    examples: ['remove n4', 'remove leader'],
  }),
  intentVerb('transfer', {
    group: 'run',
    summary: 'transfers leadership to a node, with TimeoutNow',
    fields: {
      target: optional(
        'node',
        'a voter, or `any` follower that can take over',
        nodeOr('any'),
        'any',
      ),
    },
    examples: ['transfer', 'transfer n2'],
  }),
  intentVerb('snapshot', {
    group: 'run',
    summary: 'writes a snapshot and discards the log entries before it',
    fields: { target: anyNodes },
    examples: ['snapshot n2', 'snapshot all'],
  }),
  shellVerb('backup', {
    group: 'run',
    summary: 'writes all keys to a file while clients are served',
    examples: ['backup monday.leto', 'backup monday.leto --node n2 --force'],
  }),
  shellVerb('restore', {
    group: 'run',
    summary: 'creates the data of a new cluster from a backup',
    examples: ['restore monday.leto --data-dir ./data', 'up --data-dir ./data'],
  }),
  shellVerb('export', {
    group: 'run',
    summary: 'copies all data to a Redis server or to a file of commands',
    examples: ['export redis://localhost:6379', 'export data.resp --force'],
  }),
  shellVerb('import', {
    group: 'run',
    summary: 'copies all data from a Redis server or from an exported file',
    examples: ['import redis://localhost:6379', 'import data.resp --join :5379'],
  }),

  intentVerb('kill', {
    group: 'break',
    summary: 'kills a node immediately, whatever it is doing',
    fields: { target: anyNodes },
    examples: ['kill leader', 'kill n2', 'kill all'],
  }),
  intentVerb('stop', {
    group: 'break',
    summary: 'stops a node gracefully',
    fields: { target: nodeOrLeader },
    examples: ['stop leader', 'stop n2'],
  }),
  intentVerb('restart', {
    group: 'break',
    summary: 'starts a dead node again, with the same data and port',
    fields: { target: nodeOrAll },
    examples: ['restart n2', 'restart all'],
  }),
  intentVerb('pause', {
    group: 'break',
    summary: 'freezes a node, like a long garbage collection',
    fields: { target: anyNodes },
    examples: ['pause leader', 'pause n2', 'pause all'],
  }),
  intentVerb('resume', {
    group: 'break',
    summary: 'resumes a paused node',
    fields: { target: nodeOrAll },
    examples: ['resume n2', 'resume all'],
  }),
  intentVerb('cut', {
    group: 'break',
    summary: 'cuts the link between two nodes',
    fields: { ...linkEnds, oneWay: flag('--one-way', 'lose only what <a> sends to <b>') },
    check: checkLinkIntent,
    examples: ['cut n1 n2', 'cut n1 n2 --one-way'],
  }),
  intentVerb('partition', {
    group: 'break',
    summary: 'splits the nodes into groups that cannot reach each other',
    fields: {
      groups: repeated(
        'groups',
        'nodes separated by commas; unlisted nodes form one more group',
        nodeList,
      ),
    },
    check: checkLinkIntent,
    examples: ['partition n1,n2 n3,n4,n5', 'partition n1'],
  }),
  intentVerb('isolate', {
    group: 'break',
    summary: 'cuts all links of a node',
    fields: { target: nodeOrLeader },
    examples: ['isolate leader', 'isolate n3'],
  }),
  intentVerb('link', {
    group: 'break',
    summary: 'makes a link lossy or slow',
    fields: {
      ...linkEnds,
      oneWay: flag('--one-way', 'change only the direction from <a> to <b>'),
      drop: option(
        '--drop <share>',
        'the share of messages that are lost, as in 0.3 or 30%',
        share,
        0,
      ),
      delayMs: option(
        '--delay <ms>',
        'how long each message takes, as in 100 or 2s',
        durationInMs,
        0,
      ),
      jitterMs: option(
        '--jitter <ms>',
        'the maximum of a random extra delay, which can reorder messages',
        durationInMs,
        0,
      ),
    },
    check: checkLinkIntent,
    examples: [
      'link n1 n2 --drop 0.3',
      'link n1 n2 --delay 100 --jitter 20',
      'link n1 n2 --delay 1000 --one-way',
    ],
  }),
  mappedVerb('heal', {
    group: 'break',
    summary: 'clears the faults of all links, or of one',
    fields: {
      from: optional('a', 'a node; name both ends or neither', nodeName),
      to: optional('b', 'another node: heal only the link between the two', nodeName),
    },
    toIntent({ from, to }) {
      if (from === undefined) return { type: 'heal' };
      if (to !== undefined) return { type: 'heal', between: [from, to] };
      throw badOption(
        `${shownWord(from)} has links to all other nodes; name the other end too, or no node to heal all links`,
      );
    },
    toValues: ({ between }) => ({ from: between?.[0], to: between?.[1] }),
    check: checkLinkIntent,
    examples: ['heal', 'heal n1 n2'],
  }),
  mappedVerb('disk', {
    group: 'break',
    summary: "breaks or repairs a node's disk",
    fields: {
      target: required('node', 'a node', nodeName),
      fault: required('fault', `one of ${diskFaultTypes.join(', ')}`, oneOf(diskFaultTypes)),
      ms: optional('ms', 'with slow: how many milliseconds longer each write takes', durationInMs),
    },
    toIntent: ({ target, fault, ms }) => ({ type: 'disk', target, fault: toDiskFault(fault, ms) }),
    toValues: ({ target, fault }) => ({
      target,
      fault: fault.type,
      ms: fault.type === 'slow' ? fault.delayMs : undefined,
    }),
    check: checkDiskIntent,
    examples: [
      'disk n2 slow 100',
      'disk n2 full',
      'disk n2 failing',
      'disk n2 lying',
      'disk n2 ok',
    ],
  }),
  intentVerb('undo', {
    group: 'break',
    summary: 'undoes the last fault that still has an effect',
    fields: {},
    examples: ['undo'],
  }),

  intentVerb('speed', {
    group: 'time',
    summary: 'sets the speed of time: 1 is real time, 0 stops it',
    fields: { factor: required('factor', '0, or from 0.01 to 1; 10% is 0.1', ratio) },
    check: checkTimeIntent,
    examples: ['speed 0.1', 'speed 0', 'speed 1'],
  }),
  intentVerb('step', {
    group: 'time',
    summary: 'while time is stopped: runs the next held message or timer',
    fields: { count: optional('count', 'how many to run, one after the other', anyNumber, 1) },
    check: checkTimeIntent,
    examples: ['step', 'step 10'],
  }),
  intentVerb('run', {
    group: 'time',
    summary: 'while time is stopped: runs one message or timer out of turn',
    fields: {
      event: required(
        'event',
        'the number of a held message, as the terminal UI shows it, or a node for its next timer',
        { ...anyWord, nodes: 'maybe' },
      ),
    },
    examples: ['run 12', 'run n2'],
  }),
  intentVerb('lose', {
    group: 'time',
    summary: 'while time is stopped: drops one held message',
    fields: { event: heldMessage },
    examples: ['lose 12'],
  }),
  intentVerb('delay', {
    group: 'time',
    summary: 'while time is stopped: puts one held message behind the others',
    fields: { event: heldMessage },
    examples: ['delay 12'],
  }),
  intentVerb('timeout', {
    group: 'time',
    summary: "makes a node's election timer expire now",
    fields: { target: required('node', 'a running node that is not the leader', nodeName) },
    examples: ['timeout n2'],
  }),
  intentVerb('align', {
    group: 'time',
    summary: 'splits a vote: all election timers expire at the same instant',
    fields: {},
    examples: ['align'],
  }),

  shellVerb('status', {
    group: 'look',
    summary: 'shows the state of all nodes',
    examples: ['status', 'status --json'],
  }),
  shellVerb('attach', {
    group: 'look',
    summary: 'opens the terminal UI on a running cluster',
    examples: ['attach', 'attach --watch', 'attach --web', 'attach --join :5379'],
  }),
  shellVerb('events', {
    group: 'look',
    summary: 'shows what happened in the cluster and why, oldest first',
    examples: ['events', 'events -f --json'],
  }),
  shellVerb('log', {
    group: 'look',
    summary: "shows the entries of a node's Raft log",
    examples: ['log n1', 'log n1 --from 10 --to 20', 'log n2 --json'],
  }),
  shellVerb('logs', {
    group: 'look',
    summary: "shows a node's log messages, oldest first",
    examples: ['logs n1', 'logs n2 -f', 'logs n1 --json'],
  }),
  shellVerb('why', {
    group: 'look',
    summary: 'explains what happened to a log entry',
    examples: ['why', 'why 57', 'why 57 --node n1', 'why 57 --json'],
  }),
  mappedVerb('record', {
    group: 'look',
    summary: 'records a running cluster, for `replay` and `report`',
    fields: {
      file: optional('file', 'a new file', fileName),
      stop: flag('--stop', 'end the recording'),
    },
    toIntent({ file, stop }) {
      if (file === undefined) return { type: 'record', isOn: !stop };
      if (!stop) return { type: 'record', isOn: true, file };
      throw badOption('give a file to record to, or --stop to end the recording');
    },
    toValues: ({ isOn, file }) => ({ file: isOn ? file : undefined, stop: !isOn }),
    examples: ['record run.jsonl', 'record --stop'],
  }),
  shellVerb('replay', {
    group: 'look',
    summary: 'plays a recording in the terminal UI or the browser',
    examples: [
      'replay run.jsonl',
      'replay run.jsonl --at 1m30s',
      'replay run.jsonl --web',
      'replay run.jsonl --json --at 34s',
    ],
  }),
  shellVerb('report', {
    group: 'look',
    summary: 'writes a recording as one self-contained HTML page',
    examples: [
      'report run.jsonl --out run.html',
      'report run.jsonl --out run.html --force',
      'report run.jsonl --out - > run.html',
    ],
  }),

  shellVerb('lesson', {
    group: 'teach',
    summary: 'runs a guided lesson on a real cluster and checks each step',
    examples: [
      'lesson list',
      'lesson election',
      'lesson election --web',
      'lesson lost-entry --auto --pace 20s',
      'lesson lost-entry --plain --report lost-entry.md',
      'lesson ./my-lesson.md',
    ],
  }),
  shellVerb('world', {
    group: 'teach',
    summary: 'shows a simulated cluster in the browser',
    examples: ['world', 'world --open', 'world --out world.html'],
  }),
  shellVerb('exercise', {
    group: 'teach',
    summary: 'answers exam questions about a table of logs',
    examples: [
      'exercise "n1: 1 1 2; n2: 1 1; n3: 1 3"',
      'exercise homework.md --json',
      'exercise --open',
    ],
  }),
  shellVerb('lab', {
    group: 'teach',
    summary: 'lets you write your own Raft, and grades it',
    examples: [
      'lab break --open',
      'lab init my-raft',
      'lab init my-raft --lang python',
      'lab check --stage election -- node raft.mjs',
      'lab up --web -- node raft.mjs',
    ],
  }),

  shellVerb('check', {
    group: 'measure',
    summary: 'injects faults under load and checks linearizability',
    examples: [
      'check',
      'check --seconds 60 --faults kill,partition --seed 7',
      'check --reads local --probe --history history.jsonl',
      'check --attach --name demo --faults none',
    ],
  }),
  shellVerb('stress', {
    group: 'measure',
    summary: 'inserts entries, then compares the logs and states of all nodes',
    examples: [
      'stress',
      'stress --entries 1000000 --clients 16 --batch 512',
      'stress -n 5 --transport tcp',
    ],
  }),
  shellVerb('bench', {
    group: 'measure',
    summary: 'measures throughput, latency, failover time and memory',
    examples: [
      'bench',
      'bench --seconds 10 --transport tcp',
      'bench --against 127.0.0.1:6379',
      'bench --save figures.jsonl',
    ],
  }),
] as const;

function toDiskFault(type: DiskFault['type'], delayMs: number | undefined): DiskFault {
  if (type !== 'slow') {
    if (delayMs === undefined) return { type };
    throw badOption(`${type} takes no milliseconds; only slow does`);
  }
  if (delayMs === undefined) throw badOption('slow takes milliseconds, as in slow 100');
  return { type, delayMs };
}

type TableEntry = (typeof table)[number];

export type ShellVerbName = Extract<TableEntry, { readonly type: 'shell' }>['name'];

export const verbs: readonly TableEntry[] = table;

export const intentVerbs: readonly IntentVerb<Intent['type']>[] = table.filter(
  (verb) => verb.type === 'intent',
);

export function findVerb(name: string): Verb | undefined {
  return verbs.find((verb) => verb.name === name);
}

export function verbOfIntent(intent: Intent): IntentVerb {
  // Compile-time check: this assignment fails if some `Intent` type has no subcommand in the table.
  const type: Extract<TableEntry, { readonly type: 'intent' }>['name'] = intent.type;
  return assertPresent(
    intentVerbs.find(({ name }) => name === type),
    'every intent has a verb',
  );
}
