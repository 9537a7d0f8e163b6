/** Shortens a node's own messages and persisted field for display. They may hold any JSON. */

import { shortened, withVisibleControls } from '../../../core/base/index.ts';
import type { CustomMessage, LabCommand } from '../cluster/protocol.ts';
import { labCommandText } from '../judge/entries.ts';
import { type Fields, isFields } from '../wire/fields.ts';

const fieldsMax = 4;
const charsMax = 32;

function isCommand(value: unknown): value is LabCommand {
  if (!isFields(value) || typeof value.key !== 'string') return false;
  return value.op === 'get' || (value.op === 'set' && typeof value.value === 'string');
}

export function customValueText(value: unknown): string {
  const { lastIncludedIndex: index, lastIncludedTerm: term } = isFields(value)
    ? value
    : ({} as Fields);
  if (typeof index === 'number' && typeof term === 'number')
    return `up to index ${index} of term ${term}`;
  const isWord = typeof value === 'string' && /^[a-z]\w*$/i.test(value);
  const text = isCommand(value) ? labCommandText(value) : isWord ? value : JSON.stringify(value);
  return withVisibleControls(shortened(text, charsMax));
}

/** Returns a text such as `term 2, granted true`. `term` leads, even where a JSON library sorts the names. */
export function customDetails({ type: _, term, ...others }: CustomMessage): string {
  const fields = Object.entries({ term, ...others }).filter(([, value]) => value !== undefined);
  const shown = fields.slice(0, fieldsMax).map((field) => field.map(customValueText).join(' '));
  return shown.join(', ') + (fields.length > fieldsMax ? ', …' : '');
}
