/** The `lab up` subcommand: runs a student's nodes (src/lab/grader/live) and shows them in the terminal or web UI. */

import type { Command } from 'commander';
import { badOption, LetoError, withVisibleControls } from '../../../../core/base/index.ts';
import {
  type ClusterOptions,
  clusterDefaults,
  nodesMax,
  planCluster,
  shownWord,
} from '../../../../core/control/index.ts';
import { clusterHome } from '../../../../engines/cluster/index.ts';
import { loadLiveLab } from '../../../../lab/grader/index.ts';
import { exitCodes } from '../../shell/exit-codes.ts';
import { print, printError } from '../../shell/output.ts';
import { readNumber } from '../option-values.ts';
import { labCheckCommand, strayWordIn } from '../own-command.ts';
import { showPageLine } from '../show/web-page.ts';
import { addDisplayOptions, type HostFlags, hostCluster, showsTui } from '../up/host-cluster.ts';
import { portOption, speedOption } from '../up/up-options.ts';
import { type GlobalOptions, globalOptionsOf } from '../verbs/verb.ts';

interface LabUpFlags extends HostFlags, Pick<ClusterOptions, 'nodes' | 'port' | 'speed'> {
  readonly proxy: boolean;
}

export function defineLabUp(verb: Command): void {
  verb
    .description(
      'runs your nodes as a cluster that you can watch and break\n\nEach node has a RESP port for GET and SET. The exit code is 1 if a guarantee of Raft was broken.',
    )
    .usage('[options] -- <command...>')
    .argument('<command...>', 'the program of a node, with its arguments')
    .optionsGroup('Cluster:')
    .option(
      '-n, --nodes <count>',
      `1 to ${nodesMax} nodes (default: ${clusterDefaults.nodes})`,
      readNumber,
    )
    .addOption(portOption())
    .option('--no-proxy', 'give followers their requests, for a program that forwards them')
    .addOption(speedOption());
  addDisplayOptions(verb)
    .optionsGroup('Options:')
    .action((command: string[], flags: LabUpFlags) => labUp(command, flags, globalOptionsOf(verb)));
}

async function labUp(command: string[], flags: LabUpFlags, globals: GlobalOptions): Promise<void> {
  const stray = strayWordIn(command);
  if (stray)
    throw badOption(`${shownWord(stray)} is not an option; add --help to list the options`);
  const plan = planCluster({ ...flags, name: globals.name });
  const { LiveLab } = await loadLiveLab();
  const lab = new LiveLab(command, { ...plan, proxy: flags.proxy }, clusterHome(plan.name));
  const isTui = showsTui(flags, globals);
  const start = async (whileLoading: () => void, shutdown: AbortSignal) => {
    // Allow a shutdown during startup: the student's program may be slow to start, or never answer.
    shutdown.addEventListener('abort', () => void lab.close());
    if (isTui) print(`starting ${command.join(' ')} ...`);
    whileLoading();
    const fault = await lab.start();
    if (!fault) return lab;
    process.stderr.write(withVisibleControls(fault.stderr.replace(/(?<=[^\n])$/, '\n'), '\n\t'));
    throw new LetoError('LETO_NODE_STATE', fault.text);
  };
  const announce = () => {
    const ports = lab.view().nodes.map(({ id, host, respPort }) => `${id} ${host}:${respPort}`);
    if (!isTui) showPageLine(`GET and SET: ${ports.join(', ')}`, globals);
    return lab.keepRunning();
  };
  try {
    await hostCluster({ start, announce, access: {} }, flags, globals);
  } finally {
    await lab.close();
  }
  for (const harm of lab.harms) printError(harm);
  if (lab.harms.length === 0) return;
  printError(`for the steps that lead to such a failure, run: ${labCheckCommand([], command)}`);
  process.exitCode = exitCodes.failed;
}
