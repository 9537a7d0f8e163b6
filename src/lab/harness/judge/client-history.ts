/** Checks the clients' history for linearizability, independently of the state that the nodes report. */

import { joinNames } from '../../../core/base/index.ts';
import { judge, type Operation } from '../../../core/linearizability/index.ts';
import type { LabCall } from '../cluster/state.ts';
import { labCommandText, labValueText } from './entries.ts';
import type { HarmSeen } from './harm.ts';

const bounds = { configurationsMax: 20_000, isOverdue: () => false };

function operationOf(
  { command, reply, sentInTurn, answeredInTurn }: LabCall,
  at: number,
): Operation {
  const read = reply?.ok ? (reply.value ?? null) : null;
  return {
    process: at,
    op: command.op,
    key: command.key,
    value: command.op === 'set' ? command.value : null,
    expected: null,
    ok: reply?.ok ? true : null,
    result: command.op === 'set' ? 'OK' : read,
    // Map logical time t to 2t for a start and 2t + 1 for an end, so that even an instant reply follows its request.
    startNs: 2 * sentInTurn,
    endNs: 2 * (answeredInTurn ?? sentInTurn) + 1,
  };
}

/**
 * A request runs from its first sending. A repeated SET is one operation, which ends with its first acknowledgement.
 * Each answer to a repeated GET is an operation of its own.
 */
function operationsOf(calls: readonly LabCall[]): LabCall[] {
  return calls.flatMap((call) => {
    const { command, reply, isRetry } = call;
    const attempts = calls.filter((other) => other.command.client === command.client);
    const { sentInTurn } = attempts[0] ?? call;
    if (command.op === 'get') return reply?.ok ? { ...call, sentInTurn } : [];
    return isRetry ? [] : { ...(attempts.find((one) => one.reply?.ok) ?? call), sentInTurn };
  });
}

function callText({ command, node, reply }: LabCall): string {
  const asked = `${labCommandText(command)} at ${node}`;
  if (!reply?.ok) return `${asked} was not acknowledged`;
  if (command.op === 'set') return `${asked} was acknowledged`;
  return `${asked} returned ${labValueText(reply.value ?? null)}`;
}

export function judgeCalls(calls: readonly LabCall[], key: string): HarmSeen[] {
  // Only recent requests are kept. Once the first (from client c1) is gone, skip the check, because a read of a value
  // whose write was discarded would look like a violation.
  if (calls[0]?.command.client !== 'c1') return [];
  const seen = operationsOf(calls.filter(({ command }) => command.key === key));
  const verdict = judge(seen.map(operationOf), bounds);
  if (verdict.type !== 'NOT linearizable') return [];
  const shown = seen.filter((_, at) => verdict.operations.some(({ process }) => process === at));
  const text = `No order of the requests explains what the clients saw: ${joinNames(shown.map(callText))}.`;
  const losesWrite = shown.some(({ command, reply }) => command.op === 'set' && reply?.ok);
  return [{ guarantee: 'linearizability', text, losesWrite }];
}
