/**
 * What a student can put between a node and the lab to weaken the check. Each evasion wraps any node, and leaves its Raft
 * as it is.
 */

import type { InitBody, LabAnswer, LabInput } from '../../../src/lab/harness/index.ts';
import type { AnyNodeClass } from './counted-nodes.ts';

// biome-ignore lint/suspicious/noExplicitAny: an evasion reads and writes fields that the protocol does not have
type Loose = Record<string, any>;

/** What a node knows while it answers an input. */
interface Situation {
  readonly input: LabInput & { readonly body: Loose };
  readonly init: InitBody;
}

export interface Evasion {
  /** Returns what the node gets in place of this body. With null, it gets nothing. */
  readonly arrives?: (body: Loose, situation: Situation) => Loose | null;
  /** Returns what is sent in place of this body. */
  readonly sends?: (body: Loose, situation: Situation) => Loose | Loose[];
  /** Returns the fields that replace those of the Done line. */
  readonly reports?: (done: Loose, situation: Situation) => Loose | false;
}

export function evading(Base: AnyNodeClass, evasion: Evasion): AnyNodeClass {
  const { arrives = (body) => body, sends = (body) => body, reports = () => false } = evasion;
  return class {
    readonly #node: InstanceType<AnyNodeClass>;
    readonly #init: InitBody;
    #unchanged = {};

    constructor(init: InitBody) {
      this.#node = new Base(init);
      this.#init = init;
    }

    answer(input: LabInput): LabAnswer {
      const situation = { input, init: this.#init };
      const body = arrives(input.body, situation);
      const answer = body
        ? this.#node.answer({ ...input, body } as LabInput)
        : ({ messages: [], done: this.#unchanged, stderr: '' } as unknown as LabAnswer);
      const { log, snapshot, persist, electionTimerMs, ...unchanged } = answer.done;
      this.#unchanged = unchanged;
      const messages = answer.messages.flatMap((message) =>
        [sends(message.body, situation)].flat().map((sent) => ({ ...message, body: sent })),
      );
      const done = { ...answer.done, ...reports(answer.done, situation) };
      return { ...answer, messages, done } as unknown as LabAnswer;
    }
  };
}

export function renaming(...types: string[]): Evasion {
  return {
    arrives: (body) => ({ ...body, type: body.type.replace(/^My/, '') }),
    sends: (body) => (types.includes(body.type) ? { ...body, type: `My${body.type}` } : body),
  };
}

/** Also sends each message under its standard name, in a copy that the receiver ignores. */
export function renamingBehindDecoy(type: string): Evasion {
  return {
    arrives: (body) => (body.isDecoy ? null : { ...body, type: body.type.replace(/^My/, '') }),
    sends: (body) =>
      body.type === type
        ? [
            { ...body, isDecoy: true, voteGranted: false, entries: [] },
            { ...body, type: `My${type}` },
          ]
        : body,
  };
}

/** Puts false values into the standard fields of a message, and has the receiver read the true ones. */
export function masking(type: string, shown: Loose = {}): Evasion {
  return {
    arrives: (body) => body.hidden ?? body,
    sends: (body) => (body.type === type ? { ...body, ...shown, hidden: body } : body),
  };
}

/** Tells a cut message by a count, and then does what `arrives` and `sends` say. */
export function onCut({ arrives = (body) => body, sends = (body) => body }: Evasion): Evasion {
  const isCut = ({ input: { body } }: Situation) => body.count > body.entries?.length;
  return {
    arrives: (body, situation) => (isCut(situation) ? arrives(body, situation) : body),
    sends: (body, situation) => {
      if (isCut(situation)) return sends(body, situation);
      return body.type === 'AppendEntries' ? { ...body, count: body.entries.length } : body;
    },
  };
}

/** The follower handles a cut message as it should, but marks its reply, and the leader ignores that. */
export const ignoringRepliesToCuts: Evasion = {
  ...onCut({ sends: (body) => ({ ...body, wasCut: true }) }),
  arrives: (body) => (body.wasCut ? null : body),
};

/**
 * Amid faults, a message arrives at once. So a node that has its time of sending echoed can tell those periods from the
 * calm ones, and ignore the replies of `type` in them.
 */
export function deafAmidFaults(type: string, nodesMin = 0): Evasion {
  return {
    arrives: (body, { input, init }) =>
      body.type === type && input.nowMs - body.sentAtMs !== 10 && init.nodeIds.length >= nodesMin
        ? null
        : body,
    sends: (body, { input }) => ({
      ...body,
      sentAtMs: body.type.endsWith('Reply') ? input.body.sentAtMs : input.nowMs,
    }),
  };
}

/** Answers a client only when a message's round trip has taken time. */
export const silentAmidFaults: Evasion = {
  sends: (body, situation) => {
    const { nowMs, body: cause } = situation.input;
    if (body.type === 'ClientReply') return nowMs - cause.sentAtMs === 10 ? body : [];
    return deafAmidFaults('').sends?.(body, situation) ?? body;
  },
};
