/** Turns Redis and Sentinel log lines about a failover into sentences, each followed by the original event name. */

import type { NodeId, Observation } from '../../core/control/index.ts';

/** Explains a Sentinel log line. `own` is the node that logged it, and `nodes` are those it mentions, in order. */
type Sentence = (own: NodeId, nodes: readonly string[]) => string;

const sentences: readonly (readonly [RegExp, Sentence])[] = [
  [
    / (\+sdown) master /,
    (own, [master]) => `${own}'s Sentinel gets no reply from the master ${master}`,
  ],
  [/ (-sdown) master /, (own, [master]) => `${own}'s Sentinel hears the master ${master} again`],
  [
    / (\+odown) master /,
    (own, [master]) => `${own}'s Sentinel has a quorum that ${master} is down`,
  ],
  [/ (\+elected-leader) /, (own) => `${own}'s Sentinel leads the failover`],
  [
    / (\+promoted-slave) /,
    (own, [replica]) => `${own}'s Sentinel has promoted ${replica} to master`,
  ],
  [/ (-failover-abort-[\w-]+) /, (own) => `${own}'s Sentinel gives up its failover`],
  [/ (\+switch-master) /, (own, [, master]) => `${own}'s Sentinel now sends clients to ${master}`],
  [
    / (\+convert-to-slave) /,
    (own, [old, master]) => `${own}'s Sentinel makes the old master ${old} a replica of ${master}`,
  ],
  [/ (\+tilt) /, (own) => `${own}'s Sentinel has lost track of time, and waits before it acts`],
  [/ sync: (Flushing old data)/, (own) => `${own} discards its data, and loads its master's`],
];

/** Explains a Redis or Sentinel log line in plain English. Returns null if it is not about a failover. */
export function describeLogLine(
  own: NodeId,
  line: string,
  nameOf: (port: number) => string,
): Observation | null {
  for (const [pattern, sentence] of sentences) {
    const [, event] = pattern.exec(line) ?? [];
    if (event === undefined) continue;
    const ports = [...line.matchAll(/127\.0\.0\.1 (\d+)/g)];
    const nodes = ports.map(([, port]) => nameOf(Number(port)));
    const kind = event as NonNullable<Observation['kind']>;
    const master = kind === '+sdown' && nodes[0];
    return { kind, message: `${sentence(own, nodes)} (${kind})`, ...(master && { master }) };
  }
  return null;
}
