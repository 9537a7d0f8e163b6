/** The public interface of the terminal UI. */
export { type Guide, type GuideParagraph, type GuideText, preparing } from './panels/guide.js';
export { runTui } from './run-tui.js';
export type { Theme } from './terminal/theme.js';
export type { TuiOptions } from './tui-options.js';
