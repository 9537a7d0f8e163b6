import type { Line } from '../terminal/paint.ts';

/** Draws `left` of `total` as a thin bar of `width` cells that empties from the right. */
export function bar(left: number, total: number, width: number): Line {
  const share = total > 0 ? Math.max(0, Math.min(left / total, 1)) : 0;
  const filled = Math.ceil(share * width);
  return [
    { text: '━'.repeat(filled), tone: 'quiet' },
    { text: '─'.repeat(width - filled), tone: 'faint' },
  ];
}
