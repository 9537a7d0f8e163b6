/** Lesson conditions about leaders, terms and membership. */

import { joinNames } from '../../../core/base/index.ts';
import { inEngineWords, majority, termOf } from '../../../core/control/index.ts';
import { type NodePhase, phaseName } from '../../picture/index.ts';
import type { Finding } from '../lesson.ts';
import { type LessonScene, leaderIn, newEventsIn, runningIn, subjectOf } from '../lesson-scene.ts';
import { nodesCalled } from '../nouns.ts';
import { whyNoLeader, whyNotUnited } from '../obstacles.ts';
import {
  type ConditionForms,
  countNodes,
  found,
  missing,
  needing,
  readEachNode,
} from './condition-form.ts';

const forms: ConditionForms = {
  'there is a leader': needing(['election'], (scene) => {
    const leader = leaderIn(scene);
    return leader
      ? found(`${leader.id} leads term ${leader.report.term}`)
      : missing(whyNoLeader(scene));
  }),
  'there is a new leader': needing(['election'], readNewLeader),
  '<node> is the leader': needing(['election'], (scene, name = '') => {
    const [node] = nodesCalled(scene, name);
    if (!node?.report) return missing(`there is no ${name}`);
    const holds = leaderIn(scene)?.id === node.id;
    const role = node.report.role === 'leader' ? 'leader' : `a ${phaseName(node.report.role)}`;
    const isUp = node.state === 'running';
    const text = isUp ? `${role} in term ${node.report.term}` : node.state;
    return { holds, text: `${node.id} is ${text}` };
  }),
  '<node> is a <follower|candidate|learner>': readRole,
  '<node> believes that it leads': (scene, name = '') => readRole(scene, name, 'leader'),
  '<node> is in term <number>': (scene, name = '', term = '') =>
    readEachNode(scene, name, ({ id, report }) => ({
      holds: report.term === Number(term),
      text: `${id} is in term ${report.term}`,
    })),
  'all nodes follow the leader': needing(['allNodes'], (scene) => {
    const why = whyNotUnited(scene);
    const leader = leaderIn(scene);
    if (why !== null || !leader) return missing(why ?? whyNoLeader(scene));
    return found(`all nodes are in term ${leader.report.term} and follow ${leader.id}`);
  }),
  'the term has risen': ({ view, before }) => {
    const [now, then] = [termOf(view), termOf(before)];
    const text = now > then ? `the term rose from ${then} to ${now}` : `the term is still ${now}`;
    return { holds: now > then, text };
  },
  '<count> nodes are <followers|preCandidates|candidates|leaders>': readRoles,
  'there are <number> voters': readVoters,
  'there are <number> learners': (scene, count) => {
    const learners = leaderIn(scene)?.report.learners ?? [];
    const holds = learners.length === Number(count);
    return { holds, text: subjectOf(learners, ['is a learner', 'are learners']) };
  },
};

export const leadershipForms: ConditionForms = Object.fromEntries(
  Object.entries(forms).map(([form, read]) => [
    form,
    (scene, ...words) => {
      const finding = read(scene, ...words);
      return { ...finding, text: inEngineWords(scene.view, finding.text) };
    },
  ]),
);

/** Holds when the current leader has a higher term than the leader at the start of the step. */
function readNewLeader(scene: LessonScene): Finding {
  const leader = leaderIn(scene);
  if (!leader) return missing(whyNoLeader(scene));
  const { term } = leader.report;
  const old = leaderIn({ view: scene.before });
  if (old && old.report.term >= term) {
    return missing(`${leader.id} still leads term ${term}`);
  }
  const votes = newEventsIn(scene)
    .filter((event) => event.event === 'votedFor' && event.term === term)
    .map(({ node, candidate }) => `${node} voted for ${candidate}`);
  const after = old ? `, after ${old.id} led term ${old.report.term}` : '';
  const how = votes.length > 0 ? `; ${joinNames(votes)}` : '';
  return found(`${leader.id} leads term ${term}${after}${how}`);
}

/** Checks the role that the node itself reports, so a deposed leader may still count as a leader. */
function readRole(scene: LessonScene, name = '', role = ''): Finding {
  return readEachNode(scene, name, ({ id, state, report }) => {
    if (state !== 'running') return missing(`${id} is ${state}`);
    return {
      holds: report.role === role,
      text: `${id} is a ${phaseName(report.role)} in term ${report.term}`,
    };
  });
}

function readRoles(scene: LessonScene, count = '', plural = ''): Finding {
  const role = plural.replace(/s$/, '');
  const running = runningIn(scene);
  const nodes = running.filter(({ report }) => report.role === role);
  const name = phaseName(role as NodePhase);
  const words = [`is a ${name}`, `are ${name}s`] as const;
  const terms = [...new Set(nodes.map(({ report }) => report.term))];
  const when = terms.length === 0 ? '' : ` in term ${joinNames(terms.map(String))}`;
  const ids = nodes.map(({ id }) => id);
  const { holds, text } = countNodes(count, ids, running.length, words);
  return { holds, text: `${text}${when}` };
}

/** Holds when all nodes follow one leader, whose latest configuration is committed and has `count` voters. */
function readVoters(scene: LessonScene, count: string | undefined): Finding {
  const leader = leaderIn(scene);
  if (!leader) return missing(whyNoLeader(scene));
  const { voters } = leader.report;
  const entries = scene.contents.get(leader.id)?.entries ?? [];
  const change = entries.findLast((entry) => entry.change !== undefined);
  const isSettled = change?.committed !== false && whyNotUnited(scene) === null;
  return {
    holds: voters.length === Number(count) && isSettled,
    text: `${leader.id} leads the voters ${joinNames(voters)}; ${majority(voters.length)} of them are a majority`,
  };
}
