/**
 * Converts V8's CPU profiles and allocation profiles into a common call tree, and sums its costs.
 */

import type { HeapProfiler, Profiler } from 'node:inspector';
import { type CallFrame, placeOf } from './call-frames.ts';

/**
 * A function on one call path. `self` is in milliseconds for a CPU profile, and in bytes for an
 * allocation profile.
 */
export interface CallNode {
  readonly frame: CallFrame;
  readonly self: number;
  readonly children: readonly CallNode[];
}

/** A function's self cost, summed over all call paths. */
interface FunctionCost {
  readonly frame: CallFrame;
  readonly self: number;
}

/** Returns the call tree of a CPU profile, excluding idle time. */
export function timeTree({ nodes, samples = [], timeDeltas = [] }: Profiler.Profile): CallNode {
  const selfMs = new Map<number, number>();
  for (const [at, id] of samples.entries()) {
    // Each delta is the time before its sample, so a sample's duration is the next delta.
    selfMs.set(id, (selfMs.get(id) ?? 0) + (timeDeltas[at + 1] ?? 0) / 1000);
  }
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const toTree = (id: number): CallNode[] => {
    const node = byId.get(id);
    if (!node || node.callFrame.functionName === '(idle)') return [];
    const children = (node.children ?? []).flatMap(toTree);
    return [{ frame: node.callFrame, self: selfMs.get(id) ?? 0, children }];
  };
  return toTree(nodes[0]?.id ?? 0)[0] ?? emptyTree;
}

export function allocationTree({ head }: HeapProfiler.SamplingHeapProfile): CallNode {
  const toTree = (node: HeapProfiler.SamplingHeapProfileNode): CallNode => ({
    frame: node.callFrame,
    self: node.selfSize,
    children: node.children.map(toTree),
  });
  return toTree(head);
}

export function totalOf({ self, children }: CallNode): number {
  return children.reduce((sum, child) => sum + totalOf(child), self);
}

/** Returns the functions sorted by self cost, most expensive first. */
export function costsOf(tree: CallNode): FunctionCost[] {
  const costs = new Map<string, FunctionCost>();
  const add = ({ frame, self, children }: CallNode): void => {
    const key = `${frame.functionName} ${placeOf(frame)}`;
    costs.set(key, { frame, self: self + (costs.get(key)?.self ?? 0) });
    for (const child of children) add(child);
  };
  add(tree);
  return [...costs.values()].sort((a, b) => b.self - a.self);
}

const emptyTree: CallNode = {
  frame: { functionName: '(root)', url: '', lineNumber: 0, columnNumber: 0 },
  self: 0,
  children: [],
};
