/**
 * Explains which Raft rule led to an entry being committed, dropped, lost or left pending.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { joinNames, unreachable } from '../../base/index.ts';
import { majority, type NodeId } from '../../raft/index.ts';

/**
 * An entry's outcome. `committed`: permanent. `dropped`: replaced by another leader's entry, or bound to be. `lost`: no
 * longer on any disk. `pending`: not decided yet.
 */
export type Fate = 'committed' | 'dropped' | 'lost' | 'pending';

interface FateFacts {
  readonly fate: Fate;
  readonly term: number;
  readonly isCommitted: boolean;
  /** The term of the leader that committed the entry. Null if no leader has a record of the commit. */
  readonly commitTerm: number | null;
  /** The nodes whose disks have held the entry. */
  readonly heldBy: readonly NodeId[];
  /** The number of voters; 0 when it is not known. */
  readonly voterCount: number;
}

const lostCommitText =
  'It was committed, and yet it is gone: disks confirmed what they did not keep, and Raft relies on them (dissertation 3.8).';

const voteRestriction =
  'A later leader needs a vote from that majority, and a node votes only for a candidate whose log is at least as up to date as its own (3.6.1). So every later leader has the entry, and no other can take its place.';

export function reasonFor(facts: FateFacts): string {
  switch (facts.fate) {
    case 'committed':
      return `${commitText(facts)} ${voteRestriction}`;
    case 'dropped':
      return reasonForDrop(facts);
    case 'lost':
      return facts.isCommitted
        ? lostCommitText
        : 'No disk held it when its node died. It was never acknowledged, and it did not happen (dissertation 3.8).';
    case 'pending':
      return reasonToWait(facts);
    default:
      return unreachable(facts.fate);
  }
}

/** Explains a commit. A majority counts only for an entry of the leader's own term (Figure 8 of the paper). */
function commitText({ term, commitTerm }: FateFacts): string {
  if (commitTerm === null) {
    return 'A leader counted a majority for an entry of its own term: this one, or a later one in its log (dissertation 3.6.2).';
  }
  return commitTerm > term
    ? `It was committed indirectly. A majority is not enough for an entry of an older term, but the leader of term ${commitTerm} counted a majority for a later entry of its own term, which commits all before it (dissertation 3.6.2).`
    : `The leader of term ${term} counted a majority for it, and it is an entry of that leader's own term (dissertation 3.6.2).`;
}

function reasonForDrop(facts: FateFacts): string {
  const { heldBy, voterCount, isCommitted } = facts;
  if (isCommitted) return lostCommitText;
  if (voterCount > 0 && heldBy.length >= majority(voterCount)) {
    return `It did not happen, although ${holdersText(facts)}. A majority alone commits nothing: a leader must count one for an entry of its own term, this one or a later one, and none did. So a node without the entry could still be elected, since its last entry had a newer term (dissertation 3.6.2).`;
  }
  return `It never happened: ${holdersText(facts)}, which is no majority, so it was never committed and no client was told OK. The others elected a leader without it, and the leader's log wins (dissertation 3.5).`;
}

function reasonToWait(facts: FateFacts): string {
  const { heldBy, voterCount } = facts;
  if (voterCount > 0 && heldBy.length >= majority(voterCount)) {
    return `A majority has it, but that alone does not commit it: ${holdersText(facts)}. ${commitRule(facts)}`;
  }
  return `It waits for a majority: ${holdersText(facts)}, and ${majority(voterCount)} are needed. ${commitRule(facts)}`;
}

function commitRule({ term }: FateFacts): string {
  return `The leader of term ${term} commits it once it has counted a majority, and a later leader only with an entry of its own term after it (dissertation 3.6.2).`;
}

function holdersText({ heldBy, voterCount }: FateFacts): string {
  const only = heldBy.length === 1 ? 'only ' : '';
  const names = heldBy.length === 0 ? 'no disk' : `${only}${joinNames(heldBy)}`;
  return `${names} held it${voterCount === 0 ? '' : `, ${heldBy.length} of ${voterCount} voters`}`;
}
