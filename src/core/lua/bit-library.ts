/** The library `bit`, which works on 32-bit integers. */

import type { ArgumentReader } from './arguments.ts';
import type { Library } from './base-library.ts';
import type { LuaValue } from './values.ts';

/** Adding and then subtracting this constant rounds a double to the nearest integer, with ties to even. */
const roundingShift = 2 ** 52 + 2 ** 51;

export function bitLibrary(check: ArgumentReader): Library {
  const bits = (args: LuaValue[], at: number) => {
    const rounded = check.number(args, at) + roundingShift - roundingShift;
    return rounded | 0;
  };
  const joined = (join: (left: number, right: number) => number) => (args: LuaValue[]) => {
    check.interpreter.meter.surcharge(Math.max(0, args.length - 2));
    let result = bits(args, 1);
    for (let at = 2; at <= args.length; at += 1) result = join(result, bits(args, at));
    return [result];
  };
  const shifted = (shift: (value: number, by: number) => number) => (args: LuaValue[]) => [
    shift(bits(args, 1), bits(args, 2) & 31) | 0,
  ];
  return {
    tobit: (args) => [bits(args, 1)],
    bnot: (args) => [~bits(args, 1)],
    band: joined((left, right) => left & right),
    bor: joined((left, right) => left | right),
    bxor: joined((left, right) => left ^ right),
    lshift: shifted((value, by) => value << by),
    rshift: shifted((value, by) => value >>> by),
    arshift: shifted((value, by) => value >> by),
    rol: shifted((value, by) => (value << by) | (value >>> (32 - by))),
    ror: shifted((value, by) => (value >>> by) | (value << (32 - by))),
    bswap: (args) => {
      const value = bits(args, 1);
      const middle = ((value >>> 8) & 0xff00) | ((value & 0xff00) << 8);
      return [(value >>> 24) | middle | (value << 24)];
    },
    tohex: (args) => {
      const count = args.length < 2 ? 8 : bits(args, 2);
      const digits = (bits(args, 1) >>> 0).toString(16).padStart(8, '0');
      const shown = digits.slice(8 - Math.min(8, Math.abs(count)));
      return [count < 0 ? shown.toUpperCase() : shown];
    },
  };
}
