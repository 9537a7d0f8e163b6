/** The fuzzer's cases for Lua. */

import { Prng } from '../../src/base/index.js';
import type { FuzzTarget } from './fuzz-target.js';

const tokens = [
  'return',
  '(',
  ')',
  '{',
  '}',
  '1',
  '"a"',
  '..',
  ',',
  '-',
  'KEYS',
  'function',
  'end',
];

export const luaTarget: FuzzTarget = {
  name: 'lua',
  draw(seed) {
    const prng = new Prng(seed);
    const text = Array.from({ length: prng.between(1, 8) }, () => prng.pick(tokens)).join(' ');
    return [['eval', `return ${text}`, '0']];
  },
};
