/** Marks what contradicts an earlier commit or reply. The screens would otherwise trust a node's latest word. */

import type { NodeView } from '../../../core/control/index.ts';
import type { LabCall, LabNodeState } from '../cluster/state.ts';
import { judgeCalls } from '../judge/client-history.ts';
import { firstCopyIndex, isSameLabEntry } from '../judge/entries.ts';
import type { StepRecord } from '../judge/harm.ts';
import { servedClients } from '../judge/safety-judge.ts';
import { shownCommand } from './client-notes.ts';

const decidedTo = (node: LabNodeState) => Math.max(node.commitIndex, node.lastApplied);

/** `nodes` must show the cluster after the last of `records`. */
export function withWrongValues(
  nodes: readonly NodeView[],
  records: readonly StepRecord[],
): NodeView[] {
  /** For each index, the state of the node that first committed or acknowledged it. */
  const deciders: LabNodeState[] = [];
  for (const turn of records.flatMap(({ turns }) => turns)) {
    const [{ log }, served] = [turn.after, servedClients(turn)];
    const acked = served
      .map((client) => firstCopyIndex(log, client))
      .filter((index) => log[index - 1]?.command?.op === 'set');
    const end = Math.min(Math.max(decidedTo(turn.after), ...acked), log.length);
    while (deciders.length < end) deciders.push(turn.after);
  }
  const moment = records.at(-1)?.after;
  const read = wrongRead(moment?.calls ?? []);
  return nodes.map((view) => {
    const node = moment?.nodes.find(({ id }) => id === view.id);
    if (!node) return view;
    const indexes = deciders.flatMap(({ log, currentTerm }, at) => {
      const mustHold =
        at < decidedTo(node) || (node.role === 'leader' && node.currentTerm >= currentTerm);
      return mustHold && !isSameLabEntry(node.log[at], log[at]) ? at + 1 : [];
    });
    const command = read?.node === node.id ? shownCommand(read.command) : null;
    return { ...view, wrong: { indexes, read: command } };
  });
}

/** Returns the first read that no order explains, unless a later one has taken its place in the picture. */
function wrongRead(calls: readonly LabCall[]): LabCall | undefined {
  const reads = calls
    .filter(({ command, reply }) => command.op === 'get' && reply?.ok)
    .sort((a, b) => Number(a.answeredInTurn) - Number(b.answeredInTurn));
  const first = reads.find(({ command }, at) => {
    const known = calls.map((call) => (reads.indexOf(call) > at ? { ...call, reply: null } : call));
    return judgeCalls(known, command.key).length > 0;
  });
  const alike = reads.filter(
    ({ node, command }) => node === first?.node && command.key === first.command.key,
  );
  return alike.at(-1) === first ? first : undefined;
}
