/** Tests that a store flushes what it has written. No restart can show a missing flush; only a power loss would. */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { Level } from 'level';
import { isWindows } from '../../../src/node/platform/system.ts';
import { deleteUnusedData } from '../../../src/node/storage/data-folder.ts';
import { verifyFolder } from '../../../src/node/storage/verify/verify-folder.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import {
  dataOptions,
  entries,
  hardState,
  logWrite,
  point,
  snapshotWrites,
  withData,
} from './fixtures.ts';

/** Tracks the files and folders that have changed since their last flush. */
function watchFlushes(t: TestContext) {
  const paths = new Map<unknown, string>();
  const dirty = new Set<string>();
  const flushed: string[] = [];
  const after = (
    name:
      | 'closeSync'
      | 'unlinkSync'
      | 'openSync'
      | 'writeSync'
      | 'writeFileSync'
      | 'renameSync'
      | 'fsyncSync'
      | 'fdatasyncSync',
    note: (args: string[], result: unknown) => unknown,
  ) => {
    const real = fs[name];
    t.mock.method(fs, name, (...args: string[]) => {
      const result = Reflect.apply(real, fs, args);
      note(args, result);
      return result;
    });
    syncBuiltinESMExports();
  };
  // Windows cannot flush a folder.
  const created = (path = '') => isWindows || dirty.add(dirname(path));
  after('openSync', ([path = '', flags], descriptor) => {
    paths.set(descriptor, path);
    if (flags === 'w') created(path);
  });
  after('closeSync', ([descriptor]) => paths.delete(descriptor));
  after('writeFileSync', ([path]) => created(path));
  after('renameSync', ([, to]) => created(to));
  after(
    'writeSync',
    ([descriptor]) => paths.has(descriptor) && dirty.add(paths.get(descriptor) ?? ''),
  );
  for (const name of ['fsyncSync', 'fdatasyncSync'] as const)
    after(name, ([descriptor]) => {
      const path = paths.get(descriptor) ?? '';
      dirty.delete(path);
      flushed.push(basename(path));
    });
  atEnd(t, () => {
    t.mock.restoreAll();
    syncBuiltinESMExports();
  });
  return {
    after,
    openPaths: () => [...paths.values()],
    flushed,
    unflushed: () => [...dirty].map((path) => basename(path)),
  };
}

test('a store flushes each file, folder and batch before it confirms a write, and its last segments when it starts', async (t) => {
  const options = dataOptions(join(temporaryFolder(t), 'n1'));
  const { flushed, unflushed } = watchFlushes(t);
  const batches = t.mock.method(Level.prototype, 'batch').mock;
  // The mark is only a lower bound, and is flushed later.
  const checkFlushed = () =>
    assert.deepEqual(
      unflushed().filter((name) => name !== 'synced.mark'),
      [],
    );
  const large = 'x'.repeat(300_000);
  await withData(options, async ({ store }) => {
    checkFlushed();
    for (const write of [
      logWrite(hardState(1), entries(1, 2, 1)),
      logWrite(null, entries(3, 1, 1, large)),
      ...snapshotWrites(point(1, 1), [large, 'in a file', 'last'], point(1, 1)),
    ]) {
      await store.persist(write);
      checkFlushed();
    }
  });
  assert.deepEqual(unflushed(), []);
  assert.deepEqual(
    batches.calls.map((call) => (call.arguments as unknown[])[1]),
    [{ sync: true }, { sync: true }],
  );
  flushed.length = 0;
  await withData(options, async () => {});
  assert.deepEqual(
    flushed.filter((name) => name.endsWith('.segment')),
    ['00000001.segment', '00000002.segment'],
  );
});

test('a deletion flushes the folder after it has put the database aside, and again after it has deleted node.json', async (t) => {
  const folder = join(temporaryFolder(t), 'n1');
  await withData(dataOptions(folder), async () => {});
  const { after, flushed } = watchFlushes(t);
  after('unlinkSync', ([path]) => path === join(folder, 'node.json') && flushed.push('deleted'));
  await deleteUnusedData(folder);
  assert.deepEqual(flushed, isWindows ? ['deleted'] : ['n1', 'deleted', 'n1']);
});

test('no file stays open after a store is closed or verified', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  const { openPaths } = watchFlushes(t);
  const large = 'x'.repeat(300_000);
  await withData(options, async ({ store }) => {
    for (const write of [
      logWrite(hardState(1), entries(1, 2, 1)),
      logWrite(null, entries(3, 1, 1, large)),
      ...snapshotWrites(point(1, 1), [large, 'in a file'], point(1, 1)),
    ])
      await store.persist(write);
  });
  await withData(options, ({ store }) => store.load());
  await verifyFolder(options.folder);
  assert.deepEqual(openPaths(), []);
});
