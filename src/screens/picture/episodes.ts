/** Summarises a cluster's events as episodes: a cause, the few things that followed, and the outcome. */

import {
  type ClusterView,
  isLinkCut,
  isSupported,
  leaderOf,
  majority,
  type NodeView,
} from '../../core/control/index.ts';
import { type Draft, EpisodeBuilder, isAside, msBetween } from './episode-builder.ts';
import { importances, type Sentence, sentence } from './episode-words.ts';
import { isFaultOrLoss } from './event-marks.ts';

export interface Episode {
  readonly at: string;
  readonly lines: readonly EpisodeLine[];
}

export interface EpisodeLine extends Sentence {
  /** The time since the cause. Null for the cause, which comes first, and for a line about the present state. */
  readonly afterMs: number | null;
}

const cache = /* @__PURE__ */ new WeakMap<
  object,
  { isOwn: boolean; drafts: Draft[]; episodes: Episode[] }
>();

/** Returns the episodes, oldest first. With `isOwn` they read "You killed n1", and otherwise "n1 was killed". */
export function episodesOf(view: ClusterView, isOwn: boolean): readonly Episode[] {
  let known = cache.get(view.events);
  if (known?.isOwn !== isOwn) {
    const { drafts } = new EpisodeBuilder(view, isOwn);
    known = { isOwn, drafts, episodes: drafts.map((draft) => episodeOf(draft)) };
    cache.set(view.events, known);
  }
  // The present state says nothing about earlier episodes.
  const at = known.drafts.findLastIndex((draft) => !isAside(draft));
  const latest = known.drafts[at];
  if (!latest || !isSupported(view, 'guarantees') || !isSupported(view, 'messages'))
    return known.episodes;
  const episode = episodeOf(withCatchUp(latest, view));
  const outcome = presentOutcome(latest, view);
  const lines = outcome ? [...episode.lines, { ...outcome, afterMs: null }] : episode.lines;
  return known.episodes.with(at, { ...episode, lines });
}

/** Formats the `afterMs` of a line, as in `+1.3 s`. */
export function delayText(ms: number | null): string {
  if (ms === null) return '';
  return ms < 1000 ? `+${Math.round(ms)} ms` : `+${(ms / 1000).toFixed(ms < 100_000 ? 1 : 0)} s`;
}

function episodeOf({ cause, lines }: Draft): Episode {
  const timed = [...lines.values()].map(({ events, words }) => ({
    ...words,
    afterMs: msBetween(cause, events[0]),
  }));
  timed.sort((a, b) => a.afterMs - b.afterMs);
  const asCause = { afterMs: null, importance: importances.cause };
  return {
    at: cause.at,
    lines: timed.map((line, at) => (at > 0 ? line : { ...line, ...asCause })),
  };
}

/** Adds "and has caught up" once the nodes that came back hold what was committed when they did. */
function withCatchUp(draft: Draft, view: ClusterView): Draft {
  const line = draft.lines.get('becameFollower');
  const leader = leaderOf(view)?.report;
  if (!line || !leader) return draft;
  const hasCaughtUp = line.events.every(({ node, term, order }) => {
    // Under load a follower is often an entry behind, so a moving target would make the line flicker.
    const commit = view.events.find((one) => one.order > order && one.event === 'entryCommitted');
    const report = view.nodes.find(({ id }) => id === node)?.report;
    return (
      term === leader.term &&
      report?.lastLogTerm === term &&
      report.lastLogIndex >= (commit?.index ?? leader.commitIndex)
    );
  });
  if (!hasCaughtUp) return draft;
  const has = line.events.every(({ node }) => node === line.events[0].node) ? 'has' : 'have';
  const words = sentence('outcome', `${line.words.text.slice(0, -1)}, and ${has} caught up`);
  return { ...draft, lines: new Map(draft.lines).set('becameFollower', { ...line, words }) };
}

/** Says whether writes succeed now. Null if the episode has said so, or if it depends on chance. */
function presentOutcome({ cause, lines }: Draft, view: ClusterView): Sentence | null {
  const leader = leaderOf(view);
  const voters = view.nodes.filter(
    ({ id, report }) => leader?.report?.voters.includes(id) ?? report?.voter ?? true,
  );
  const alive = voters.filter(({ state }) => state === 'running' || state === 'starting');
  const reachedBy = (node: NodeView) => alive.filter(({ id }) => !isLinkCut(view, node.id, id));
  const noun = voters.length < view.nodes.length ? 'voter' : 'node';
  const share = (count: number) =>
    `${count} of ${voters.length} ${noun}s ${count === 1 ? 'is' : 'are'}`;
  const most = Math.max(0, ...alive.map((node) => reachedBy(node).length));
  if (most < majority(voters.length) && cause.event !== 'started') {
    const why = most > 0 ? `${share(most)} no majority` : `no ${noun} is running`;
    return { ...sentence('outcome', `Writes have stopped: ${why}`), isAlert: true };
  }
  const isFault = isFaultOrLoss(cause) || cause.event === 'stopped';
  if (!leader || view.speed === 0 || !isFault || lines.has('becameLeader')) return null;
  // A leader accepts no writes while it hands over, and a higher term is about to depose it.
  const step = view.events.findLast(({ event }) => /^(transfer|becameLeader)/.test(event));
  const isRival = ({ report }: NodeView) => (report?.term ?? 0) > (leader.report?.term ?? 0);
  if (step?.event === 'transferStarted' || reachedBy(leader).some(isRival)) return null;
  const healthy = reachedBy(leader).filter(
    ({ id, report }) =>
      report?.leader === leader.id &&
      !view.faults.disks.some(({ node, type }) => node === id && type !== 'lying') &&
      !view.links.some(({ from, to }) =>
        [from, to].every((end) => end === id || end === leader.id),
      ),
  );
  if (healthy.length < Math.max(2, majority(voters.length)) || !healthy.includes(leader))
    return null;
  return sentence('outcome', `Writes go on: ${share(healthy.length)} a majority`);
}
