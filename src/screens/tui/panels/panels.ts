/** The registry of the terminal UI's panels. */

import type { ShownName } from '../scene.ts';
import { clientPanel } from './client-panel.ts';
import { eventsPanel } from './events-panel.ts';
import { helpPanel } from './help.ts';
import { historyPanel } from './history-panel.ts';
import { inspectorPanel } from './inspector-panel.ts';
import { keysPanel } from './keys-panel.ts';
import { linksPanel } from './links-panel.ts';
import { logPanel } from './log-panel.ts';
import { messagesPanel } from './messages-panel.ts';
import { nodeTable } from './node-table.ts';
import type { Panel } from './panel.ts';
import { timelinePanel } from './timeline-panel.ts';

export const panels: Readonly<Record<ShownName, Panel>> = {
  nodes: nodeTable,
  log: logPanel,
  links: linksPanel,
  messages: messagesPanel,
  events: eventsPanel,
  inspector: inspectorPanel,
  client: clientPanel,
  timeline: timelinePanel,
  keys: keysPanel,
  history: historyPanel,
  help: helpPanel,
};
