/**
 * Captures the state of the simulated cluster that the author of a simulator link saw, which anyone who opens the link
 * must see too.
 */

import { printable, toUtf8 } from '../../../src/core/base/index.ts';
import type { World } from '../../../src/engines/world/index.ts';

/** The fixtures have a dot for each byte outside ASCII. */
function dotted(text: string): string {
  return printable(toUtf8(text), Number.POSITIVE_INFINITY);
}

/** Returns the terms, leaders, logs and keys of a simulated cluster, and when each election was won. */
export function momentOf(world: World): unknown {
  const { nodes, events } = world.view;
  const won = events.filter(({ event }) => event === 'becameLeader');
  return {
    elections: won.map(({ at, node, term }) => `${Date.parse(at)} ms: ${node} in term ${term}`),
    nodes: nodes.map(({ id: node, state, report }) => {
      if (state === 'dead' || !report) return { node, state };
      const { role, term, leader, commitIndex } = report;
      const { entries } = world.ask({ type: 'log', node, from: null, to: null });
      const { pairs } = world.ask({ type: 'keys', node, prefix: '', max: 100 });
      const log = entries.map((entry) => `${entry.index}/${entry.term} ${dotted(entry.command)}`);
      const keys = pairs.map(({ key, value }) => dotted(`${key}=${value}`));
      return { node, state, role, term, leader, commitIndex, log: log.join('; '), keys };
    }),
  };
}
