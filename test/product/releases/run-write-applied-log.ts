/**
 * Writes the fixtures that replay-logs.ts replays, for one commit: `node
 * test/product/releases/run-write-applied-log.ts <commit>`. The state machine of that commit encodes and applies
 * the entries, under its latest version of the command rules. Commands that it lacks are left out.
 */

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { brotliCompressSync } from 'node:zlib';
import { build } from 'esbuild';
import type * as Kv from '../../../src/core/kv/index.ts';
import { slicesOf } from '../../core/kv/machine-state.ts';
import { type AppliedLog, appliedLogsName, fixtures, replyText } from './applied-log.ts';
import { commandsOfLogs } from './applied-log-commands.ts';
import { releaseBuild } from './release-build.ts';

/** Earlier commits lack some of these exports, and name the state machine `Machine`. */
type OldKv = Pick<typeof Kv, 'findCommand' | 'encodeCommand' | 'hasRightArity'> &
  Partial<typeof Kv> & { readonly Machine: typeof Kv.StateMachine };

const [commit] = process.argv.slice(2);
if (!commit) throw new Error('name the commit whose state machine writes the logs');
const folder = await releaseBuild(commit);
const outfile = join(folder, 'dist', 'kv.mjs');
await build({
  // The state machine is in src/kv in releases up to 0.2.0, and in src/core/kv in later ones.
  entryPoints: ['src/core/kv', 'src/kv']
    .map((kv) => join(folder, kv, 'index.ts'))
    .filter(existsSync),
  bundle: true,
  format: 'esm',
  outfile,
});
const kv: OldKv = await import(pathToFileURL(outfile).href);

const inScript = ['eval', 'return redis.pcall(unpack(ARGV))', '0'];

/**
 * Returns a command as it is written to the log. A read reaches the log only inside a script or a transaction, so it is
 * wrapped in one. Some writes are wrapped too, and the others are logged as they are.
 */
function loggedForm(words: readonly string[], at: number): readonly string[] {
  const spec = kv.findCommand(words[0] ?? '');
  const isPlain = !kv.findCommand('eval') || spec?.group === 'scripting' || words.length > 100;
  if (isPlain || (spec?.kind === 'write' && at % 4 > 1)) return words;
  return at % 2 === 0 ? [...inScript, ...words] : ['transaction', '0', `${words.length}`, ...words];
}

function applyAll(name: string, commands: readonly (readonly string[])[]): AppliedLog {
  const machine = new (kv.StateMachine ?? kv.Machine)();
  const entries: AppliedLog['entries'][number][] = [];
  const ruleSet = kv.allRuleSets?.length ?? 1;
  for (const [at, [command = '', ...args]] of commands.map(loggedForm).entries()) {
    const spec = kv.findCommand(command);
    if (spec?.kind !== 'write' || !kv.hasRightArity(spec.arity, args.length) || spec.check?.(args))
      continue;
    const logTimeMs = 100 * at;
    const data = kv.encodeCommand(
      { spec, args },
      {
        logTimeMs,
        session: at % 10 === 0 ? { id: 'client', serial: at } : null,
        ...(spec.needsDate?.(args) && { dateMs: 1_700_000_000_000 + logTimeMs }),
        ...(ruleSet > 1 && entries.length === 0 && { ruleSet }),
      },
    );
    entries.push([data, replyText(machine.apply(data)), machine.takeSteps?.() ?? 0]);
  }
  const snapshot = slicesOf(machine.beginSnapshot(), 65_536).join('');
  return { name, entries, snapshot, ...(ruleSet > 1 && { digest: machine.digest() }) };
}

const logs = [...(await commandsOfLogs())]
  .map(([name, commands]) => applyAll(name, commands))
  .filter(({ entries }) => entries.length > 0);
mkdirSync(join(fixtures, commit), { recursive: true });
writeFileSync(join(fixtures, commit, appliedLogsName), brotliCompressSync(JSON.stringify(logs)));
