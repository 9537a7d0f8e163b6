/** Finds a place for each note and label of a slide: beside its node if possible, and otherwise in the caption. */

import type { Slide } from '../../picture/index.ts';
import type { Line } from '../terminal/paint.ts';
import { cutLine, oneLine, strong } from '../text/format.ts';
import { type Blocks, blankLines, placeNote } from './blocks.ts';

type Label = Slide['labels'][number];

interface Frame {
  /** The screen column at which each index starts. Empty if logs are hidden. */
  readonly entryLefts: readonly number[];
  readonly nameLine: number;
  readonly columns: number;
}

/** Adds the slide's labels and each node's `notes` to the blocks, and returns the caption that goes below them. */
export function annotate(blocks: Blocks, slide: Slide, notes: Line[][], frame: Frame): Line[] {
  const { entryLefts, nameLine, columns } = frame;
  const notesArea = { left: blocks.width(), right: columns, top: nameLine };
  // At worst, everything needs a line of the caption to itself.
  const caption = blankLines(slide.labels.length + notes.flat().length);
  const addToCaption = (note: Line, left: number) =>
    placeNote(caption, note, { left, right: columns, top: 0 });

  // These come first, because only the caption's top line touches the logs that they point at.
  for (const label of slide.labels.filter((one) => ownerOf(one, slide) === null)) {
    const entryLeft = entryLefts[positionOfEntry(label, slide) ?? -1];
    const isPlaced =
      entryLeft === undefined
        ? addToCaption(labelLine(label.text), notesArea.left)
        : addToCaption(labelLine(`↑ ${label.text}`), entryLeft);
    if (!isPlaced) addToCaption(labelLine(label.text), 0);
  }

  for (const [at, { node }] of slide.rows.entries()) {
    const labels = slide.labels.filter((label) => ownerOf(label, slide) === node.id);
    const place = (note: Line, pointer: Line) => {
      const isPlaced = blocks.place(at, [...pointer, ...note], notesArea);
      if (!isPlaced) addToCaption(cutLine([strong(` ${node.id} ← `), ...note], columns), 0);
    };
    for (const note of notes[at] ?? []) place(note, []);
    for (const { text } of labels) place(labelLine(text), [strong('◀ ')]);
  }
  return caption;
}

/** Returns the node beside which a label belongs, or null if it belongs in the caption. */
function ownerOf(label: Label, slide: Slide): string | null {
  if (label.node) return label.node;
  const position = positionOfEntry(label, slide);
  if (position === null) return null;
  const lowest = slide.rows.findLast(({ cells }) => cells[position]?.emphasis === 'pointed');
  // From the caption, a label seems to point at the last node's entry, even if it is not about that one.
  return lowest && lowest !== slide.rows.at(-1) ? lowest.node.id : null;
}

/** Returns the position of a label's first entry among the indexes that are drawn, or null if it is not among them. */
function positionOfEntry({ entries }: Label, slide: Slide): number | null {
  if (!entries || !slide.shows('logs')) return null;
  const position = slide.indexes.indexOf(entries.from);
  return position < 0 ? null : position;
}

function labelLine(text: string): Line {
  return [strong(oneLine(text))];
}
