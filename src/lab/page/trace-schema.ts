/** The schema for validating an external trace, from a saved failure or from a teacher's own scenario. */

import * as v from 'valibot';

const traceLimits = { nodesMax: 9, stepsMax: 10_000, countMax: 200 } as const;

const integer = v.pipe(v.number(), v.integer());
const node = v.pipe(v.string(), v.regex(/^n[1-9]$/));
const count = v.exactOptional(v.pipe(integer, v.minValue(1), v.maxValue(traceLimits.countMax)));
const messageName = {
  from: node,
  to: node,
  message: v.string(),
  position: integer,
};
const step = v.variant('type', [
  v.strictObject({
    type: v.literal('deliver'),
    ...messageName,
    withReply: v.exactOptional(v.boolean()),
    entriesMax: v.exactOptional(v.pipe(integer, v.minValue(0))),
    keepsCopy: v.exactOptional(v.boolean()),
  }),
  v.strictObject({ type: v.literal('drop'), ...messageName }),
  v.strictObject({
    type: v.picklist(['timeout', 'heartbeat', 'kill', 'restart', 'snapshot']),
    node,
  }),
  v.strictObject({ type: v.literal('set'), node, key: v.string(), value: v.string(), count }),
  v.strictObject({ type: v.literal('get'), node, key: v.string() }),
  v.strictObject({
    type: v.literal('retry'),
    node,
    key: v.string(),
    value: v.exactOptional(v.string()),
  }),
  v.strictObject({
    type: v.literal('calm'),
    goal: v.picklist(['leader', 'write', 'read', 'retry']),
    timeouts: count,
    catchesUp: v.exactOptional(v.boolean()),
    dropsMessages: v.exactOptional(v.boolean()),
  }),
]);

export const labTraceSchema = v.strictObject({
  nodes: v.pipe(integer, v.minValue(1), v.maxValue(traceLimits.nodesMax)),
  seed: v.pipe(integer, v.minValue(0)),
  steps: v.pipe(v.array(step), v.maxLength(traceLimits.stepsMax)),
});
