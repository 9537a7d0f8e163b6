/** The components and hooks of the cluster page that the lab's page reuses. They run only in a browser. */

export { ClusterPicture, dashboardLayers, drawnIn } from './cluster-picture.tsx';
export { repeatable } from './input/double-clicks.ts';
export { scrolledByKeys } from './input/scrolled-by-keys.ts';
export { useKeys } from './input/use-keys.ts';
export { usePacedView } from './motion/use-paced-view.ts';
export { mountPage } from './mount-page.tsx';
export { CopyLink } from './panels/copy-link.tsx';
export { useDiagram } from './panels/diagram-tabs.tsx';
export { Problem } from './panels/problem.tsx';
export { ThemeButton, useIsProjected } from './panels/theme-button.tsx';
export { blankState, type ShownCluster } from './sources/shown-cluster.ts';
export { unpackedText } from './sources/unpacked-text.ts';
export { LogCell } from './stage/log-cell.tsx';
export { useSize } from './use-size.ts';
export { TermColours } from './use-term-colour.ts';
export { variables } from './variables.ts';
