/**
 * The error replies of a node that programs recognize by their first words. Clients and nodes of other releases match
 * them too, so these words can never change.
 */

export const notLeaderText = 'not leader';
export const noLeaderText = 'CLUSTERDOWN no leader';
/** Redis's exact message. Clients match on READONLY and reconnect. */
export const readonlyText = "READONLY You can't write against a read only replica.";
export const nothingNewText = 'nothing new to snapshot';

const transient = /* @__PURE__ */ new RegExp(
  `^(${notLeaderText}|READONLY|MOVED|CLUSTERDOWN|BUSY|UNCERTAIN)\\b`,
);

/** True for errors that a retry may resolve. After UNCERTAIN, the command may have been executed. */
export function isTransient(error: string): boolean {
  return transient.test(error);
}
