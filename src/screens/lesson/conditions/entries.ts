/** Lesson conditions about individual log entries, and about the keys stored on nodes. */

import { joinNames } from '../../../core/base/index.ts';
import type { LogEntryView } from '../../../core/control/index.ts';
import type { Finding } from '../lesson.ts';
import {
  committedIn,
  entryOf,
  entryText,
  isCommand,
  type LessonScene,
  leaderIn,
  nodesHolding,
  runningIn,
  subjectOf,
} from '../lesson-scene.ts';
import { idsCalled, nodesCalled } from '../nouns.ts';
import { whyNoLeader, whyNotUnited } from '../obstacles.ts';
import {
  type ConditionForms,
  found,
  isCount,
  missing,
  needing,
  readEachNode,
} from './condition-form.ts';

const holds = ['holds', 'hold'] as const;

export const entryForms: ConditionForms = {
  '`<command>` is committed': needing(['majority', 'replication'], (scene, command = '') => {
    const entry = committedIn(scene, command);
    const holders = subjectOf(nodesHolding(scene, command), holds);
    if (entry) return found(`${holders} ${entryText(entry)}, which is committed`);
    if (!latestIn(scene, command)) {
      return missing(leaderIn(scene) ? `no log has ${command}` : whyNoLeader(scene));
    }
    const why = leaderIn(scene) ? '' : `; ${whyNoLeader(scene)}`;
    return missing(`${command} is not committed${why}`);
  }),
  '`<command>` is applied on all nodes': needing(['allNodes'], readAppliedByAll),
  '`<command>` is applied on <node>': needing(['majority'], (scene, command = '', name = '') =>
    readEachNode(scene, name, ({ id }) => {
      const entry = entryOf(scene, id, command);
      return entry?.applied
        ? found(`${id} has applied ${entryText(entry)}`)
        : missing(`${id} has not applied ${command}`);
    }),
  ),
  '`<command>` is in the log of <count> nodes': (scene, command = '', count = '') => {
    const holders = nodesHolding(scene, command);
    const only = holders.length === 1 ? 'only ' : '';
    const entry = latestIn(scene, command);
    return {
      holds: isCount(count, holders.length, runningIn(scene).length),
      text: `${only}${subjectOf(holders, holds)} ${entry ? entryText(entry) : command}`,
    };
  },
  '`<command>` is in the log of <node>': (scene, command = '', name = '') =>
    readEachNode(scene, name, ({ id }) => {
      const entry = entryOf(scene, id, command);
      return entry
        ? found(`${id} holds ${entryText(entry)}`)
        : missing(`${id} does not hold ${command}`);
    }),
  '`<command>` is <count> times in the log of <node>': readRepeats,
  'another entry is committed in place of `<command>`': needing(
    ['majority', 'replication'],
    readRival,
  ),
  '<number> entries were committed': needing(['majority', 'replication'], (scene, count) => {
    const [now, then] = [leaderIn(scene), leaderIn({ view: scene.before })];
    if (!now) return missing(whyNoLeader(scene));
    const added = now.report.commitIndex - (then?.report.commitIndex ?? 0);
    const text = `${now.id} has committed ${added} entries in this step`;
    return { holds: added >= Number(count), text };
  }),
  '<node> needs a snapshot': readSnapshotNeed,
  'the log of <node> is behind': readLogBehind,
  'the key `<key>` is `<value>` on <node>': (scene, key = '', value = '', name = '') => {
    const values = idsCalled(scene, name).map((id) => scene.contents.get(id)?.values[key]);
    const isSame = values.length > 0 && values.every((own) => own === value);
    return { holds: isSame, text: textOfKey(scene, key, name) };
  },
  'the key `<key>` is missing on <node>': (scene, key = '', name = '') => {
    const contents = idsCalled(scene, name).map((id) => scene.contents.get(id));
    const isMissing = contents.every((own) => own !== undefined && own.values[key] === undefined);
    return { holds: contents.length > 0 && isMissing, text: textOfKey(scene, key, name) };
  },
};

function latestIn(scene: LessonScene, command: string): LogEntryView | undefined {
  return runningIn(scene)
    .flatMap(({ id }) => entryOf(scene, id, command) ?? [])
    .sort((a, b) => a.index - b.index)
    .at(-1);
}

/** Holds when all nodes are running, follow one leader, and have applied the leader's entry for `command`. */
function readAppliedByAll(scene: LessonScene, command = ''): Finding {
  if (!leaderIn(scene)) return missing(whyNoLeader(scene));
  const entry = committedIn(scene, command);
  if (!entry)
    return missing(
      latestIn(scene, command) ? `${command} is not committed` : `no log has ${command}`,
    );
  const why = whyNotUnited(scene);
  if (why !== null) return missing(why);
  const late = scene.view.nodes.filter(({ id }) => {
    const own = entryOf(scene, id, command);
    return !(own?.applied && own.index === entry.index && own.term === entry.term);
  });
  if (late.length === 0) return found(`all nodes have applied ${entryText(entry)}`);
  const ids = late.map(({ id }) => id);
  return missing(`${subjectOf(ids, ['has', 'have'])} not applied ${entryText(entry)} yet`);
}

function readRepeats(scene: LessonScene, command = '', count = '', name = ''): Finding {
  const [node] = nodesCalled(scene, name);
  if (!node) return missing(`there is no ${name}`);
  const entries = scene.contents.get(node.id)?.entries ?? [];
  const same = entries.filter((entry) => isCommand(entry, command) && entry.applied);
  const indexes = joinNames(same.map(({ index }) => String(index)));
  const place = same.length === 0 ? '' : ` at index ${indexes}`;
  const text = `${node.id}'s log has "${command}" ${same.length === 1 ? 'once' : `${same.length} times`}${place}`;
  return { holds: isCount(count, same.length, entries.length), text };
}

/** Checks that a non-leader's log has `command` at an index where the leader has committed a different entry. */
function readRival(scene: LessonScene, command = ''): Finding {
  const leader = leaderIn(scene);
  if (!leader) return missing(whyNoLeader(scene));
  const [holder] = nodesHolding(scene, command).filter((id) => id !== leader.id);
  const lost = holder && entryOf(scene, holder, command);
  if (!lost) return missing(`no log but the leader's has ${command}`);
  const rival = scene.contents.get(leader.id)?.entries.find(({ index }) => index === lost.index);
  const place = `${holder} has ${entryText(lost)}`;
  if (!rival?.committed || rival.term === lost.term) return missing(place);
  return found(`${place}; there ${leader.id} has committed ${rival.command} of term ${rival.term}`);
}

/** Holds when all other running nodes have compacted away the next entry that the named node needs. */
function readSnapshotNeed(scene: LessonScene, name = ''): Finding {
  const [node] = nodesCalled(scene, name);
  if (!node?.report) return missing(`there is no ${name}`);
  const next = node.report.lastLogIndex + 1;
  const others = runningIn(scene).filter(({ id }) => id !== node.id);
  const starts = others.map(
    ({ id, report }) => `${id}'s log begins at index ${report.firstLogIndex}`,
  );
  const text = `${joinNames(starts)}; ${node.id} needs index ${next} next`;
  const isGone = others.length > 0 && others.every(({ report }) => report.firstLogIndex > next);
  return { holds: isGone, text };
}

/** Holds when the named node's log is less up to date than that of every other running node (dissertation 3.6.1). */
function readLogBehind(scene: LessonScene, name = ''): Finding {
  const [node] = nodesCalled(scene, name);
  if (!node?.report) return missing(`there is no ${name}`);
  const own = node.report;
  const others = runningIn(scene).filter(({ id }) => id !== node.id);
  const isAhead = others.every(
    ({ report }) =>
      report.lastLogTerm > own.lastLogTerm ||
      (report.lastLogTerm === own.lastLogTerm && report.lastLogIndex > own.lastLogIndex),
  );
  const ends = [node, ...others].map(
    ({ id, report }) =>
      `${id}'s log ends at index ${report?.lastLogIndex} in term ${report?.lastLogTerm}`,
  );
  return { holds: others.length > 0 && isAhead, text: joinNames(ends) };
}

function textOfKey(scene: LessonScene, key: string, name: string): string {
  const texts = nodesCalled(scene, name).map(({ id, state }) => {
    const contents = scene.contents.get(id);
    if (!contents) return `${id} is ${state}`;
    const value = contents.values[key];
    return value === undefined ? `${id} has no key ${key}` : `the key ${key} is ${value} on ${id}`;
  });
  return texts.length === 0 ? `there is no ${name}` : texts.join('; ');
}
