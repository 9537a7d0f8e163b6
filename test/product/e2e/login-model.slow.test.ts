/**
 * Runs random sequences of starts, ACL rules, reloads, restarts, joins, restores and `reset()`. After each step, every node
 * must admit exactly the clients that a small model admits, over RESP and HTTP. `SEED=7` draws other sequences.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import { until } from '../../helpers/leto.ts';
import { ask as askHttp } from '../../node/server/http-node.ts';
import {
  LetoSubject,
  LibrarySubject,
  type Password,
  type Subject,
  talk,
} from './login-subjects.ts';

const passwords: readonly Password[] = [null, 'one', 'two'];
const rules = [
  ...['-hgetall', 'resetchannels', 'off', 'on', 'on', 'configpass', 'configpass'],
  ...['nopass', 'resetpass', '>one', '>two', '<one'],
];

class Model {
  configured: Password = null;
  isOn = true;
  /** What ACL rules have put in place of the configured password. */
  override: 'nopass' | string[] | null = null;

  get accepted(): 'nopass' | string[] {
    return this.override ?? (this.configured === null ? 'nopass' : [this.configured]);
  }

  admits(password: Password): boolean {
    return this.isOn && (this.accepted === 'nopass' || this.accepted.includes(password ?? ''));
  }

  /** Returns false if the rule must be refused. */
  apply(rule: string): boolean {
    const listed = this.accepted === 'nopass' ? [] : this.accepted;
    if (rule === '<one' && !listed.includes('one')) return false;
    if (rule === '<one') this.override = listed.filter((each) => each !== 'one');
    if (rule.startsWith('>')) this.override = [...listed, rule.slice(1)];
    if (rule === 'nopass') this.override = 'nopass';
    if (rule === 'resetpass') this.override = [];
    if (rule === 'configpass') this.override = null;
    if (rule === 'on' || rule === 'off') this.isOn = rule === 'on';
    return true;
  }
}

class Run {
  readonly t: TestContext;
  readonly subject: Subject;
  readonly prng: Prng;
  readonly model = new Model();
  readonly steps: string[] = [];
  /** The words with which the test logs in. It adds a user for itself before the first rule can lock it out. */
  #adminLogin: string | null = null;

  constructor(t: TestContext, subject: Subject, prng: Prng) {
    this.t = t;
    this.subject = subject;
    this.prng = prng;
  }

  async asAdmin(port: number, line: string): Promise<string> {
    const login = this.#adminLogin ?? `auth default ${this.model.configured}`;
    return talk(this.t, port, login, line);
  }

  /** A linearizable read succeeds only on a node that has applied every change so far. */
  async untilCurrent(): Promise<void> {
    for (const { resp } of this.subject.ports)
      await until(async () => (await this.asAdmin(resp, 'exists a')) === '0');
  }

  async take(step: string): Promise<void> {
    const { model, subject, prng } = this;
    const password = prng.pick(passwords);
    if (step === 'rule') return this.#applyRule(prng.pick(rules));
    this.steps.push(`${step} (${password})`);
    if (step === 'snapshot') await this.asAdmin(prng.pick(subject.ports).resp, 'snapshot');
    else if (step === 'restart') await subject.restart(prng.below(subject.ports.length));
    else if (step === 'join') await this.#join();
    else if (step === 'reset') {
      await subject.reset?.();
      model.isOn = true;
      if (model.override === 'nopass' || !model.admits(model.configured)) model.override = null;
    } else {
      await subject[step as 'start' | 'reload' | 'restore']?.(password);
      model.configured = password;
    }
  }

  /** A `leto` logs in with its configured password to join. */
  async #join(): Promise<void> {
    const { model, subject } = this;
    const { configured, accepted } = model;
    const logsIn = model.admits(configured) && (configured === null || accepted !== 'nopass');
    if (subject.ports.length < 3 && (logsIn || subject instanceof LibrarySubject))
      await subject.join();
  }

  async #applyRule(rule: string): Promise<void> {
    const { resp } = this.prng.pick(this.subject.ports);
    this.steps.push(rule);
    if (this.#adminLogin === null) {
      assert.equal(await this.asAdmin(resp, 'acl setuser admin on >admin ~* +@all'), '+OK');
      this.#adminLogin = 'auth admin admin';
    }
    const reply = await this.asAdmin(resp, `acl setuser default ${rule}`);
    assert.equal(reply === '+OK', this.model.apply(rule), `${reply} after ${this.steps}`);
  }

  /** Unless `isExact`, a node may still refuse a client that the model admits. */
  async compare(isExact: boolean): Promise<void> {
    for (const [at, { resp, http }] of this.subject.ports.entries())
      for (const password of passwords) {
        const login = password === null ? [] : [`auth default ${password}`];
        const headers = password === null ? {} : { authorization: `Bearer ${password}` };
        const admitted = {
          resp: (await talk(this.t, resp, ...login, 'ping')) === '+PONG',
          http: (await askHttp(http, 'GET /status', undefined, headers)).status === 200,
        };
        const admits = this.model.admits(password);
        if (!isExact && admits) continue;
        const what = `node ${at + 1} and the password ${password}, after ${this.steps.join(', ')}`;
        assert.deepEqual(admitted, { resp: admits, http: admits }, what);
      }
  }
}

const common = ['rule', 'rule', 'rule', 'rule', 'start', 'restart', 'restart', 'join', 'snapshot'];
const firstSeed = Number(process.env.SEED ?? 1);

for (const [program, create, ownSteps] of [
  ['leto', LetoSubject.create, ['reload', 'restore']],
  ['the library', LibrarySubject.create, ['reset']],
] as const)
  for (const seed of [firstSeed, firstSeed + 1])
    test(`the nodes of ${program} admit the same clients as a model of the default user, with seed ${seed}`, async (t) => {
      const prng = new Prng(seed);
      const run = new Run(t, await create(t), prng);
      const steps = [...common, ...ownSteps, ...common, ...ownSteps].map((step) => ({
        step,
        at: prng.below(1000),
      }));
      for (const step of ['start', ...steps.sort((a, b) => a.at - b.at).map((each) => each.step)]) {
        await run.take(step);
        // A node that has just started must admit nobody else, even before it has caught up.
        if (['start', 'restart', 'restore'].includes(step)) await run.compare(false);
        await run.untilCurrent();
        await run.compare(true);
      }
    });
