/**
 * Tests that a damaged cluster.json is reported without changing any file, and that the repair in
 * the error message works.
 */

import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { planCluster } from '../../../src/core/control/index.ts';
import { openClusterFolder } from '../../../src/engines/cluster/data/cluster-folder.ts';
import { repairAdvice } from '../../../src/engines/cluster/data/cluster-record.ts';
import { createClusterData } from '../../../src/engines/cluster/data/new-cluster-data.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { dataOptions, fileListing, withData } from '../../node/storage/fixtures.ts';

const damages: Record<string, (text: string) => string | null> = {
  removed: () => null,
  emptied: () => '',
  'cut short': (text) => text.slice(0, -10),
  zeroed: (text) => '\0'.repeat(text.length),
  'without a field': (text) => text.replace('isComplete', 'isCompletf'),
  'with a path for a node': (text) => text.replace('"n2"', '".."'),
};

test('the error for a damaged cluster.json includes a line of JSON that repairs the file when pasted into it', async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  const clusterId = await createClusterData({ dataDir, nodes: 2 }, async (clusterId, nodes) => {
    for (const { folder, nodeId } of nodes)
      await withData(dataOptions(folder, { clusterId, nodeId }), async () => {});
    return clusterId;
  });
  const file = join(dataDir, 'cluster.json');
  const open = () => openClusterFolder(planCluster({ dataDir }));
  for (const [what, damage] of Object.entries(damages)) {
    const text = damage(readFileSync(file, 'utf8'));
    if (text === null) rmSync(file);
    else writeFileSync(file, text);
    const before = fileListing(dataDir);
    const message = await open().then(
      () => '',
      (error: Error) => error.message,
    );
    assert.ok(message.includes(file), `${what}: ${message}`);
    assert.deepEqual(fileListing(dataDir), before);
    // The error message contains the JSON that repairs the file. A user may save it with PowerShell (as UTF-16) or with
    // TextEdit (with smart quotes).
    const line = message.slice(message.indexOf('{'));
    const typed = `\ufeff${line.replace(/"([^"]*)"/g, '“$1”')}\r\n`;
    writeFileSync(file, text === null ? Buffer.from(typed, 'utf16le') : line);
    const folder = await open();
    await folder.close();
    assert.deepEqual([folder.clusterId, folder.ids], [clusterId, ['n1', 'n2']]);
    writeFileSync(file, line);
  }
});

test('no repair is suggested if a node.json is unreadable, because it would leave that node out', async (t) => {
  const dataDir = temporaryFolder(t);
  mkdirSync(join(dataDir, 'n1'));
  writeFileSync(join(dataDir, 'n1/node.json'), '{"clusterId":"c1","nodeId":"n1"}');
  assert.match(await repairAdvice(dataDir), /"nodes":\["n1"\]/);
  mkdirSync(join(dataDir, 'n2/node.json'), { recursive: true });
  assert.equal(await repairAdvice(dataDir), '');
});
