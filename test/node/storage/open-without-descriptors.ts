/**
 * Opens the data of a new node while this process has no file descriptor left.
 * descriptor-shortage.slow.test.ts runs it under a low limit.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { MessageChannel } from 'node:worker_threads';
import { DiskServer } from '../../../src/node/storage/thread/disk-server.ts';
import { takeAllDescriptors } from './take-descriptors.ts';

const { port1: supervisor, port2 } = new MessageChannel();
const place = { folder: process.argv[2] ?? '', clusterId: 'a'.repeat(32), nodeId: 'n1' };
const giveDescriptorsBack = takeAllDescriptors();
new DiskServer(port2, { ...place, voters: ['n1'], isNew: true });
const [report] = await once(supervisor, 'message');
giveDescriptorsBack();
assert.equal(report.type, 'failed');
assert.match(report.error.message, /ulimit -n/);
supervisor.close();
