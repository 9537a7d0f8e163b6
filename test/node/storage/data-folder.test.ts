/**
 * Tests creating and opening data folders: which node owns a folder, locking, kills during creation, and unusable
 * folders.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import promises from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { LetoError } from '../../../src/core/base/errors.ts';
import { shortMessage } from '../../../src/core/base/index.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import {
  DataFolder,
  type DataOptions,
  deleteUnusedData,
  readOwner,
} from '../../../src/node/storage/data-folder.ts';
import { DiskStore } from '../../../src/node/storage/disk-store.ts';
import { verifyFolder } from '../../../src/node/storage/verify/verify-folder.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { countCalls } from './count-calls.ts';
import {
  crashImage,
  dataOptions,
  entries,
  fileListing,
  hardState,
  logWrite,
  point,
  snapshotWrites,
  withData,
} from './fixtures.ts';
import { startWriter } from './start-writer.ts';
import { writtenOnce } from './written-once.ts';

const oneWrite = logWrite(hardState(1, 'n1'), entries(1, 1, 1));

/** Creates data with one write in it. Returns its folder. */
async function writeData(options: DataOptions): Promise<string> {
  await withData(options, ({ store }) => store.persist(oneWrite));
  return options.folder;
}

function nodeFolder(t: TestContext): string {
  return join(temporaryFolder(t), 'n1');
}

const copyOfData = writtenOnce((t) => writeData(dataOptions(nodeFolder(t))));

async function checkRefused(options: DataOptions, code: string, message: RegExp): Promise<void> {
  await assert.rejects(DataFolder.open(options), (error: LetoError) => {
    assert.equal(error.code, code);
    assert.match(error.message, message);
    assert.ok(error.message.includes(shortMessage(options.folder)), 'the message names the folder');
    return true;
  });
}

test('a new data folder and its node.json are accessible only to their owner', async (t) => {
  const folder = join(temporaryFolder(t), 'clusters', 'n1');
  await writeData(dataOptions(folder));
  assert.deepEqual(readdirSync(folder).sort(), ['node.json', 'raft-log']);
  // Windows has no modes: a file inherits the permissions of its folder.
  if (isWindows) return;
  for (const path of [join(folder, '..'), folder, join(folder, 'raft-log')]) {
    assert.equal(statSync(path).mode & 0o777, 0o700, path);
  }
  assert.equal(statSync(join(folder, 'node.json')).mode & 0o777, 0o600);
});

test('a node can store its data in an existing folder that contains unrelated files', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'README'), 'not ours');
  await writeData(dataOptions(folder));
  assert.deepEqual(readdirSync(folder).sort(), ['README', 'node.json', 'raft-log']);
});

test('a data folder keeps its stored initial voters when it is reopened with a different list of voters', async (t) => {
  const folder = await copyOfData(t);
  const { base } = await withData(dataOptions(folder, { voters: ['n1', 'n7'] }), ({ store }) =>
    store.load(),
  );
  assert.deepEqual(base.configuration, { voters: ['n1', 'n2', 'n3'].map(nodeId), learners: [] });
});

test('opening a data folder that belongs to another cluster fails', async (t) => {
  const folder = await copyOfData(t);
  const options = dataOptions(folder, { clusterId: 'c2' });
  await checkRefused(
    options,
    'LETO_DATA_FOREIGN',
    /another cluster \(c1, not c2\); choose another/,
  );
});

test('opening a data folder that belongs to another node fails', async (t) => {
  const folder = await copyOfData(t);
  const options = dataOptions(folder, { nodeId: 'n2' });
  await checkRefused(options, 'LETO_DATA_FOREIGN', /another node \(n1, not n2\); choose another/);
});

test('two nodes whose databases were swapped both refuse to open their data', async (t) => {
  const parent = temporaryFolder(t);
  const [n1, n2] = ['n1', 'n2'].map((id) => dataOptions(join(parent, id), { nodeId: id }));
  assert.ok(n1 && n2);
  await writeData(n1);
  await writeData(n2);
  renameSync(join(n1.folder, 'raft-log'), join(parent, 'swap'));
  renameSync(join(n2.folder, 'raft-log'), join(n1.folder, 'raft-log'));
  renameSync(join(parent, 'swap'), join(n2.folder, 'raft-log'));
  for (const options of [n1, n2]) {
    await checkRefused(options, 'LETO_DATA_FOREIGN', /is the database of another node/);
  }
});

test('a node refuses to open its data folder if the database inside was deleted, emptied or recreated', async (t) => {
  const changes: readonly ((database: string) => void)[] = [
    (database) => rmSync(database, { recursive: true }),
    (database) => {
      rmSync(database, { recursive: true });
      mkdirSync(database);
    },
  ];
  for (const change of changes) {
    const folder = await copyOfData(t);
    change(join(folder, 'raft-log'));
    for (let start = 1; start <= 2; start += 1) {
      await checkRefused(dataOptions(folder), 'LETO_DATA_DAMAGED', /missing; this node stays down/);
    }
  }
  const folder = await copyOfData(t);
  rmSync(join(folder, 'raft-log'), { recursive: true });
  await DiskStore.create(join(folder, 'raft-log'), 'another');
  await checkRefused(dataOptions(folder), 'LETO_DATA_FOREIGN', /database of another node/);
});

test('a missing data folder of an existing node is an error and is not recreated', async (t) => {
  const options = dataOptions(nodeFolder(t), { isNew: false });
  await checkRefused(options, 'LETO_DATA_DAMAGED', /raft-log is missing/);
  assert.deepEqual(readdirSync(join(options.folder, '..')), []);
  mkdirSync(options.folder);
  await checkRefused(options, 'LETO_DATA_DAMAGED', /raft-log is missing/);
  assert.deepEqual(readdirSync(options.folder), []);
});

test('a data folder is rejected as damaged if it has a Raft log but no metadata file (node.json)', async (t) => {
  const folder = await copyOfData(t);
  const message = /node\.json is damaged: it is missing/;
  rmSync(join(folder, 'node.json'));
  const before = fileListing(folder);
  await assert.rejects(readOwner(folder), message);
  for (const isNew of [true, false])
    await checkRefused(dataOptions(folder, { isNew }), 'LETO_DATA_DAMAGED', message);
  await deleteUnusedData(folder);
  assert.deepEqual(fileListing(folder), before);
});

test('closing a data folder saves the counts of its writes in node.json, unless it is told not to', async (t) => {
  const folder = await copyOfData(t);
  const counts = async () => {
    const owner = await readOwner(folder);
    return [owner?.writes, owner?.batches];
  };
  const data = await DataFolder.open(dataOptions(folder));
  for (const write of snapshotWrites(point(1, 1), ['state'])) await data.store.persist(write);
  await data.close({ keepsIdentity: true });
  assert.deepEqual(await counts(), [1, 0]);
  await withData(dataOptions(folder), async ({ store }) => {
    assert.deepEqual(await counts(), [1, 1]);
    await store.persist(logWrite(hardState(2), []));
  });
  assert.deepEqual(await counts(), [2, 1]);
});

test('a corrupt node.json is rejected as damaged', async (t) => {
  const folder = await copyOfData(t);
  const path = join(folder, 'node.json');
  const text = readFileSync(path, 'utf8');
  for (const damaged of ['', '{', 'null', '17', '[]', '{}', text.replace('n1', 'n2')]) {
    writeFileSync(path, damaged);
    await checkRefused(dataOptions(folder), 'LETO_DATA_DAMAGED', /node\.json is damaged: /);
  }
  writeFileSync(path, text);
  await withData(dataOptions(folder), async () => {});
});

test('a data folder cannot be opened while this process or another one has it open', async (t) => {
  const options = dataOptions(nodeFolder(t));
  const words = /log is in use by another process; stop that process/;
  await withData(options, () => checkRefused(options, 'LETO_DATA_LOCKED', words));
  const other = startWriter(t, options);
  await once(other, 'message');
  await checkRefused(options, 'LETO_DATA_LOCKED', words);
  other.kill('SIGKILL');
  await once(other, 'exit');
  await withData(options, async () => {});
});

test('opening a data folder that is not writable fails', async (t) => {
  const parent = temporaryFolder(t);
  writeFileSync(join(parent, 'file'), '');
  const words = /^cannot write to .*; make it a writable folder with free space, or choose another/;
  for (const name of ['file', 'file/below', 'x'.repeat(300)]) {
    await checkRefused(dataOptions(join(parent, name)), 'LETO_DATA_UNWRITABLE', words);
  }
});

/**
 * For each step of creating a data folder (see DataFolder), a function that leaves the files as an interruption after
 * that step would.
 */
const interruptions: readonly { readonly after: string; leave(folder: string): void }[] = [
  {
    after: 'the folder is created',
    leave: (folder) => {
      rmSync(join(folder, 'raft-log'), { recursive: true });
      rmSync(join(folder, 'node.json'));
    },
  },
  {
    after: 'the files of the database appear',
    leave: (folder) => {
      rmSync(join(folder, 'node.json'));
      renameSync(join(folder, 'raft-log'), join(folder, 'raft-log.new-1'));
      rmSync(join(folder, 'raft-log.new-1', 'segments'), { recursive: true });
      for (const name of readdirSync(join(folder, 'raft-log.new-1'))) {
        writeFileSync(join(folder, 'raft-log.new-1', name), '');
      }
    },
  },
  {
    after: 'the database is created',
    leave: (folder) => {
      rmSync(join(folder, 'node.json'));
      renameSync(join(folder, 'raft-log'), join(folder, 'raft-log.new-1'));
    },
  },
  {
    after: 'the database is moved into place',
    leave: (folder) => rmSync(join(folder, 'node.json')),
  },
  {
    after: 'node.json is half written',
    leave: (folder) => {
      const text = readFileSync(join(folder, 'node.json'), 'utf8');
      writeFileSync(join(folder, 'node.json.new'), text.slice(0, 20));
      rmSync(join(folder, 'node.json'));
    },
  },
];

for (const { after, leave } of interruptions) {
  test(`creating a data folder resumes on the next start if interrupted after ${after}`, async (t) => {
    const folder = nodeFolder(t);
    await withData(dataOptions(folder), async () => {});
    leave(folder);
    // The node has never run, so even its initial configuration may change.
    const options = dataOptions(folder, { voters: ['n1', 'n2'] });
    await withData(options, async ({ store }) => {
      const { base, hardState, entries } = await store.load();
      assert.deepEqual(base.configuration.voters, ['n1', 'n2']);
      assert.deepEqual([hardState.currentTerm, hardState.votedFor, entries], [0, null, []]);
      await store.persist(oneWrite);
    });
    assert.deepEqual(readdirSync(folder).sort(), ['node.json', 'raft-log']);
    const state = await withData(options, ({ store }) => store.load());
    assert.deepEqual(state.entries, oneWrite.entries);
  });
}

test('a restore interrupted before it moves the database into place is finished on the next start', async (t) => {
  const folder = await copyOfData(t);
  const { storeId } = JSON.parse(readFileSync(join(folder, 'node.json'), 'utf8'));
  renameSync(join(folder, 'raft-log'), join(folder, `raft-log.new-${storeId}`));
  assert.equal((await verifyFolder(folder)).lastIndex, 1);
  const state = await withData(dataOptions(folder), ({ store }) => store.load());
  assert.deepEqual(state.entries, oneWrite.entries);
  assert.deepEqual(readdirSync(folder).sort(), ['node.json', 'raft-log']);
});

test('a data folder whose deletion was interrupted opens without a damage error', async (t) => {
  const folder = await copyOfData(t);
  const images: string[] = [];
  const { rm } = promises;
  const unlink = unlinkSync;
  const unlinkBetweenImages = (path: string) => {
    images.push(crashImage(folder, nodeFolder(t)));
    unlink(path);
    images.push(crashImage(folder, nodeFolder(t)));
  };
  countCalls(t, 'unlinkSync').mockImplementation((path: string) =>
    path === join(folder, 'node.json') ? unlinkBetweenImages(path) : unlink(path),
  );
  const removals = t.mock.method(promises, 'rm', (path: string, options?: object) => {
    if (path.startsWith(folder)) unlinkBetweenImages(join(path, 'CURRENT'));
    return rm(path, options);
  });
  syncBuiltinESMExports();
  await deleteUnusedData(folder).finally(() => {
    removals.mock.restore();
    syncBuiltinESMExports();
  });
  assert.deepEqual([images.length, readdirSync(join(folder, '..'))], [4, []]);
  for (const image of images) {
    await withData(dataOptions(image), async () => {});
    assert.deepEqual(readdirSync(image).sort(), ['node.json', 'raft-log']);
  }
});

test('a process that is killed while it writes loses no confirmed write', async (t) => {
  const options = dataOptions(nodeFolder(t));
  for (let round = 1; round <= 8; round += 1) {
    const writer = startWriter(t, options);
    let confirmed = 0;
    writer.on('message', (index: number) => {
      confirmed = index;
      if (index % 10 === round) writer.kill('SIGKILL');
    });
    await once(writer, 'exit');
    const { entries: log } = await withData(options, ({ store }) => store.load());
    assert.ok(confirmed > 0 && log.length >= confirmed, `${log.length} of ${confirmed}`);
    assert.deepEqual(log, entries(1, log.length, 1));
  }
});

test('a node loads its log intact after its data folder is replaced with a complete copy', async (t) => {
  const options = dataOptions(nodeFolder(t));
  await writeData(options);
  const copy = crashImage(options.folder, `${options.folder}-copy`);
  rmSync(options.folder, { recursive: true });
  renameSync(copy, options.folder);
  assert.deepEqual(
    (await withData(options, ({ store }) => store.load())).entries,
    oneWrite.entries,
  );
});
