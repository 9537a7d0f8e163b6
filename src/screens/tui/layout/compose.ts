/** Puts one whole screen together: the title, the panels, a lesson's text, the status line and the keys. */

import { shownCommand } from '../../../core/control/index.ts';
import { slideOf } from '../../picture/index.ts';
import { keyLine, lessonKeyLine } from '../bars/key-line.ts';
import { requestLine } from '../bars/request-line.ts';
import { statusLines } from '../bars/status-line.ts';
import { suggestionLine, suggestionOf } from '../bars/suggestion.ts';
import { titleLines } from '../bars/title-line.ts';
import { type GuideText, guidePage, preparing, slideText } from '../panels/guide.ts';
import { tallyLine } from '../panels/timeline-panel.ts';
import type { Scene } from '../scene.ts';
import { figureLines } from '../slide/figure.ts';
import { titleSlideLines } from '../slide/title.ts';
import type { Line } from '../terminal/paint.ts';
import { oneLine, quiet } from '../text/format.ts';
import { type Frame, frameColumns, frameRows } from '../text/frame.ts';
import { arrange, type Band, type PlacedPanel } from './arrange.ts';
import { wantsPanels } from './focus.ts';
import type { Size } from './layout.ts';

/** The blank columns on each side of the lines that have no frame. */
export const marginColumns = 1;
/** In a lower terminal, a zoomed panel also takes the room of a lesson's text. */
const zoomBesideGuideRowsMin = 24;
/** The heading and text below a slide. At 80x24 they leave two lines for each of five nodes. */
const slideTextRows = 11;

interface Composition {
  /** The given scene, with the panels that found room. */
  readonly scene: Scene;
  readonly title: readonly Line[];
  readonly bands: readonly Band[];
  readonly status: readonly Line[];
  readonly guide: Frame | null;
  readonly keys: Line;
  /** True if a lesson's slide and text, which are then in `title`, replace all frames. */
  readonly isSlide?: boolean;
}

export function compose(scene: Scene, text: GuideText | null, size: Size): Composition {
  const hasSlide = text?.direction !== undefined && !text.direction?.layers.includes('dashboard');
  if (!hasSlide || wantsPanels(scene.ui)) return composePanels(scene, text, size);
  return composeSlide(scene, text, { ...size, columns: size.columns - 2 * marginColumns });
}

function composePanels(given: Scene, guideText: GuideText | null, size: Size): Composition {
  const { ui, isGuided } = given;
  const columns = size.columns - 2 * marginColumns;
  const isCovered = ui.isHelpOpen || (ui.isZoomed && size.rows < zoomBesideGuideRowsMin);
  const guide = isGuided && !isCovered ? guidePage(guideText ?? preparing, size) : null;
  const urgent = statusLines(given, columns);
  const suggestion = urgent.length === 0 ? suggestionOf(given) : null;
  const usual = suggestion
    ? suggestionLine(given, suggestion, columns)
    : isGuided
      ? requestLine(given, columns)
      : [];
  const status = urgent.length > 0 ? urgent : [usual];
  const title = titleLines(given, columns);
  const rowsTaken = title.length + status.length + (guide ? guide.lines.length + frameRows : 0) + 1;
  const bands = arrange(given, { ...size, rows: size.rows - rowsTaken });
  const scene = { ...given, shown: bands.flat().map(({ name }) => name) };
  const keys =
    guide && !ui.prompt
      ? lessonKeyLine(scene, guide.keys, columns)
      : keyLine(scene, suggestion?.action, columns);
  return { scene, title, bands, status, guide, keys };
}

/** The picture's size depends only on the terminal's, so that neither an answer nor a prompt moves it. */
function composeSlide(scene: Scene, text: GuideText, { columns, rows }: Size): Composition {
  const textRows = Math.min(slideTextRows, Math.floor(rows / 2));
  const room = { columns, rows: rows - textRows - 1 };
  const slide = text.direction && slideOf(scene.view, text.direction);
  const picture =
    slide && !text.direction?.title
      ? figureLines(scene, slide, room)
      : titleSlideLines(text.direction?.title ?? '', room);
  const status = statusLines(scene, columns);
  const page = slideText(text, { columns, rows: textRows - status.length });
  const keys = scene.ui.prompt
    ? keyLine(scene, undefined, columns)
    : lessonKeyLine(scene, page.keys, columns);
  const title = [...picture, ...page.lines];
  return { scene, title, bands: [], status, guide: null, keys, isSlide: true };
}

/** A screen as plain data: all that is visible, and nothing else. */
export interface DrawnScreen extends Omit<Composition, 'scene' | 'bands'> {
  readonly bands: readonly (readonly (Size & { readonly frame: Frame })[])[];
}

export function drawn(composition: Composition): DrawnScreen {
  const { title, status, guide, keys } = composition;
  const bands = composition.bands.map((band) =>
    band.map((placed) => ({
      frame: frameOf(composition, placed),
      columns: placed.columns,
      rows: placed.rows,
    })),
  );
  return { title, bands, status, guide, keys };
}

/** Draws a panel, and adds to its frame what depends on the rest of the screen. */
function frameOf({ scene, bands }: Composition, placed: PlacedPanel): Frame {
  const { name, panel, columns, rows } = placed;
  const frame = panel.draw(scene, columns - frameColumns, rows - frameRows);
  // The nodes have the focus most of the time, and their selection mark is accent enough.
  const hasFocus = name === scene.ui.focus && name !== 'nodes';
  const isLowest = placed === bands.at(-1)?.[0] && !frame.border && name !== 'help';
  return {
    ...(isLowest && footerOf(scene)),
    ...frame,
    ...(hasFocus && { border: { shape: 'focused', tone: 'accent' } }),
  };
}

/** The lowest frame shows the last action as a command, and the background writes if the timeline is hidden. */
function footerOf(scene: Scene): Partial<Frame> {
  const { view, shown, isGuided } = scene;
  const bottomLeft = shown.includes('timeline') ? [] : tallyLine(scene);
  if (!view.lastAct || isGuided) return { bottomLeft };
  // The view also names what was undone, but the verb takes no arguments.
  const verb = oneLine(view.lastAct.verb).replace(/^undo .*/, 'undo');
  return { bottomLeft, bottomRight: [quiet(`last action: ${shownCommand(view, verb)}`)] };
}
