/** Mistakes in the paper's section 8, and in the rule of Figure 2 on when a leader answers a client. */

import { after, before, field, harmful, harmless, type PaperRule, remove, within } from './rule.ts';
import { clientRequest, leaderAppend, restoreAtStart } from './solution-text.ts';

const isNoLeader = "if (this.role !== 'leader') {";
const answersClient = "if (this.role === 'leader')\n";
const isFirstCopy = '!this.applied.has(command.client)';
const remember = 'this.applied.add(command.client);';
const readValue = 'this.store.get(command.key) ?? null';
const answer = `this.send(command.client, { type: 'ClientReply', ok: true, value: ${readValue} });`;
const isLogged =
  'this.log.slice(this.snapshotIndex + 1).some((entry) => entry.command?.client === command.client)';

function answerAtOnceIf(condition: string) {
  return before(leaderAppend, `if (${condition}) return ${answer}`);
}

export const clientRules: readonly PaperRule[] = [
  {
    says: 'Only a leader takes a command, and it answers once it has applied that command.',
    variants: [
      harmful('candidate-takes-command', [
        isNoLeader,
        `if (this.role === 'candidate') { this.log.push({ command, term: this.currentTerm }); this.persist('log'); return; } ${isNoLeader}`,
      ]),
      harmful(
        'write-acknowledged-when-appended',
        after(leaderAppend, `if (command.op === 'set') ${answer}`),
      ),
      harmful(
        'waiting-client-found-by-index',
        field('waiting', 'new Map()'),
        after(leaderAppend, 'this.waiting.set(this.lastLogIndex, command.client);'),
        [answersClient, 'if (this.waiting.has(this.lastApplied))\n'],
        [
          "command.client, { type: 'ClientReply', ok: true",
          "this.waiting.get(this.lastApplied), { type: 'ClientReply', ok: true",
        ],
      ),
      harmless(
        'followers-answer-too',
        'Every node that applies a command computes the same answer.',
        remove(answersClient),
      ),
    ],
  },
  {
    says: 'A command that a client sends again takes effect once, and is answered each time.',
    variants: [
      harmful('repeat-applied-again', [isFirstCopy, 'true']),
      harmful(
        'repeat-detected-only-on-arrival',
        [isFirstCopy, 'true'],
        answerAtOnceIf('this.applied.has(command.client)'),
      ),
      harmful('only-leader-remembers-clients', before(remember, "if (this.role === 'leader')")),
      harmful(
        'clients-persisted-without-the-store',
        after(remember, "this.custom = [...this.applied]; this.persist('custom');"),
        after(restoreAtStart, 'this.applied = new Set(this.custom);'),
      ),
      harmful('only-last-client-remembered', before(remember, 'this.applied.clear();')),
      harmful(
        'repeat-detected-by-key-and-value',
        [isFirstCopy, '!this.applied.has([command.key, command.value].join())'],
        [remember, 'this.applied.add([command.key, command.value].join());'],
      ),
      harmful(
        'repeat-not-answered',
        before("if (command.op === 'set' &&", 'if (this.applied.has(command.client)) continue;'),
      ),
      harmful(
        'repeat-in-log-acknowledged-at-once',
        answerAtOnceIf(`command.op === 'set' && ${isLogged}`),
      ),
      harmless(
        'applied-repeat-acknowledged-at-once',
        'A write that this node has applied is committed.',
        answerAtOnceIf('this.applied.has(command.client)'),
      ),
    ],
  },
  {
    says: 'A read sees every acknowledged write, so the leader must be up to date and still in office.',
    variants: [
      harmful(
        'any-node-reads-locally',
        after(clientRequest, `if (command.op === 'get') return ${answer}`),
      ),
      harmful('leader-reads-locally', answerAtOnceIf("command.op === 'get'")),
      harmful(
        'leader-reads-locally-after-own-commit',
        answerAtOnceIf("command.op === 'get' && this.mayCommit(this.commitIndex)"),
      ),
      harmful(
        'value-read-when-request-arrives',
        field('reads', 'new Map()'),
        within(
          `const value = ${readValue};`,
          '= ',
          '= this.reads.has(command.client) ? this.reads.get(command.client) : ',
        ),
        after(leaderAppend, `this.reads.set(command.client, ${readValue});`),
      ),
      harmful('empty-value-read-as-missing', within(readValue, '??', '||')),
    ],
  },
];
