/** Clients that send the permission model's actions, and compare what happens with what the model expects. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { request } from 'node:http';
import { replyTo } from './http-node.ts';
import type { Action } from './permission-actions.ts';
import { type PermissionCluster, replyOf } from './permission-cluster.ts';
import type { Login, Need, Rules } from './permission-model.ts';
import type { TestClient, Value } from './test-client.ts';

type Outcome = 'ran' | 'denied' | 'call denied' | 'logged out' | 'redirected';

/** Changes the rules in the middle of a request. */
type Meanwhile = () => Promise<void>;

function outcomeOf(action: Action, reply: Value): string {
  const text = String(reply);
  if (/^closed$|^-.*NOAUTH/.test(text)) return 'logged out';
  if (/^-(NOPERM|EXECABORT)/.test(text)) return 'denied';
  if (/^-ERR ACL failure in script/.test(text)) return 'call denied';
  return action.reply.test(text) ? 'ran' : text;
}

/** Compares the outcomes, and checks that exactly the actions that should run have left their traces. */
async function compare(
  cluster: PermissionCluster,
  actions: readonly Action[],
  outcomes: readonly string[],
  expected: readonly Outcome[],
): Promise<void> {
  assert.deepEqual(outcomes, expected);
  const messages = actions.some(({ message }) => message) ? await cluster.takeMessages() : [];
  for (const [at, { line, trace, message }] of actions.entries()) {
    const hasRun = expected[at] === 'ran';
    const what = `${line} should have had ${hasRun ? 'an' : 'no'} effect`;
    if (message) assert.equal(messages.includes(message), hasRun, what);
    if (!trace) continue;
    assert.equal(trace[1].test(String(await cluster.leader.admin.ask(trace[0]))), hasRun, what);
  }
}

/** What a connection was used for before its user logged in. */
type Past = 'none' | 'admin' | 'admin, reads locally';

async function actAsAdmin(cluster: PermissionCluster, client: TestClient, past: Past) {
  const lines = ['auth admin admin'];
  if (past === 'admin, reads locally') lines.push('raft reads local');
  if (!cluster.isStale) lines.push('set visited 1');
  cluster.steps.push(`on the next client's connection: ${lines.join(', ')}`);
  await client.check(...lines.map((line) => [line, '+OK'] as const));
}

export class RespUser {
  readonly #cluster: PermissionCluster;
  readonly #client: TestClient;
  readonly #login: Login;
  /** True if the login succeeded only because the node had missed a change. */
  readonly #isLate: boolean;
  readonly #readsLocally: boolean;
  /** A cut-off follower forwards only on the connection that an earlier write under the same rules has opened. */
  #forwardedUnder: Rules | null = null;

  private constructor(cluster: PermissionCluster, client: TestClient, login: Login, past: Past) {
    this.#readsLocally = past === 'admin, reads locally';
    this.#cluster = cluster;
    this.#client = client;
    this.#login = login;
    this.#isLate = !cluster.latest.accepts(login);
  }

  /** Resolves with null if the login is refused, as the model expects. */
  static async logIn(
    cluster: PermissionCluster,
    name: string,
    password: string | null,
    past: Past,
  ) {
    const client = await cluster.site.node.connect(cluster.t);
    const hasPast = past !== 'none' && password !== null;
    if (hasPast) await actAsAdmin(cluster, client, past);
    const login = cluster.known.logIn(name, password);
    cluster.steps.push(`a client logs in as ${name} with the password ${password}`);
    if (password !== null)
      await client.check([`auth ${name} ${password}`, login ? '+OK' : /^-WRONGPASS/]);
    else await client.check(['ping', login ? /^\+PONG|^-NOPERM/ : /^-NOAUTH/]);
    if (login) return new RespUser(cluster, client, login, hasPast ? past : 'none');
    await client.check(['get a:secret', /^-NOAUTH/], ['publish a:news secret', /^-NOAUTH/]);
    client.socket.destroy();
    return null;
  }

  isAllowed(need: Need): boolean {
    return this.#cluster.known.allows(this.#login, need);
  }

  close(): void {
    this.#client.socket.destroy();
  }

  async #ask(line: string): Promise<Value> {
    this.#client.send(line);
    return this.#reply(line);
  }

  async #reply(line: string): Promise<Value> {
    const at = this.#cluster.steps.push(`client: ${line}`) - 1;
    const reply = await replyOf(this.#client);
    this.#cluster.steps[at] += ` -> ${reply}`;
    return reply;
  }

  #judge(rules: Rules, ...needs: readonly Need[]): Outcome {
    const isFoundLate = this.#isLate && rules === this.#cluster.latest;
    if (isFoundLate || !rules.knows(this.#login)) return 'logged out';
    return rules.allows(this.#login, ...needs) ? 'ran' : 'denied';
  }

  /** The calls of a script obey the rules that hold where and when it runs. */
  #judgeCall(rules: Rules, { call }: Action): Outcome {
    return !call || rules.allows(this.#login, call) ? 'ran' : 'call denied';
  }

  /** Sends what the client's node has allowed, and what must also pass the latest rules. */
  #submit(kind: 'read' | 'write', verdict: Outcome, send: () => Promise<Value>): Promise<Value> {
    const cluster = this.#cluster;
    const isStuck =
      cluster.state === 'cut-off follower'
        ? this.#forwardedUnder !== cluster.known
        : kind === 'read';
    if (kind === 'write' && !cluster.isStale) this.#forwardedUnder = cluster.known;
    return cluster.isStale && (isStuck || verdict !== 'ran') ? cluster.withCatchUp(send) : send();
  }

  async run(action: Action): Promise<void> {
    const cluster = this.#cluster;
    const { known, latest } = cluster;
    if (action.setUp) await cluster.administer(action.setUp);
    const send = () => this.#ask(action.line);
    let verdict = this.#judge(known, action.need);
    const isLocal =
      verdict !== 'ran' || action.kind === 'node' || (action.kind === 'read' && this.#readsLocally);
    if (!isLocal) verdict = this.#judge(latest, action.need);
    // A follower answers an ACL change only once it has applied that change.
    const isAclChange = verdict === 'ran' && action.line.startsWith('acl');
    const kind = action.kind === 'write' && !isAclChange ? 'write' : 'read';
    // These two do not depend on the connection that ordinary writes share.
    if (/^(acl|wait)/.test(action.line)) this.#forwardedUnder = null;
    const reply = await (isLocal ? send() : this.#submit(kind, verdict, send));
    if (action.line.startsWith('wait')) this.#forwardedUnder = null;
    if (verdict === 'ran') verdict = this.#judgeCall(isLocal ? known : latest, action);
    await compare(cluster, [action], [outcomeOf(action, reply)], [verdict]);
  }

  async transact(actions: readonly Action[], meanwhile?: Meanwhile): Promise<void> {
    const cluster = this.#cluster;
    for (const { setUp } of actions) if (setUp) await cluster.administer(setUp);
    const needs = [{ command: 'multi' }, ...actions.map(({ need }) => need)];
    const queued = this.#judge(cluster.known, ...needs);
    for (const line of ['multi', ...actions.map(({ line }) => line)]) await this.#ask(line);
    await meanwhile?.();
    const { known, latest } = cluster;
    const exec = { command: 'exec' };
    let whole = this.#judge(known, exec);
    if (whole === 'ran') whole = queued;
    // EXEC leaves out what its node no longer allows. The rest of the data commands run together or not at all.
    const isKept = (action: Action) => known.allows(this.#login, action.need);
    const data = actions.filter((action) => action.kind !== 'node' && isKept(action));
    const isLocal = whole !== 'ran' || data.length === 0;
    if (!isLocal) whole = this.#judge(latest, exec, ...data.map(({ need }) => need));
    const kind = data.some(({ kind }) => kind === 'write') ? 'write' : 'read';
    const send = () => this.#ask('exec');
    const reply = await (isLocal ? send() : this.#submit(kind, whole, send));
    const outcomes = actions.map((action, at) =>
      outcomeOf(action, Array.isArray(reply) ? reply[at] : reply),
    );
    const expected = actions.map((action, at) => {
      if (whole !== 'ran') return whole;
      if (action.kind !== 'node')
        return isKept(action) ? this.#judgeCall(latest, action) : 'denied';
      // The node runs these when it has the leader's reply, which may overtake the entries with which it catches up.
      const before = this.#judge(known, action.need);
      const mayBeEarly = kind === 'write' && outcomes[at] === before;
      return mayBeEarly ? before : this.#judge(cluster.known, action.need);
    });
    await compare(cluster, actions, outcomes, expected);
  }

  async block(action: Action, meanwhile?: Meanwhile): Promise<void> {
    const cluster = this.#cluster;
    const { need, kind, setUp = '' } = action;
    if (this.#judge(cluster.known, need) !== 'ran') {
      await this.run(action);
      return meanwhile?.();
    }
    const reply = this.#ask(action.line);
    const { admin } = kind === 'read' ? cluster.site : cluster.leader;
    while ((await admin.info('info clients')).blocked_clients !== 1);
    await meanwhile?.();
    const verdict = this.#judge(cluster.latest, need);
    await cluster.administer(setUp);
    if (kind === 'read' || verdict !== 'ran') await cluster.catchUp();
    const outcome = outcomeOf(action, await reply);
    await compare(cluster, [action], [outcome], [verdict]);
    while ((await admin.info('info clients')).blocked_clients !== 0);
  }

  /** Subscribes or monitors. The connection is of no other use afterwards. */
  async listen(action: Action, meanwhile?: Meanwhile): Promise<void> {
    const cluster = this.#cluster;
    const { need, line, setUp = '' } = action;
    const verdict = this.#judge(cluster.known, need);
    // A monitor goes on when it loses the permission, unless it began after that.
    const isLate = need.command === 'monitor' && this.#judge(cluster.latest, need) !== 'ran';
    assert.equal(outcomeOf(action, await this.#ask(line)), verdict);
    await meanwhile?.();
    if (verdict !== 'ran') return;
    for (const isCaughtUp of [false, true]) {
      if (isCaughtUp) await cluster.catchUp();
      const { known, latest } = cluster;
      const hears =
        this.#judge(known) === 'ran' &&
        known.letsHear(this.#login, need) &&
        !(isLate && known === latest);
      await cluster.administer(setUp, cluster.site);
      let push = '';
      while (!/secret|^closed$/.test(push)) push = String(await this.#reply('(listens)'));
      assert.equal(push !== 'closed', hears);
    }
  }
}

const outcomeByStatus: Readonly<Record<number, Outcome>> = {
  200: 'ran',
  204: 'ran',
  401: 'logged out',
  403: 'denied',
  503: 'redirected',
};

/** An HTTP request that stands for an action. */
export interface HttpAction extends Action {
  readonly http: string;
}

/** With `meanwhile`, the rules change after the leader has accepted the headers of a PUT, and before its body arrives. */
export async function runOverHttp(
  cluster: PermissionCluster,
  action: HttpAction,
  [name, password]: readonly [string, string | null],
  meanwhile?: Meanwhile,
): Promise<void> {
  const [method, path = ''] = action.http.split(' ');
  if (action.setUp) await cluster.administer(action.setUp);
  const login = cluster.known.logIn(cluster.known.has(name) ? name : 'default', password);
  const judge = (rules: Rules): Outcome => {
    if (!login || !rules.accepts(login)) return 'logged out';
    return action.kind === 'node' || rules.allows(login, action.need) ? 'ran' : 'denied';
  };
  let verdict = judge(cluster.known);
  const isLocal = action.kind === 'node' || path.endsWith('relaxed=true');
  const isServed =
    action.kind === 'read' ? cluster.state !== 'cut-off follower' : cluster.state === 'leader';
  if (verdict === 'ran' && !isLocal && !isServed) verdict = 'redirected';
  const isPassedOn = verdict === 'ran' && !isLocal;
  const send = async () => {
    cluster.steps.push(`${name} with the password ${password}: ${action.http}`);
    const auth = password === null ? null : `${name}:${password}`;
    const { port } = cluster.site.http;
    const outgoing = request({ host: '127.0.0.1', port, method, path, auth, agent: false });
    const reply = replyTo(outgoing);
    if (meanwhile && isPassedOn && method === 'PUT') {
      outgoing.setHeader('expect', '100-continue').flushHeaders();
      await Promise.race([once(outgoing, 'continue'), reply]);
      await meanwhile();
    }
    outgoing.end(method === 'PUT' ? '1' : undefined);
    return reply;
  };
  const waits = isPassedOn && cluster.isStale;
  const { status, text } = await (waits ? cluster.withCatchUp(send) : send());
  if (isPassedOn) verdict = judge(cluster.latest);
  await compare(cluster, [action], [outcomeByStatus[status] ?? `${status} ${text}`], [verdict]);
  assert.equal(text === 'secret', verdict === 'ran' && action.kind === 'read');
}
