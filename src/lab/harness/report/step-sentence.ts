/** Describes each step of a lab run in English: what the test harness did, and how the nodes reacted. */

import { joinNames, unreachable } from '../../../core/base/index.ts';
import { isCustomBody, type LabEntry, type PeerBody } from '../cluster/protocol.ts';
import { installsSnapshot, snapshotIndexOf } from '../cluster/snapshots.ts';
import type { LabCall, LabMoment, LabNodeState, LabTurn } from '../cluster/state.ts';
import type { DeliverStep, LabStep } from '../cluster/steps.ts';
import { labLeaderOf } from '../judge/calm-goal.ts';
import { labCommandText, labValueText, sharedLength } from '../judge/entries.ts';
import type { StepRecord } from '../judge/harm.ts';
import { customDetails, customValueText } from '../view/custom-text.ts';
import { cutIn } from './cut-messages.ts';

const entriesNamedMax = 3;

/** Names one or more log entries. */
export type EntriesText = (entries: readonly LabEntry[]) => string;

function byCommand(entries: readonly LabEntry[]): string {
  if (entries.length > entriesNamedMax) return `${entries.length} entries`;
  return joinNames(entries.map(({ command }) => labCommandText(command)));
}

export function labMessageText(body: PeerBody, entriesText: EntriesText = byCommand): string {
  if (isCustomBody(body)) {
    const details = customDetails(body);
    return details === '' ? body.type : `${body.type} (${details})`;
  }
  switch (body.type) {
    case 'RequestVote':
      return `RequestVote (term ${body.term})`;
    case 'RequestVoteReply':
      return `${body.voteGranted ? 'vote' : 'refusal to vote'} (term ${body.term})`;
    case 'AppendEntries': {
      const load = body.entries.length === 0 ? 'no entries' : entriesText(body.entries);
      const place = body.prevLogIndex === 0 ? '' : ` after index ${body.prevLogIndex}`;
      return `AppendEntries (term ${body.term}, ${load}${place})`;
    }
    case 'AppendEntriesReply': {
      const match = typeof body.matchIndex === 'number' ? `, matchIndex ${body.matchIndex}` : '';
      return `AppendEntriesReply (term ${body.term}, ${body.success ? `success${match}` : 'refused'})`;
    }
    default:
      return unreachable(body);
  }
}

function roleChanges({ before, after }: LabTurn): string[] {
  const { role, currentTerm } = after;
  if (role === before.role && currentTerm === before.currentTerm) return [];
  if (role === 'leader')
    return [`${before.role === 'leader' ? 'stays' : 'becomes'} leader of term ${currentTerm}`];
  if (role === 'candidate') return [`becomes a candidate in term ${currentTerm}`];
  const verb = currentTerm < before.currentTerm ? 'goes back' : 'moves';
  if (before.role === 'follower') return [`${verb} to term ${currentTerm}`];
  return [`becomes a follower in term ${currentTerm}`];
}

function snapshotChanges(turn: LabTurn): string[] {
  const index = snapshotIndexOf(turn.after);
  if (turn.after.snapshot === turn.before.snapshot || index === 0) return [];
  return [`${installsSnapshot(turn) ? 'installs' : 'takes'} a snapshot up to index ${index}`];
}

function logChanges(turn: LabTurn, entriesText: EntriesText): string[] {
  const { before, after } = turn;
  const installed = installsSnapshot(turn) ? snapshotIndexOf(after) : 0;
  const kept = installed + sharedLength(before.log.slice(installed), after.log.slice(installed));
  const [removed, added] = [before.log.slice(kept), after.log.slice(kept)];
  return [
    ...(removed.length > 0 ? [`removes ${entriesText(removed)}`] : []),
    ...(added.length > 0
      ? [`appends ${entriesText(added)} ${added.length > 1 ? 'from' : 'at'} index ${kept + 1}`]
      : []),
  ];
}

function commitChanges({ before, after }: LabTurn): string[] {
  const [from, to] = [before.commitIndex, after.commitIndex];
  if (to === from) return [];
  return [to > from ? `commits index ${to}` : `lowers its commitIndex from ${from} to ${to}`];
}

function answers({ sent, before, after }: LabTurn): string[] {
  return sent.flatMap(({ dest, body }) => {
    if (body.type === 'RequestVoteReply')
      return body.voteGranted ? `votes for ${dest}` : 'refuses its vote';
    if (body.type !== 'AppendEntriesReply') return [];
    if (!body.success) return 'refuses it';
    return before.log === after.log ? 'accepts it' : [];
  });
}

/** Names the custom messages that a node sent, since no change of its state need show what they mean. */
function customSendings({ sent }: LabTurn): string[] {
  const bodies = sent.map(({ body }) => body).filter(isCustomBody);
  const texts = [...new Set(bodies.map((body) => labMessageText(body)))];
  if (texts.length > entriesNamedMax) return [`sends ${bodies.length} messages`];
  return texts.map((text) => `sends ${text}`);
}

/** Describes a leader's change to matchIndex or nextIndex after a reply. Omitted if the reply caused a commit. */
function progressChanges({ input, before, after }: LabTurn): string[] {
  const isLeading = before.role === 'leader' && after.role === 'leader';
  const { body } = input;
  const isReply =
    body.type === 'AppendEntriesReply' || (body.type as string) === 'InstallSnapshotReply';
  if (!isLeading || !isReply || after.commitIndex !== before.commitIndex) return [];
  const name = 'success' in body && !body.success ? 'nextIndex' : 'matchIndex';
  const index = after[name][input.src];
  if (index === undefined || index === before[name][input.src]) return [];
  return [`sets ${name}[${input.src}] to ${index}`];
}

/** Describes a node's replies to clients. Skips repeated replies, which a node may send when it reapplies its log. */
function clientReplies({ number }: LabTurn, { calls }: LabMoment): string[] {
  const answered = calls.filter(({ answeredInTurn }) => answeredInTurn === number);
  if (answered.length > entriesNamedMax) return [`answers ${answered.length} clients`];
  return answered.map(({ command, reply }) => {
    const text = labCommandText(command);
    if (!reply?.ok) return `refuses ${text}`;
    if (command.op === 'set') return `acknowledges ${text}`;
    return `answers ${text} with ${labValueText(reply.value ?? null)}`;
  });
}

function faultPhrase({ fault }: LabTurn): string {
  return fault?.fault === 'nondeterminism' ? 'answers in two ways' : 'fails';
}

/** Lists what a node did in response to one input, as phrases without a subject. */
function actionPhrases(turn: LabTurn, moment: LabMoment, entriesText: EntriesText): string[] {
  if (turn.fault) return [faultPhrase(turn)];
  return [
    ...roleChanges(turn),
    ...snapshotChanges(turn),
    ...logChanges(turn, entriesText),
    ...answers(turn),
    ...progressChanges(turn),
    ...commitChanges(turn),
    ...customSendings(turn),
    ...clientReplies(turn, moment),
  ];
}

function outcome(
  turn: LabTurn | undefined,
  moment: LabMoment,
  entriesText: EntriesText,
  subject = turn?.after.id,
): string {
  const done = turn ? actionPhrases(turn, moment, entriesText) : [];
  return done.length === 0 ? '' : ` ${subject} ${joinNames(done)}.`;
}

function delivery(
  step: DeliverStep,
  record: StepRecord,
  sentIn: number | null,
  entriesText: EntriesText,
): string {
  const { turns, message, after } = record;
  const [turn, back] = turns;
  if (!turn || !message) return '';
  const cut = cutIn(record);
  const what = labMessageText(cut?.arrived ?? message.body, entriesText);
  const owner = step.keepsCopy ? `A copy of ${step.from}'s` : `${step.from}'s`;
  const arrival = `${owner} ${what}${sentIn === null ? '' : ` from step ${sentIn}`} reaches ${step.to}${cut ? ', cut short' : ''}.`;
  const reply =
    back &&
    (outcome(back, after, entriesText, `On the reply, ${step.from}`) ||
      ` The reply reaches ${step.from}.`);
  return arrival + outcome(turn, after, entriesText) + (reply ?? '');
}

function diskText(
  { currentTerm, votedFor, log, disk }: LabNodeState,
  entriesText: EntriesText,
): string {
  const vote = votedFor === null ? 'no vote' : `a vote for ${votedFor}`;
  const custom = disk.custom === undefined ? '' : `, custom ${customValueText(disk.custom)}`;
  const covered = snapshotIndexOf(disk);
  const snapshot = covered === 0 ? '' : `, a snapshot up to index ${covered}`;
  const entries = log.slice(covered);
  return `term ${currentTerm}, ${vote}${custom}${snapshot} and ${entries.length === 0 ? 'an empty log' : `a log with ${entriesText(entries)}`}`;
}

function calmText({ turns, after }: StepRecord, before: LabMoment): string {
  const leader = labLeaderOf(after);
  const commands = after.calls
    .filter(({ sentInTurn }) => sentInTurn >= (turns[0]?.number ?? Number.POSITIVE_INFINITY))
    .map(({ command, isRetry }) => `${labCommandText(command)}${isRetry ? ' again' : ''}`);
  const named =
    commands.length > entriesNamedMax
      ? [...commands.slice(0, 1), `${commands.length - 1} more requests`]
      : commands;
  const client = named.length === 0 ? '' : `, and clients send ${joinNames(named)}`;
  const failed = turns.find(({ fault }) => fault);
  const state = leader ? `${leader.id} leads term ${leader.currentTerm}.` : 'nobody leads.';
  const end = failed
    ? `${failed.after.id} ${faultPhrase(failed)} on ${failed.input.body.type}.`
    : state;
  return `Time runs for ${Math.round(after.nowMs - before.nowMs)} ms without faults${client}. At the end, ${end}`;
}

/** Describes a step without the nodes' reaction to it, such as "n1's election timer fires". */
function request(step: LabStep, { calls }: LabMoment): string {
  switch (step.type) {
    case 'deliver':
      return `${step.from}'s ${step.message} reaches ${step.to}`;
    case 'drop':
      return `${step.from}'s ${step.message} to ${step.to} is lost`;
    case 'timeout':
      return `${step.node}'s election timer fires`;
    case 'heartbeat':
      return `${step.node}'s heartbeat timer fires`;
    case 'kill':
      return `${step.node} is killed`;
    case 'restart':
      return `${step.node} restarts`;
    case 'set': {
      if ((step.count ?? 1) > 1)
        return `${step.count} clients send SET to ${step.node}, for the keys ${step.key} to ${step.key}${step.count}`;
      // An equal write must not be mistaken for a retry.
      const isEqual = ({ command }: LabCall) =>
        command.op === 'set' && command.key === step.key && command.value === step.value;
      return `${calls.some(isEqual) ? 'Another' : 'A'} client sends ${labCommandText({ ...step, client: '', op: 'set' })} to ${step.node}`;
    }
    case 'get':
      return `A client sends ${labCommandText({ ...step, client: '', op: 'get' })} to ${step.node}`;
    case 'retry': {
      const { key, value, node } = step;
      const op = value === undefined ? ({ op: 'get' } as const) : ({ op: 'set', value } as const);
      return `The client of ${labCommandText({ client: '', key, ...op })} sends it again, to ${node}`;
    }
    case 'snapshot':
      return `${step.node} is asked for a snapshot`;
    case 'calm':
      return 'Time runs without faults';
    default:
      return unreachable(step);
  }
}

/** Describes a step and its outcome in English. The text may quote node output, including control characters. */
function stepSentence(
  record: StepRecord,
  before: LabMoment,
  sentIn: number | null,
  entriesText: EntriesText,
): string {
  const { step, turns, after } = record;
  const [turn] = turns;
  if (!step) {
    const failed = turns.find(({ fault }) => fault);
    return failed
      ? `${failed.after.id} ${failed.fault?.fault === 'nondeterminism' ? 'starts differently each time' : 'fails to start'}.`
      : `${joinNames(after.nodes.map(({ id }) => id))} start with empty disks.`;
  }
  if (record.isSkipped) return `${request(step, before)}: this does not apply now, and is skipped.`;
  if (step.type === 'deliver') return delivery(step, record, sentIn, entriesText);
  if (step.type === 'calm')
    return `${step.dropsMessages ? 'All messages in flight are lost. ' : ''}${calmText(record, before)}`;
  if (step.type !== 'restart' || !turn || turn.fault)
    return `${request(step, before)}.${outcome(turn && { ...turn, ...turns.at(-1), before: turn.before }, after, entriesText)}`;
  const wasRunning = before.nodes.some(({ id, isRunning }) => id === step.node && isRunning);
  return `${step.node} ${wasRunning ? 'crashes and restarts' : 'restarts'}. Its disk holds ${diskText(turn.before, entriesText)}.`;
}

/** Describes each step of a lab run in English. The delivery of a delayed message also says which step sent it. */
export function stepSentences(
  records: readonly StepRecord[],
  entriesText: EntriesText = byCommand,
): string[] {
  const sendingSteps = new Map<number | undefined, number>();
  return records.map((record, at) => {
    for (const { number } of record.after.messages)
      if (!sendingSteps.has(number)) sendingSteps.set(number, at);
    const sentIn = sendingSteps.get(record.message?.number) ?? at;
    const hasWaited = sentIn < at - 1;
    return stepSentence(
      record,
      records[at - 1]?.after ?? record.after,
      hasWaited ? sentIn : null,
      entriesText,
    );
  });
}
