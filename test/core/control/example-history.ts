/** An example history of a log entry that only n1 held, and that n1 later dropped. */

import {
  type EntryHistory,
  entryHistoryOf,
  Ledger,
  nodeEvidenceOf,
} from '../../../src/core/control/index.ts';
import { nodeView } from './fixtures.ts';

/** The steps of the history begin at `startedAt`, an ISO time, and are a second apart. */
export function droppedHistory(index: number, command: string, startedAt: string): EntryHistory {
  const [own, others] = [new Ledger(), new Ledger()];
  own.mark('proposed', index, index, 0, 1, 0b111);
  own.mark('synced', index, index, 1000);
  own.mark('dropped', index, index, 3000, 1);
  own.keepDropped(index, 1, command);
  others.mark('proposed', index, index, 2000, 2, 0b111);
  others.mark('committed', index, index, 2000, 2, 0b110);
  const accounts = [
    nodeEvidenceOf(nodeView('n1'), index, own.read(index), null),
    nodeEvidenceOf(nodeView('n2'), index, others.read(index), null),
  ];
  const toDate = (atMs: number) => new Date(Date.parse(startedAt) + atMs).toISOString();
  return entryHistoryOf(index, accounts, toDate);
}
