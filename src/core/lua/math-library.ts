/** Lua's `math` library. Functions whose JS results vary between Node versions are reimplemented in exact-math.ts. */

import type { ArgumentReader } from './arguments.ts';
import type { Library } from './base-library.ts';
import * as exact from './exact-math.ts';
import type { Interpreter } from './interpreter.ts';
import type { Meter } from './meter.ts';
import type { Random } from './random.ts';
import type { LuaValue } from './values.ts';

/** What `fmod` charges against the script's step limit. It is slow when its operands differ greatly in magnitude. */
const remainderSteps = 30;

type OneArgument = (meter: Meter, x: number) => number;

const functions: Readonly<Record<string, OneArgument>> = {
  acos: exact.acos,
  asin: exact.asin,
  atan: exact.atan,
  cos: exact.cos,
  cosh: exact.cosh,
  exp: exact.exp,
  log: exact.log,
  log10: exact.log10,
  sin: exact.sin,
  sinh: exact.sinh,
  tan: exact.tan,
  tanh: exact.tanh,
  abs: (_meter, x) => Math.abs(x),
  ceil: (_meter, x) => Math.ceil(x),
  floor: (_meter, x) => Math.floor(x),
  sqrt: (_meter, x) => Math.sqrt(x),
  deg: (_meter, x) => x / (Math.PI / 180),
  rad: (_meter, x) => x * (Math.PI / 180),
};

export function mathLibrary(
  interpreter: Interpreter,
  check: ArgumentReader,
  random: Random,
): Library {
  const { meter } = interpreter;
  const single = Object.entries(functions).map(([name, compute]) => [
    name,
    (args: LuaValue[]) => [compute(meter, check.number(args, 1))],
  ]);
  const fmod = (args: LuaValue[]) => {
    meter.spendSteps(remainderSteps);
    return [check.number(args, 1) % check.number(args, 2)];
  };
  return {
    ...(Object.fromEntries(single) as Library),
    atan2: (args) => [exact.atan2(meter, check.number(args, 1), check.number(args, 2))],
    pow: (args) => [exact.pow(interpreter, check.number(args, 1), check.number(args, 2))],
    fmod,
    mod: fmod,
    modf: (args) => {
      const x = check.number(args, 1);
      const whole = Math.trunc(x);
      return [whole, Number.isFinite(x) ? copySign(x - whole, x) : copySign(x - x || 0, x)];
    },
    frexp: (args) => frexp(meter, check.number(args, 1)),
    ldexp: (args) => [ldexp(check.number(args, 1), check.int(args, 2))],
    max: (args) => [extreme(check, args, (x, max) => x > max)],
    min: (args) => [extreme(check, args, (x, min) => x < min)],
    random: (args) => [randomNumber(interpreter, check, random, args)],
    randomseed: (args) => {
      random.seed(check.int(args, 1));
      return [];
    },
  };
}

function copySign(size: number, sign: number): number {
  const isNegative = sign < 0 || Object.is(sign, -0);
  return isNegative ? -Math.abs(size) : size;
}

function extreme(
  check: ArgumentReader,
  args: LuaValue[],
  isBetter: (x: number, best: number) => boolean,
): number {
  check.interpreter.meter.surcharge(Math.max(0, args.length - 2));
  let best = check.number(args, 1);
  for (let at = 2; at <= args.length; at += 1) {
    const x = check.number(args, at);
    if (isBetter(x, best)) best = x;
  }
  return best;
}

/** Splits a number into a fraction from 1/2 to 1 and a power of 2. */
function frexp(meter: Meter, x: number): LuaValue[] {
  if (x === 0 || !Number.isFinite(x)) return [x, 0];
  let [fraction, power] = [x, 0];
  while (Math.abs(fraction) >= 1) {
    fraction /= 2;
    power += 1;
  }
  while (Math.abs(fraction) < 0.5) {
    fraction *= 2;
    power -= 1;
  }
  meter.surcharge(Math.abs(power) >> 3);
  return [fraction, power];
}

/** Returns x * 2^power, using three factors because 2^power alone could overflow. */
function ldexp(x: number, power: number): number {
  const bounded = Math.max(-2200, Math.min(2200, power));
  const part = Math.trunc(bounded / 3);
  return x * 2 ** part * 2 ** part * 2 ** (bounded - 2 * part);
}

function randomNumber(
  interpreter: Interpreter,
  check: ArgumentReader,
  random: Random,
  args: LuaValue[],
): number {
  const fraction = random.next();
  if (args.length === 0) return fraction;
  if (args.length > 2) throw interpreter.errorInCall('wrong number of arguments');
  const low = args.length === 1 ? 1 : check.int(args, 1);
  const high = check.int(args, args.length);
  if (low > high) throw check.error(args.length, 'interval is empty');
  return Math.floor(fraction * (high - low + 1)) + low;
}
