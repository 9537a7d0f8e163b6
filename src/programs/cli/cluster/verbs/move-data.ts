/** Implements `export` and `import`: opens the source and the target, copies the data, and reports the result. */

import { badOption } from '../../../../core/base/index.ts';
import { tools } from '../../../../node/client/index.ts';
import { userPath } from '../../../../node/platform/index.ts';
import { FrozenState } from '../../../../node/runtime/index.ts';
import {
  type CopyResult,
  type CopySource,
  type CopyTarget,
  DataCopy,
  ExportReader,
  ExportWriter,
  RedisServer,
  readUrlOrFile,
  type ServerAccess,
  ServerSource,
  ServerTarget,
} from '../../../export/index.ts';
import { version } from '../../own-files.ts';
import { backupMember } from '../../shell/backup-member.ts';
import { print, printError, printJson } from '../../shell/output.ts';
import { exitAtSignals } from '../../shell/process-shutdown.ts';
import { ProgressBar } from '../measure/progress-bar.ts';
import { type CopyFlags, clusterAccess, urlAccess } from './export-access.ts';
import type { GlobalOptions } from './verb.ts';

type Direction = 'export' | 'import';

/**
 * Runs `export` or `import`. `text` is the file path or Redis URL to copy to or from.
 * @throws {LetoError} LETO_TRANSFER_FAILED, LETO_BAD_OPTION; other codes if the file or the cluster cannot be opened
 */
export async function moveData(
  direction: Direction,
  text: string,
  flags: CopyFlags,
  { name, json }: GlobalOptions,
): Promise<void> {
  const url = readUrlOrFile(text);
  const place = url ? urlAccess(url, flags) : userPath(text);
  const move = new Move(await clusterAccess(name, flags, tools[direction]), flags);
  exitAtSignals(() => move.reportInterruption());
  const result = await move.run(direction, place).finally(() => move.close());
  const label = typeof place === 'string' ? place : place.label;
  for (const warning of result.warnings) printError(warning);
  if (json) printJson(result);
  else if (direction === 'export') print(`exported ${contentText(result)} to ${label}`);
  else print(`imported ${contentText(result)} from ${label}`);
}

class Move {
  readonly #access: ServerAccess;
  readonly #flags: CopyFlags;
  readonly #opened: { close(): unknown }[] = [];
  readonly #bar = process.stderr.isTTY ? new ProgressBar(process.stderr) : null;
  #target: CopyTarget | null = null;

  constructor(access: ServerAccess, flags: CopyFlags) {
    this.#access = access;
    this.#flags = flags;
  }

  /** Exports the cluster's data to `place`, or imports from it. `place` is a Redis server or a file path. */
  async run(direction: Direction, place: ServerAccess | string): Promise<CopyResult> {
    const cluster = this.#keep(await RedisServer.open(this.#access));
    const other = typeof place === 'string' ? place : this.#keep(await RedisServer.open(place));
    if (typeof other !== 'string' && (await other.sharesDataWith(cluster)))
      throw badOption(`${other.label} belongs to the cluster itself; name another server`);
    const [source, target] =
      direction === 'export'
        ? await this.#openExport(cluster, other)
        : await this.#openImport(cluster, other);
    this.#target = target;
    return new DataCopy(source, target, {
      skipsUnsupported: this.#flags.skipUnsupported ?? false,
      onProgress: (progress) => this.#bar?.show(progress),
    }).run();
  }

  reportInterruption(): void {
    this.#bar?.end();
    printError(`interrupted; ${this.#target?.describeRemains() ?? 'nothing was written'}`);
  }

  async close(): Promise<void> {
    this.#bar?.end();
    for (const each of this.#opened) await each.close();
  }

  async #openExport(cluster: RedisServer, other: RedisServer | string) {
    if (cluster.raftDenial) throw cluster.raftDenial;
    if (!cluster.isNode)
      throw badOption('export needs the snapshots of Raft, which this cluster does not have');
    const replaces = this.#flags.force ?? false;
    const target =
      typeof other === 'string'
        ? this.#keep(await ExportWriter.create(other, { replaces, writtenBy: version }))
        : await ServerTarget.open(other, replaces);
    return [await this.#freeze(cluster), target] as const;
  }

  async #openImport(cluster: RedisServer, other: RedisServer | string) {
    this.#bar?.show({ step: 'checking', done: 0, total: 0 });
    const source =
      typeof other === 'string'
        ? this.#keep(await ExportReader.open(other))
        : new ServerSource(other, other.clockAheadMs, this.#flags.allowInexact);
    await cluster.reconnect();
    return [source, await ServerTarget.open(cluster, this.#flags.force ?? false)] as const;
  }

  /** Fetches a point-in-time snapshot, as `backup` does, so that later writes or failures do not affect the export. */
  async #freeze(cluster: RedisServer): Promise<CopySource> {
    this.#bar?.show({ step: 'fetching a snapshot', done: 0, total: 0 });
    const logStartMs = Number((await cluster.info()).get('raft_log_start_ms')) || null;
    const state = new FrozenState("the cluster's snapshot");
    const { takenAt } = await backupMember(this.#access, state, version, tools.export);
    state.setDate(logStartMs, Date.parse(takenAt) + cluster.clockAheadMs);
    return new ServerSource(state, cluster.clockAheadMs);
  }

  #keep<T extends { close(): unknown }>(opened: T): T {
    this.#opened.push(opened);
    return opened;
  }
}

function contentText({ keys, expired, databases, libraries }: CopyResult): string {
  const counted = (count: number, one: string, many = `${one}s`) =>
    `${count} ${count === 1 ? one : many}`;
  return [
    counted(keys, 'key'),
    expired > 0 ? ` (${expired} expired by now)` : '',
    databases > 1 ? ` in ${databases} databases` : '',
    libraries > 0 ? ` and ${counted(libraries, 'function library', 'function libraries')}` : '',
  ].join('');
}
