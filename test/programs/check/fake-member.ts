/**
 * A fake cluster member that holds keys and a log, and can misreport them. fake-node.ts is the
 * server that it runs on.
 */

import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  type Reply,
} from '../../../src/core/base/index.ts';
import { findCommand } from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { FakeNode } from './fake-node.ts';

/** False values that a fake member reports about itself. */
export interface FalseReport {
  readonly term?: number;
  readonly firstLogIndex?: number;
  /** Makes the member report `command` for the log entry at `index`, instead of the real command. */
  readonly forged?: { readonly index: number; readonly command: string };
}

/** Answers commands as a node of a cluster does, but replicates nothing. */
export class FakeMember {
  readonly machine = newMachine();
  readonly log: string[] = [];
  readonly id: string;
  readonly #falseReport: FalseReport;

  constructor(id: string, falseReport: FalseReport = {}) {
    this.id = id;
    this.#falseReport = falseReport;
  }

  listen(): Promise<FakeNode> {
    return FakeNode.listen((args) => this.answer(args));
  }

  answer([name = '', ...args]: readonly string[]): Reply {
    if (name === 'RAFT') return args[0] === 'STATUS' ? this.#raftStatus() : this.#entries(args);
    if (name === 'SET') this.log.push(`SET ${args.join(' ')}`);
    return findCommand(name)?.run(this.machine.store, args, 0) ?? errorReply('ERR unknown command');
  }

  get #firstLogIndex(): number {
    return this.#falseReport.firstLogIndex ?? 1;
  }

  #raftStatus(): Reply {
    const last = integerReply(this.log.length);
    const term = integerReply(this.#falseReport.term ?? 1);
    const facts: readonly (readonly [string, Reply])[] = [
      ['id', bulkReply(this.id)],
      ['term', term],
      ['votedFor', bulkReply('n1')],
      ['lastLogIndex', last],
      ['lastLogTerm', term],
      ['commitIndex', last],
      ['lastApplied', last],
      ['firstLogIndex', integerReply(this.#firstLogIndex)],
      ['voters', arrayReply(['n1', 'n2', 'n3'].map(bulkReply))],
    ];
    return arrayReply(facts.flatMap(([fact, value]) => [bulkReply(fact), value]));
  }

  #entries([, from, to]: readonly string[]): Reply {
    const { forged } = this.#falseReport;
    const kept = this.log.map((command, at) => ({ index: at + 1, command }));
    const asked = kept.filter(
      ({ index }) => index >= Number(from) && index <= Number(to) && index >= this.#firstLogIndex,
    );
    return arrayReply(
      asked.map(({ index, command }) => {
        const shown = forged?.index === index ? forged.command : command;
        return arrayReply([
          integerReply(index),
          integerReply(1),
          bulkReply(shown),
          bulkReply('applied'),
        ]);
      }),
    );
  }
}
