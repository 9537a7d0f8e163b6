/** The section of `bench:peers` that times every command beside Redis. docs/performance.md describes its method. */

import { findCommand } from '../../src/core/kv/index.ts';
import { ClientConnection, type RespReply } from '../../src/node/client/index.ts';
import { type OwnServer, startOurs, startRedis } from './servers.ts';
import type { PeerSettings } from './settings.ts';
import { commandOf, type SweepRow, sweepRows } from './sweep-rows.ts';
import { commandsOf, fillingsOf } from './sweep-values.ts';
import { errorIn, judge, ratioMax, showsNoWork, type Times } from './sweep-verdicts.ts';
import { formatFigure, inRounds, medianOf, table } from './tables.ts';

const sizeFactor = 100;
const pipelineCallsMax = 100;
/** A turn is measured in the server's CPU time, so that a busy machine does not shorten the warm-up. */
const turnCpuUs = 30_000;
/** A turn also ends after a call for every this many microseconds, so that the client does not spend long on a fast server. */
const callUsMin = 25;
const warmUpTurns = 2;
const sharedWarmUpTurns = 25;
const replyTimeoutMs = 60_000;

/** Times one row on one server, with values of `n` elements. */
class Timer {
  private readonly server: OwnServer;
  private readonly connection: ClientConnection;
  private readonly row: SweepRow;
  private readonly n: number;
  #serial = 0;
  #pipelineCalls = 1;

  constructor(server: OwnServer, connection: ClientConnection, row: SweepRow, n: number) {
    this.server = server;
    this.connection = connection;
    this.row = row;
    this.n = n;
  }

  async fill(): Promise<void> {
    const { call, prepare, setUp } = this.row;
    await this.#send([['FLUSHALL'], ...fillingsOf([call, prepare, setUp].join(' '), this.n)]);
    if (setUp) await this.#send(this.#calls(setUp, 1));
  }

  /** Sends pipelines for about `cpuUsMax` of the server's time, and resolves with the time per call. */
  async turn(cpuUsMax: number): Promise<{ us: number }> {
    const { call, prepare, isAlone } = this.row;
    const beganUs = this.server.threadsCpuUs();
    let [calls, timedUs, spentUs] = [0, 0, 0];
    do {
      const count = this.#pipelineCalls;
      if (prepare) await this.#send(this.#calls(prepare, count));
      const commands = this.#calls(call, count);
      const sentUs = this.server.threadsCpuUs();
      const replies = await this.#send(commands);
      const answeredUs = this.server.threadsCpuUs();
      this.#checkWork(replies, commands.length / count);
      this.#serial += count;
      calls += count;
      timedUs += answeredUs - sentUs;
      spentUs = answeredUs - beganUs;
      const fitting = Math.ceil((turnCpuUs * calls) / Math.max(spentUs, 1));
      if (!isAlone) this.#pipelineCalls = Math.min(fitting, 10 * count, pipelineCallsMax, this.n);
    } while (spentUs < cpuUsMax && calls * callUsMin < cpuUsMax);
    return { us: timedUs / calls };
  }

  #calls(text: string, count: number) {
    const calls = Array.from({ length: count }, (_, i) => ({
      n: this.n,
      i,
      serial: this.#serial + i,
    }));
    return commandsOf(text, calls);
  }

  async #send(commands: readonly (readonly string[])[]): Promise<readonly RespReply[]> {
    const replies = await this.connection.askAll(commands);
    const error = replies.map(errorIn).find(Boolean);
    if (error) throw new Error(`${this.server.name} answers "${error}" in ${this.row.call}`);
    return replies;
  }

  /** The last reply of each call tells whether it had work. */
  #checkWork(replies: readonly RespReply[], perCall: number): void {
    const isIdle = replies.some((reply, at) => (at + 1) % perCall === 0 && showsNoWork(reply));
    if (isIdle && !this.row.mayReplyZero)
      throw new Error(`${this.server.name} has no work in ${this.row.call}`);
  }
}

/** Resolves with each server's time per call. */
async function timeRow(servers: OwnServer[], row: SweepRow, n: number, settings: PeerSettings) {
  using connections = new DisposableStack();
  const cpuUsMax = turnCpuUs * settings.seconds;
  const timers: Timer[] = [];
  for (const server of servers) {
    const connection = await ClientConnection.open(await server.leader(), replyTimeoutMs);
    const call = (server.name === 'redis-server' && row.inRedis) || row.call;
    const timer = new Timer(server, connections.use(connection), { ...row, call }, n);
    await timer.fill();
    for (let turn = 0; turn < warmUpTurns; turn += 1) await timer.turn(cpuUsMax);
    timers.push(timer);
  }
  const figure = await inRounds(settings.rounds ?? 3, timers, (timer) => timer.turn(cpuUsMax));
  return figure('us').map(medianOf);
}

function chosenRows(names: PeerSettings['commands']): readonly SweepRow[] {
  const isNamed = (row: SweepRow, name: string) =>
    [commandOf(row), findCommand(commandOf(row))?.group].includes(name.toLowerCase());
  const unknown = names?.find((name) => !sweepRows.some((row) => isNamed(row, name)));
  if (unknown) throw new Error(`${unknown} is neither a command nor a group of commands`);
  return sweepRows.filter((row) => names?.some((name) => isNamed(row, name)) ?? true);
}

function report(results: Map<SweepRow, Times[]>, { builds, elements }: PeerSettings): string {
  const lines = [...results].map(([row, times]) => {
    const redis = times.at(-1) as Times;
    const verdicts = times.slice(0, -1).map((ours) => judge(ours, redis));
    const cells = verdicts.flatMap(({ ratios, growsFaster }) => [
      ...ratios.map(formatFigure),
      growsFaster ? 'yes' : 'no',
    ]);
    const us = times.map((both) => both.map(formatFigure).join(' and '));
    return {
      verdicts,
      cells: [`\`${row.call}\`${row.isAlone ? ', not pipelined' : ''}`, ...cells, ...us],
    };
  });
  lines.sort((a, b) => Number(b.verdicts[0]?.gap) - Number(a.verdicts[0]?.gap));
  const summaries = builds.map(({ name }, at) => {
    const missed = lines.filter(({ verdicts }) => Number(verdicts[at]?.gap) > 1).length;
    return `- ${name}: ${missed} of ${lines.length} calls grow faster than in Redis, or take more than ${ratioMax} times its CPU time.\n`;
  });
  const headings = [
    `Call on one node, with ${elements} and ${formatFigure(elements * sizeFactor)} elements`,
    ...builds.flatMap(({ name }) => [`Ratio of ${name}, small`, 'Large', 'Grows faster']),
    ...[...builds.map(({ name }) => name), 'redis-server'].map((name) => `${name}, µs`),
  ];
  const rows = lines.map(({ cells }) => cells);
  return `${summaries.join('')}\n${table(headings, rows)}`;
}

/** V8 compiles the code that all commands share, and again when it meets a new command. No row should pay for that. */
async function warmUp(servers: OwnServer[], rows: readonly SweepRow[], settings: PeerSettings) {
  const builds = servers.slice(0, -1);
  for (const row of rows) await timeRow(builds, row, settings.elements, { ...settings, rounds: 0 });
  for (const call of ['SET key:{i} {value}', 'GET text'])
    await timeRow(builds, { call }, settings.elements, { ...settings, rounds: sharedWarmUpTurns });
}

export async function sweepSection(settings: PeerSettings): Promise<string> {
  const rows = chosenRows(settings.commands);
  if (!settings.hasRedis) return 'Skipped, because it needs redis-server.\n';
  const servers: OwnServer[] = [];
  for (const build of settings.builds)
    servers.push(await startOurs(build, { ...settings, nodes: 1 }, false));
  servers.push(...(await startRedis(settings, false)));
  await warmUp(servers, rows, settings);
  const results = new Map<SweepRow, Times[]>();
  for (const row of rows) {
    const small = await timeRow(servers, row, settings.elements, settings);
    const large = await timeRow(servers, row, settings.elements * sizeFactor, settings);
    results.set(
      row,
      small.map((us, at) => [us, Number(large[at])]),
    );
  }
  for (const server of servers) await server.close();
  return report(results, settings);
}
