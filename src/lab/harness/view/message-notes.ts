/** Converts the lab's messages into the summaries and rates that the UIs show. */

import { unreachable, withVisibleControls } from '../../../core/base/index.ts';
import {
  type MessageFields,
  type MessageNote,
  nodeId,
  type TrafficReport,
} from '../../../core/control/index.ts';
import { type Envelope, isCustomBody, type PaperBody, type PeerBody } from '../cluster/protocol.ts';
import { customDetails } from './custom-text.ts';

/** A message summary lists the terms of at most this many entries. */
const entryTermsMax = 8;
/** Message rates are computed from the last `rateMs`, counting at most `countedMax` messages per node. */
const rateMs = 1000;
const countedMax = 2000;

export function noteOfMessage(
  { src, dest, body }: Envelope<PeerBody>,
  isLost: boolean,
): MessageNote {
  const type = withVisibleControls(body.type) as MessageNote['type'];
  const hasTerm = typeof body.term === 'number' && Number.isInteger(body.term) && body.term > 0;
  const term = (hasTerm ? body.term : 0) as MessageNote['term'];
  const note = { from: nodeId(src), to: nodeId(dest), type, term, isLost };
  if (isCustomBody(body)) return { ...note, details: customDetails(body), isCustom: true };
  const [details, fields] = described(body);
  return { ...note, details, fields };
}

function described(body: PaperBody): [details: string, fields: MessageFields] {
  switch (body.type) {
    case 'RequestVote': {
      const { lastLogIndex, lastLogTerm } = body;
      return [`last ${lastLogIndex} (term ${lastLogTerm})`, { lastLogIndex, lastLogTerm }];
    }
    case 'RequestVoteReply':
      return [body.voteGranted ? 'granted' : 'refused', { voteGranted: body.voteGranted }];
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm, entries, leaderCommit } = body;
      const entryCount = entries.length;
      const entryTerms = entries.slice(0, entryTermsMax).map(({ term }) => term);
      const previous = `prev ${prevLogIndex} (term ${prevLogTerm})`;
      const count = entryCount === 1 ? '1 entry' : `${entryCount} entries`;
      const words = entryCount === 0 ? `heartbeat, ${previous}` : `${previous}, ${count}`;
      const fields = { prevLogIndex, prevLogTerm, entryCount, entryTerms, leaderCommit };
      return [`${words}, commit ${leaderCommit}`, fields];
    }
    case 'AppendEntriesReply': {
      const { success, matchIndex } = body;
      if (success && typeof matchIndex === 'number')
        return [`match ${matchIndex}`, { success, matchIndex }];
      return [success ? 'accepted' : 'rejected', { success }];
    }
    default:
      return unreachable(body);
  }
}

/** Measures the rate at which one node sends messages to each peer, over a sliding window. */
export class SendingRate {
  #sent: { readonly to: MessageNote['to']; readonly atMs: number }[] = [];

  add(notes: readonly MessageNote[], atMs: number): void {
    for (const { to } of notes) this.#sent.push({ to, atMs });
  }

  /** True when the last counted message is over `rateMs` old, so that a sending rate of zero must be reported. */
  hasDriedUp(nowMs: number): boolean {
    return (this.#sent.at(-1)?.atMs ?? nowMs) <= nowMs - rateMs;
  }

  /** Returns the rate of messages to each peer. It is in real time, so it drops when the simulation is slowed. */
  report(notes: readonly MessageNote[], nowMs: number, speed: number): TrafficReport {
    this.#sent = this.#sent.filter(({ atMs }) => atMs > nowMs - rateMs).slice(-countedMax);
    const counts = new Map<MessageNote['to'], number>();
    if (speed > 0) for (const { to } of this.#sent) counts.set(to, (counts.get(to) ?? 0) + 1);
    const sent = [...counts].map(([to, count]) => ({ to, count }));
    return { notes, sent, overMs: rateMs / (speed || 1) };
  }
}
