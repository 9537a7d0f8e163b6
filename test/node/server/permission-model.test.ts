/**
 * Compares a cluster with a small model of ACL permissions. In each episode a client sends a request, its user changes, and
 * it sends the request again: before and after its node has caught up. Exactly what the model allows must take effect or be
 * revealed. `SEED=7` draws other users, changes and requests.
 */

import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import * as actions from './permission-actions.ts';
import { type HttpAction, RespUser, runOverHttp } from './permission-clients.ts';
import { PermissionCluster, type Place, places } from './permission-cluster.ts';
import { drawRules, drawUser, Rules } from './permission-model.ts';

type Action = actions.Action;
type Draw = (prng: Prng) => Action;

const { reads, writes, publications, readingScripts, writingScripts, publishingScripts } = actions;
const anyStep = [...reads, ...writes, ...publications, ...readingScripts];

function overHttp(draw: Draw, ...lines: readonly string[]): Draw {
  return (prng): HttpAction => {
    const action = draw(prng);
    return { ...action, http: prng.pick(lines).replace('KEY', action.line.split(' ')[1] ?? '') };
  };
}

/** Stands for a route that needs only a login. */
const status: Draw = (prng) => ({ ...actions.get(prng), kind: 'node' });

/** Each kind of request: how it is sent, and what its commands are drawn from. */
const requests: readonly (readonly [Episode['form'], ...(readonly Draw[])[]])[] = [
  ['alone', reads],
  ['alone', writes],
  ['alone', publications],
  ['alone', readingScripts],
  ['alone', writingScripts],
  ['alone', publishingScripts],
  ['alone', actions.serverCommands],
  ['transaction', reads, [...reads, ...readingScripts]],
  ['transaction', writes, anyStep],
  ['transaction', publications, anyStep],
  ['transaction', [...writingScripts, ...publishingScripts], anyStep],
  ['blocking', actions.blockingCommands],
  ['listening', actions.listeningCommands],
  ['http', [overHttp(actions.get, 'GET /db/KEY', 'GET /get?key=KEY')]],
  ['http', [overHttp(actions.get, 'GET /db/KEY?relaxed=true')]],
  ['http', [overHttp(status, 'GET /status')]],
  ['http', [overHttp(status, 'GET /metrics')]],
  ['http', [overHttp(actions.set, 'PUT /db/KEY')]],
  [
    'http',
    [overHttp(actions.set, 'POST /set?key=KEY&value=1'), overHttp(actions.del, 'DELETE /db/KEY')],
  ],
];

interface Episode {
  readonly form: 'alone' | 'transaction' | 'blocking' | 'listening' | 'http';
  readonly actions: readonly Action[];
  readonly name: string;
  readonly password: string | null;
  /** The ACL commands that set the user up, and that change it. */
  readonly start: string;
  readonly change: readonly string[];
}

type Aspect = keyof typeof drawRules | 'existence';
const aspects = [...Object.keys(drawRules), 'existence'] as Aspect[];

function drawEpisode(
  prng: Prng,
  [form, ...steps]: (typeof requests)[number],
  aspect: Aspect,
  isUnrestricted: boolean,
): Episode {
  const name = aspect !== 'existence' && prng.chance(0.25) ? 'default' : 'ann';
  const start = `acl setuser ${name} ${drawUser(prng, isUnrestricted)}`;
  const password = name === 'default' && start.includes('nopass') ? null : 'one';
  const change =
    aspect === 'existence'
      ? [`acl deluser ${name}`, ...(prng.chance(0.7) ? [start] : [])]
      : [`acl setuser ${name} ${drawRules[aspect](prng)}`];
  const drawn = prng.shuffle(steps.map((draws) => prng.pick(draws)(prng)));
  return { form, actions: drawn, name, password, start, change };
}

/** Says whether the request is allowed before the change, and after it. */
function courseOf({ form, actions, name, password, start, change }: Episode): string {
  const before = new Rules().after(start);
  const after = change.reduce((rules, line) => rules.after(line), before);
  const login = before.logIn(name, password);
  const needs = actions.flatMap(({ need, call }) => (call ? [need, call] : [need]));
  if (form === 'http' && actions[0]?.kind === 'node') needs.length = 0;
  if (form === 'transaction') needs.push({ command: 'multi' }, { command: 'exec' });
  return [before, after]
    .map((rules) => (login && rules.accepts(login) && rules.allows(login, ...needs) ? 'yes' : 'no'))
    .join(' ');
}

const drawsMax = 150;

/**
 * Few random changes affect a random request. So for each aspect of a user, this looks for a change of that aspect that
 * revokes the permission for a kind of request. It adds a change that grants it, and one that leaves it as it is.
 */
function* drawEpisodes(prng: Prng, request: (typeof requests)[number]): Generator<Episode> {
  const goals: (readonly [Aspect | null, course: string, isUnrestricted: boolean])[] = [
    ...aspects.map((aspect) => [aspect, 'yes no', false] as const),
    // Nodes take shortcuts for a user who may do everything.
    ...(['commands', 'keys', 'channels'] as const).map(
      (aspect) => [aspect, 'yes no', true] as const,
    ),
    [null, 'yes yes', prng.chance(0.5)],
    [null, 'no yes', false],
  ];
  for (const [aspect, course, isUnrestricted] of goals)
    for (let count = 0; count < drawsMax; count += 1) {
      const episode = drawEpisode(prng, request, aspect ?? prng.pick(aspects), isUnrestricted);
      if (courseOf(episode) !== course) continue;
      yield episode;
      break;
    }
}

/** To save time, each episode runs only where its kind of request is checked most, and in one other place. */
function drawEpisodesByPlace(prng: Prng): (readonly [Place, Episode])[] {
  return requests.flatMap((request) =>
    [...drawEpisodes(prng, request)].flatMap((episode) => {
      const isForLeader = episode.form === 'http' && episode.actions[0]?.kind === 'write';
      const main = isForLeader ? 'leader' : 'follower that is behind';
      const other = prng.pick(places.filter((place) => place !== main));
      return [[main, episode] as const, [other, episode] as const];
    }),
  );
}

class Run {
  readonly cluster: PermissionCluster;
  readonly prng: Prng;
  readonly place: Place;
  #sentCount = 0;

  constructor(cluster: PermissionCluster, prng: Prng, place: Place) {
    this.cluster = cluster;
    this.prng = prng;
    this.place = place;
  }

  async play(episode: Episode): Promise<void> {
    const { cluster, prng, place } = this;
    const { form, name, password } = episode;
    await cluster.enter(place === 'leader' ? 'leader' : 'follower');
    await cluster.change([episode.start]);
    let isChanged = false;
    const change = async () => {
      await cluster.enter(place);
      await cluster.change(episode.change);
      isChanged = true;
    };
    let user = await this.#logIn(episode);
    await this.#warmUp(episode, user);
    if (form === 'blocking' || (form !== 'alone' && prng.chance(0.5)))
      await this.#send(episode, user, change);
    const isSpent = form === 'listening' && isChanged;
    if (!isChanged) await change();
    // A stale follower may accept a login that the leader would refuse.
    if (isSpent || prng.chance(cluster.latest.logIn(name, password) ? 0.1 : 0.7)) {
      user?.close();
      user = await this.#logIn(episode);
    }
    if (form !== 'blocking') await this.#send(episode, user);
    const wasStale = cluster.isStale;
    await cluster.catchUp();
    if (form === 'blocking' || (wasStale && form !== 'listening')) await this.#send(episode, user);
    user?.close();
  }

  async #logIn({ form, name, password }: Episode): Promise<RespUser | null> {
    if (form === 'http') return null;
    const past = this.prng.pick(['none', 'none', 'none', 'admin', 'admin, reads locally'] as const);
    return RespUser.logIn(this.cluster, name, password, form === 'alone' ? past : 'none');
  }

  /** A follower keeps its connection to the leader, so a client's first write takes another path than the later ones. */
  async #warmUp({ form }: Episode, user: RespUser | null): Promise<void> {
    const chance = {
      leader: 0,
      follower: 0.5,
      'follower that is behind': 0.5,
      'cut-off follower': 0.8,
    };
    if (form === 'listening' || !this.prng.chance(chance[this.place])) return;
    const candidates = [...writes, ...writingScripts].map((draw) => draw(this.prng));
    const action = candidates.find(({ need }) => user?.isAllowed(need));
    if (action) await user?.run(numbered(action, 0));
  }

  async #send(episode: Episode, user: RespUser | null, meanwhile?: () => Promise<void>) {
    const { form, name, password } = episode;
    this.#sentCount += 1;
    const all = episode.actions.map((action) => numbered(action, this.#sentCount));
    const first = all[0] as HttpAction;
    if (form === 'http') await runOverHttp(this.cluster, first, [name, password], meanwhile);
    else if (form === 'transaction') await user?.transact(all, meanwhile);
    else if (form === 'blocking') await user?.block(first, meanwhile);
    else if (form === 'listening') await user?.listen(first, meanwhile);
    else await user?.run(first);
  }
}

function numbered(action: Action, number: number): Action {
  const fill = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(fill);
    return typeof value === 'string' ? value.replaceAll('#', `${number}`) : value;
  };
  const fields = Object.entries(action).map(([name, value]) => [name, fill(value)]);
  return Object.fromEntries(fields);
}

const seed = Number(process.env.SEED ?? 1);
const episodeMsMax = 30_000;

// The clusters run side by side, because a follower waits in real time before it forwards a command again.
describe('the permission model', { concurrency: true }, () => {
  const episodes = drawEpisodesByPlace(new Prng(seed));
  for (const [at, place] of places.entries())
    test(`the clients of the ${place} may do exactly what the model allows, with seed ${seed}`, async (t) => {
      const prng = new Prng(seed * places.length + at);
      const cluster = await PermissionCluster.start(t);
      const run = new Run(cluster, prng, place);
      for (const [, episode] of prng.shuffle(episodes.filter(([own]) => own === place))) {
        cluster.steps.length = 0;
        let timer: NodeJS.Timeout | undefined;
        const overdue = new Promise((_, reject) => {
          timer = setTimeout(() => reject(new Error('no progress')), episodeMsMax);
        });
        try {
          await Promise.race([run.play(episode), overdue]);
        } catch (error) {
          assert.fail(
            `${(error as Error).message}\nSEED=${seed}, after:\n  ${cluster.steps.join('\n  ')}`,
          );
        } finally {
          clearTimeout(timer);
        }
      }
    });
});
