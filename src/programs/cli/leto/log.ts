/**
 * The log output of `leto`: one JSON object per line, filtered by -v, -debug and -trace. The message texts come from
 * src/node/runtime, and never contain the values of keys.
 */

import { pino } from 'pino';
import {
  shortMessage,
  withEscapedControls,
  withVisibleControls,
} from '../../../core/base/index.ts';
import { describeEvent, type NodeEvent, type NodeId } from '../../../core/control/index.ts';
import { activityText, type NodeActivity, type NodeObserver } from '../../../node/runtime/index.ts';

/** The log verbosity levels, least verbose first. Each includes the output of those before it. */
export const logLevels = ['quiet', 'v', 'debug', 'trace'] as const;
export type LogLevel = (typeof logLevels)[number];

/** A custom pino level between info (30) and warn (40), for lines that are logged at any verbosity. */
const noticeLevel = 35;
type Severity = 'warn' | 'notice' | 'info' | 'debug' | 'trace';

const minSeverity: Readonly<Record<LogLevel, Severity>> = {
  quiet: 'notice',
  v: 'info',
  debug: 'debug',
  trace: 'trace',
};

const severities: Readonly<Record<NodeEvent['type'] | NodeActivity['type'], Severity>> = {
  warned: 'warn',
  followerLostEntries: 'warn',
  becameLeader: 'info',
  becameFollower: 'info',
  becameCandidate: 'info',
  steppedDown: 'info',
  transferStarted: 'info',
  transferFailed: 'info',
  configurationChanged: 'info',
  becamePreCandidate: 'debug',
  votedFor: 'debug',
  voteRefused: 'debug',
  preVoteRefused: 'debug',
  electionFailed: 'debug',
  truncated: 'debug',
  entryCommitted: 'debug',
  clientAnswered: 'debug',
  snapshotTaken: 'debug',
  snapshotInstalled: 'debug',
  peerConnected: 'debug',
  peerLost: 'debug',
  clientConnected: 'debug',
  clientDisconnected: 'debug',
  command: 'trace',
};

/** Writes lines with `level`, `time`, `node` and `msg`; an event adds its name and its fields. */
export class LetoLog implements NodeObserver {
  readonly #id: NodeId;
  readonly #logger: pino.Logger<'notice'>;

  constructor(id: NodeId, level: LogLevel, write: (line: string) => void) {
    this.#id = id;
    const options = {
      level: minSeverity[level],
      customLevels: { notice: noticeLevel },
      base: { node: id },
      serializers: { msg: shortMessage },
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label: string) => ({ level: label }) },
    };
    this.#logger = pino(options, { write: (line) => write(withEscapedControls(line)) });
  }

  setLevel(level: LogLevel): void {
    this.#logger.level = minSeverity[level];
  }

  /** Logs a line regardless of the log level. */
  notice(text: string): void {
    this.#logger.notice(text);
  }

  warn(text: string): void {
    this.#logger.warn(text);
  }

  event({ type, ...details }: NodeEvent): void {
    const severity = severities[type];
    if (!this.#logger.isLevelEnabled(severity)) return;
    const text = describeEvent(this.#id, { type, ...details } as NodeEvent);
    this.#logger[severity]({ event: type, ...details }, text);
  }

  get wantsCommands(): boolean {
    return this.#logger.isLevelEnabled(severities.command);
  }

  observe(activity: NodeActivity): void {
    const severity = severities[activity.type];
    if (!this.#logger.isLevelEnabled(severity)) return;
    this.#logger[severity]({ event: activity.type }, activityText(this.#id, activity));
  }
}

/** Turns a JSON line of the log into `time message`, for a terminal. */
export function humanLine(line: string): string {
  const { time, msg } = JSON.parse(line) as { readonly time: string; readonly msg: string };
  return `${time} ${withVisibleControls(msg)}\n`;
}
