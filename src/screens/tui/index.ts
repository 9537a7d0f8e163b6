/** The public interface of the terminal UI. */
export { type Guide, type GuideParagraph, type GuideText, preparing } from './panels/guide.ts';
export type { Theme } from './terminal/theme.ts';
export type { TuiOptions } from './tui-options.ts';

/** Loads the components. They are JSX, which Node cannot run, so importing this folder must not load them. */
export const loadComponents = () => import('./run-tui.tsx');
