/** Compares what the picture says about each node, and about the client, with the cluster. */

import { isCutFrom, leaderOf, type NodeView } from '../../../src/core/control/index.ts';
import {
  all,
  checkMembers,
  colourOf,
  dataOf,
  hasStage,
  notesOf,
  numbersIn,
  type Reading,
  roleOf,
  textOf,
  wordFor,
  wordIn,
} from './reading.ts';

export function checkNodes(reading: Reading): void {
  const { body, view, direction } = reading;
  if (hasStage(reading))
    checkMembers(
      reading,
      all(body, '.stage .node').map((one) => dataOf(one, 'node')),
    );
  if (!direction) checkHeadline(reading);
  for (const node of view.nodes) {
    if (hasStage(reading)) checkOnStage(reading, node);
    checkKeys(reading, node);
    checkSessions(reading, node);
    checkConfiguration(reading, node);
    if (direction) checkIndexes(reading, node);
  }
}

function checkHeadline({ body, view, same }: Reading): void {
  const leader = leaderOf(view);
  const actual = leader ? `${leader.id} leads term ${leader.report?.term}` : 'No leader';
  const shown = textOf(body, 'header h1')?.match(/\S+ leads term \d+|No leader/)?.[0];
  same('headline', 'the header', shown, actual);
}

function checkOnStage(reading: Reading, node: NodeView): void {
  const { body, shows, same } = reading;
  const { id, state, report } = node;
  const drawn = body.querySelector(`.stage [data-node="${id}"]`);
  const shape = drawn?.querySelector('.node-shape');
  const role = state !== 'running' || shows('roles') ? roleOf(node) : null;
  same('name', id, textOf(shape, '.node-id'), id);
  same(`shape of a ${role ?? 'follower'} node`, id, dataOf(shape, 'phase'), role ?? 'follower');
  same('role', id, wordIn(textOf(notesOf(reading, id), '.node-role')), role && wordFor(role));
  same('term', id, numbersIn(textOf(shape, 'small')), shows('terms') ? [report?.term] : []);
  const colour = drawn?.closest('.termless') ? null : dataOf(drawn, 'term');
  same('colour', id, colour, shows('terms') ? colourOf(report?.term) : null);
}

function checkKeys(reading: Reading, { id, store }: NodeView): void {
  const { view, shows, same } = reading;
  const list = notesOf(reading, id)?.querySelector('.key-values');
  const valueIn = (sample: NodeView['store'], key: string | null) =>
    sample?.pairs.find((pair) => pair.key === key)?.value ?? null;
  const [newest] = view.nodes
    .filter((node) => node.store)
    .sort((a, b) => (b.report?.lastApplied ?? 0) - (a.report?.lastApplied ?? 0));
  for (const line of all(list, 'li:not(.rest)')) {
    const key = textOf(line, '.key');
    const value = valueIn(store, key);
    same('value', `${key} on ${id}`, textOf(line, 'b'), value);
    same(
      'stale value',
      `${key} on ${id}`,
      line.matches('.stale'),
      value !== valueIn(newest?.store, key),
    );
  }
  // On the dashboard, a vote may take the only line of a label.
  if (!list && shows('dashboard') && notesOf(reading, id)?.querySelector('.node-votes')) return;
  const [more = 0] = all(list, '.rest, i').flatMap((one) => numbersIn(textOf(one)));
  same('number of keys', id, all(list, 'b').length + more, shows('keys') ? (store?.count ?? 0) : 0);
}

function checkSessions(reading: Reading, { id, store }: NodeView): void {
  const shown = all(notesOf(reading, id), '.session').map((one) => [
    textOf(one, '.serial'),
    textOf(one, '.saved'),
  ]);
  const sessions = (reading.shows('sessions') && store?.sessions) || [];
  reading.same(
    'sessions',
    id,
    shown,
    sessions.map(({ serial, reply }) => [`#${serial}`, reply]),
  );
}

function checkConfiguration(reading: Reading, { id, state, report }: NodeView): void {
  const { view, shows, same } = reading;
  const shown = notesOf(reading, id)?.querySelector('.configuration');
  const { voters = [], learners = [] } =
    (shows('configuration') && state !== 'dead' && report) || {};
  const names = (selector: string) => all(shown, selector).map((one) => textOf(one));
  const isAway = (voter: string) =>
    isCutFrom(view, id, voter) || view.nodes.find((node) => node.id === voter)?.state !== 'running';
  same('voters', id, names('.voters b'), voters);
  same('voters out of reach', id, names('[data-reachable="false"]'), voters.filter(isAway));
  same('learners', id, textOf(shown, '.learners')?.match(/n\d+/g) ?? [], learners);
  const needed =
    voters.length > 0 ? `${Math.ceil((voters.length + 1) / 2)} of ${voters.length}` : undefined;
  same('size of a majority', id, textOf(shown)?.match(/\d+ of \d+/)?.[0], needed);
}

function checkIndexes(reading: Reading, { id }: NodeView): void {
  const { view, before, direction, shows, same } = reading;
  const leader = leaderOf(view)?.id;
  const [now, then] = [view, before].map((one) => {
    const nodeOf = (wanted?: string) => one?.nodes.find((node) => node.id === wanted);
    const own = nodeOf(id)?.state === 'dead' ? null : nodeOf(id)?.report;
    return { ...own, ...nodeOf(leader)?.report?.peers.find((peer) => peer.id === id) };
  });
  const lines = all(notesOf(reading, id), '.progress').map((one) => textOf(one));
  // A step that compares two logs leaves out the indexes of the other nodes.
  const compared = direction?.pointers.filter(({ type }) => type === 'check') ?? [];
  const isAside = compared.length > 0 && !compared.some(({ nodes }) => nodes.includes(id));
  if (isAside && lines.length === 0) return;
  for (const name of ['nextIndex', 'matchIndex', 'commitIndex', 'lastApplied'] as const) {
    const numbers = numbersIn(lines.find((line) => line?.startsWith(name)) ?? null);
    same(name, id, numbers.at(-1), shows(name) ? now?.[name] : undefined);
    if (shows(name) && now?.[name] !== undefined && then?.[name] !== undefined)
      same('index before the step', `${name} of ${id}`, numbers[0], then[name]);
  }
}

/** Each of the client's lines must be true. The latest request must have one, if it is of this step. */
export function checkClient({ body, view, before, direction, shows, same }: Reading): void {
  const requests = view.nodes
    .flatMap(({ id, requests }) => (requests?.notes ?? []).map((note) => ({ ...note, id })))
    .sort((a, b) => a.order - b.order);
  const actual = requests.map(({ id, serial, command, state, reply }) => {
    const number = shows('sessions') && serial !== undefined ? `#${serial} ` : '';
    return `${number}${command} ${id}: ${state === 'waiting' ? 'waiting…' : reply} (${state})`;
  });
  const shown = all(body, '.picture .client li').map((line) => {
    const parts = ['code', '.client-node', '.client-reply'].map((one) => textOf(line, one));
    return `${parts.join(' ')} (${dataOf(line.querySelector('.client-reply'), 'state')})`;
  });
  for (const line of shown)
    same('request', 'the client', line, actual.includes(line) ? line : actual);
  const isPointed = direction?.pointers.some(({ type }) => type === 'client');
  const hasClient = shows('client') || isPointed;
  const [latest, line = ''] = [requests.at(-1), actual.at(-1)];
  if (!hasClient || !latest || !before) return;
  const known = before.nodes.flatMap((node) => node.requests?.notes ?? []);
  if (known.every(({ order }) => order < latest.order))
    same(`${latest.state} request`, 'the client', shown.includes(line) ? line : shown, line);
  // Until a step has a request of its own, any reply would be taken for its answer.
  else if (direction && !isPointed)
    same(
      'request',
      'earlier replies',
      shown.filter((one) => !one.endsWith('(waiting)')),
      [],
    );
}
