/** The registry of the terminal UI's panels. */

import type { ShownName } from '../scene.js';
import { clientPanel } from './client-panel.js';
import { eventsPanel } from './events-panel.js';
import { helpPanel } from './help.js';
import { historyPanel } from './history-panel.js';
import { inspectorPanel } from './inspector-panel.js';
import { keysPanel } from './keys-panel.js';
import { linksPanel } from './links-panel.js';
import { logPanel } from './log-panel.js';
import { messagesPanel } from './messages-panel.js';
import { nodeTable } from './node-table.js';
import type { Panel } from './panel.js';
import { timelinePanel } from './timeline-panel.js';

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
