import type { DiskFault } from '../../core/control/index.ts';

/** The disk faults that the UIs offer, with their labels on the web page. Only the CLI can set a custom delay. */
export const diskChoices: readonly { readonly label: string; readonly fault: DiskFault }[] = [
  { label: 'Disk is fine', fault: { type: 'ok' } },
  { label: 'Disk is slow', fault: { type: 'slow', delayMs: 100 } },
  { label: 'Disk is full', fault: { type: 'full' } },
  { label: 'Disk fails', fault: { type: 'failing' } },
  { label: 'Disk lies about syncs', fault: { type: 'lying' } },
];
