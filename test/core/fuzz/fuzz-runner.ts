/**
 * Runs fuzz cases on state machines. No command may throw, under any version of the command rules (a rule set). Under
 * the latest version, no command may use far more CPU time than the cost that the state machine charged for it. Only
 * run-fuzz.ts checks the CPU time, because tests do not assert on speed.
 */

import { allRuleSets, findCommand } from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { dated, run } from '../kv/transcript.ts';
import { describeWords, type FuzzTarget, type Words } from './fuzz-target.ts';

/**
 * The CPU time that one command used, and its cost in steps (the unit of a Lua script's work), which determines how
 * much time it may use.
 */
export interface Cost {
  readonly words: Words;
  readonly cpuUs: number;
  /** The steps that the state machine charged, plus an allowance for the size of the command. */
  readonly steps: number;
}

export const latestRuleSet = allRuleSets.length;

/**
 * The extra steps that a command is allowed for its size. Parsing takes time in proportion to that size, which is safe
 * because the size of a request is limited.
 */
const stepsPerWord = 40;
const stepsPerByte = 1;
/**
 * The extra steps that every command is allowed, to cover code that the JIT has not compiled yet and one garbage
 * collection.
 */
const baseSteps = 100_000;

/**
 * Runs commands on a new state machine, and returns what each cost.
 * @throws {Error} when a command throws, with that command in the message
 */
export function runCase(
  commands: readonly Words[],
  ruleSet: number,
  scriptStepsMax = Number.POSITIVE_INFINITY,
): Cost[] {
  const ruleSets = allRuleSets.map((rules) => {
    const steps = Math.min(rules.scriptLimits.steps, scriptStepsMax);
    return { ...rules, scriptLimits: { ...rules.scriptLimits, steps } };
  });
  const machine = newMachine({ ruleSets, ruleSet });
  return commands.map((words, at) => {
    const metadata = { logTimeMs: at, session: null, dateMs: dated.dateMs + at };
    const before = process.cpuUsage();
    try {
      if (findCommand(words[0] ?? '')) run(machine, words, metadata);
    } catch (cause) {
      const where = `command ${at + 1} threw under rule set ${ruleSet}`;
      throw new Error(`${where}: ${describeWords(words)}`, { cause });
    }
    const { user, system } = process.cpuUsage(before);
    const ownSteps = words.reduce(
      (sum, word) => sum + stepsPerWord + stepsPerByte * word.length,
      0,
    );
    return { words, cpuUs: user + system, steps: machine.takeSteps() + ownSteps + baseSteps };
  });
}

/**
 * Runs `count` fuzz cases, starting at `firstSeed`, under every version of the command rules. Throws as soon as a
 * command throws.
 */
export function runSeeds(target: FuzzTarget, firstSeed: number, count: number): void {
  for (let seed = firstSeed; seed < firstSeed + count; seed += 1) {
    const commands = target.draw(seed);
    try {
      for (const { number } of allRuleSets)
        runCase(commands, number, target.scriptStepsMax?.(seed));
    } catch (cause) {
      throw new Error(`repeat it with: ${repeatCommand(target, seed)}`, { cause });
    }
  }
}

export function repeatCommand({ name }: FuzzTarget, seed: number): string {
  return `npm run tool -- fuzz --target ${name} --seed ${seed} --cases 1`;
}

/** A typical script: it calls functions and commands, and creates tables and strings. */
const calibrationScript = `
  local function name(i) return 'job:' .. i % 500 end
  for i = 1, 20000 do
    local job = {id = i, name = name(i)}
    redis.call('set', job.name, string.sub(job.name, 2))
  end`;

/** Returns the CPU time of one step of an ordinary script on this machine now, in microseconds. */
export function calibrate(): number {
  const commands = Array.from({ length: 5 }, () => ['eval', calibrationScript, '0']);
  return Math.min(...runCase(commands, latestRuleSet).map(({ cpuUs, steps }) => cpuUs / steps));
}

/** Returns a command's CPU time divided by the time that an ordinary script needs for the same number of steps. */
export function ratioOf({ cpuUs, steps }: Cost, stepUs: number): number {
  return cpuUs / (steps * stepUs);
}

/** Runs a case again, and returns the lowest cost of each command: noise only ever adds time. */
export function remeasure(costs: readonly Cost[], scriptStepsMax?: number): Cost[] {
  const commands = costs.map(({ words }) => words);
  return runCase(commands, latestRuleSet, scriptStepsMax).map((cost, at) => {
    const earlier = costs[at] ?? cost;
    return earlier.cpuUs < cost.cpuUs ? earlier : cost;
  });
}
