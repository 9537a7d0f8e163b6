/** Tests deploy/kubernetes.yaml and the documented commands against a real API server. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { until } from '../../helpers/leto.ts';
import { missing } from '../../helpers/tools.ts';
import { root } from '../style/source-files.ts';
import { Hosts, withoutHosts } from './hosts.ts';
import { ApiServer } from './kubernetes/api-server.ts';
import { documentedCommands, Operator } from './kubernetes/operator.ts';
import { publishedQueries, startPrometheus } from './kubernetes/prometheus.ts';

const tools = ['kube-apiserver', 'kube-controller-manager', 'kubectl', 'etcd', 'prometheus'];
const skip = tools.map(missing).find(Boolean) ?? withoutHosts();
const apply = 'kubectl apply -f deploy/kubernetes.yaml';
const five = ['leto-0', 'leto-1', 'leto-2', 'leto-3', 'leto-4'];
const four = five.slice(0, 4);

test('the Kubernetes manifest and the documented commands work against a real API server', {
  skip,
}, async (t) => {
  const hosts = await Hosts.create(t, 7);
  const api = await ApiServer.start(t, hosts.on(1));
  await t.test(
    'a new cluster deployed from the current manifest can be monitored, scaled and restored',
    async (t) => {
      await api.run('label', 'namespace/default', 'pod-security.kubernetes.io/enforce=restricted');
      const operator = new Operator(t, api, 'default', hosts);
      await step(t, 'starts under the restricted Pod Security profile', operator, create);
      await step(t, 'has data for every documented Prometheus query', operator, () =>
        scrape(t, operator, hosts),
      );
      await step(t, 'scales up, and keeps its size when the manifest is reapplied', operator, grow);
      await step(t, 'recovers when the volume of the first pod is replaced', operator, replace);
      await step(t, 'scales down, and lets a removed pod rejoin', operator, shrink);
      await step(t, 'stays down after a majority of its volumes is lost', operator, loseMajority);
      await step(t, 'can be restored from a surviving volume', operator, restore);
    },
  );
  await t.test(
    'an old Kubernetes manifest accidentally starts a second cluster on scale-up, and upgrading detects the stray pod',
    async (t) => {
      await api.run('create', 'namespace', 'released');
      const operator = new Operator(t, api, 'released', hosts);
      await step(t, 'splits into two clusters when it is scaled up', operator, split);
      await step(t, "rejects the second cluster's pod after an upgrade", operator, upgrade);
    },
  );
});

/**
 * Runs one step as a subtest. Each step builds on the previous one, so a failure skips the rest.
 */
async function step(
  t: TestContext,
  title: string,
  operator: Operator,
  act: (operator: Operator) => Promise<void>,
): Promise<void> {
  let isDone = false;
  await t.test(title, async () => {
    await act(operator);
    isDone = true;
  });
  const logs = five.map((pod) => `${pod}:\n${operator.kubelet.logOf(pod).slice(-1500)}`);
  assert.ok(isDone, logs.join('\n'));
}

async function untilAllHaveBalance(operator: Operator, pods: readonly string[]): Promise<void> {
  await operator.untilReady(...pods);
  for (const pod of pods) await operator.untilReply(pod, 'get balance', /^100$/);
  const voters = new RegExp(`\nvoters(\n(${pods.join('|')})){${pods.length}}\nlearners`);
  await operator.untilReply('leto-0', 'raft status', voters);
}

/** Runs the documented command that creates the cluster. */
function init(operator: Operator): Promise<string> {
  const command = documentedCommands('Create the').find(({ words }) => words.includes('init.sh'));
  return operator.type(command?.words ?? '');
}

async function create(operator: Operator): Promise<void> {
  await operator.follow('Create the cluster');
  await operator.untilReply('leto-2', 'set balance 100', /^OK$/);
  await untilAllHaveBalance(operator, five.slice(0, 3));
  await assert.rejects(init(operator), /"leto-cluster" already exists/);
  const policy = 'kubectl get pod/leto-0 -o jsonpath={.spec.containers[0].imagePullPolicy}';
  assert.equal(await operator.type(policy), 'IfNotPresent');
}

async function scrape(t: TestContext, operator: Operator, hosts: Hosts): Promise<void> {
  const password = await operator.type('kubectl exec leto-0 -- cat /etc/leto-secret/password');
  const address = operator.kubelet.addressOf('leto-0');
  const valuesOf = startPrometheus(t, hosts.on(1), { password, address });
  await until(async () => (await valuesOf('up == 1')).length === 4);
  const queries = publishedQueries();
  assert.ok(queries.length > 10);
  for (const query of queries) {
    await until(async () => {
      if ((await valuesOf(query)).length > 0) return true;
      await operator.redis('leto-1', '-r 20 incr visits');
      return false;
    }).catch(() => assert.fail(`no data for ${query}`));
  }
}

async function grow(operator: Operator): Promise<void> {
  await operator.type(apply);
  await operator.follow('Add and remove pods');
  await operator.type(apply);
  assert.equal(await operator.replicas(), '5');
  await untilAllHaveBalance(operator, five);
}

async function replace(operator: Operator): Promise<void> {
  await operator.follow('Replace a volume');
  await operator.untilSays('leto-0', /has lost its data.*has joined/s);
  await untilAllHaveBalance(operator, five);
}

async function shrink(operator: Operator): Promise<void> {
  await operator.follow('Add and remove pods', 1);
  await untilAllHaveBalance(operator, four);
  await operator.follow('Add and remove pods');
  await untilAllHaveBalance(operator, five);
}

async function loseMajority(operator: Operator): Promise<void> {
  const { kubelet } = operator;
  const lost = ['leto-0', 'leto-1', 'leto-3'];
  await kubelet.powerOff(...five);
  await operator.untilReady();
  kubelet.wipe(...lost);
  await operator.type(apply);
  kubelet.powerOn(...lost);
  for (const pod of lost) await operator.untilSays(pod, /has no data.*keeps asking/s);
  await assert.rejects(init(operator), /would create a second cluster/);
  kubelet.powerOn(...five);
  for (const pod of ['leto-2', 'leto-4'])
    await operator.untilSays(pod, /is running.*keeps asking/s);
  for (const pod of lost) assert.equal(await operator.type(`kubectl exec ${pod} -- ls /data`), '');
  assert.deepEqual([kubelet.ready, kubelet.readyClusters.size], [[], 1]);
}

async function restore(operator: Operator): Promise<void> {
  await operator.type('kubectl scale statefulset/leto --replicas=3');
  for (const block of [0, 1, 2]) await operator.follow('Restore a backup', block);
  await untilAllHaveBalance(operator, five.slice(0, 3));
  // The restore must also have deleted the volumes of the pods that were removed by scaling down.
  assert.equal((await operator.type('kubectl get pvc -o name')).split('\n').length, 3);
}

async function split(operator: Operator): Promise<void> {
  const released = execFileSync('git', ['show', 'eeee35a:deploy/kubernetes.yaml'], { cwd: root });
  writeFileSync(join(operator.folder, 'released.yaml'), released);
  await operator.type(documentedCommands('Create the cluster')[0]?.words ?? '');
  // In the old manifest, every `apply` leaves the JOIN setting empty, so a new pod starts a second cluster instead of
  // joining the first.
  await operator.type('kubectl apply -f released.yaml');
  await operator.type('kubectl scale statefulset/leto --replicas=4');
  await operator.untilReady(...four);
  await operator.untilReply('leto-0', 'set balance 100', /^OK$/);
  await operator.untilReply('leto-3', 'set balance 5', /^OK$/);
  await operator.untilReply('leto-1', 'get balance', /^100$/);
  assert.equal(operator.kubelet.readyClusters.size, 2);
}

async function upgrade(operator: Operator): Promise<void> {
  const page = 'docs/operating/upgrade.md';
  const commands = documentedCommands('Upgrade from', 0, page).map(({ words }) => words);
  for (const command of commands.slice(0, -1)) await operator.type(command);
  assert.equal(await operator.replicas(), '4');
  await operator.untilSays('leto-3', /holds data of the cluster/);
  await operator.untilReady(...five.slice(0, 3));
  operator.kubelet.readyClusters.clear();
  await operator.type('kubectl delete pvc/data-leto-3 pod/leto-3');
  await operator.type(commands.at(-1) ?? '');
  await untilAllHaveBalance(operator, four);
  assert.equal(operator.kubelet.readyClusters.size, 1);
}
