/** The components and hooks of the cluster page that the lab's page reuses. They run only in a browser. */

export { ClusterPicture, dashboardLayers, drawnIn } from './cluster-picture.js';
export { scrolledByKeys } from './input/scrolled-by-keys.js';
export { useKeys } from './input/use-keys.js';
export { usePacedView } from './motion/use-paced-view.js';
export { mountPage } from './mount-page.js';
export { CopyLink } from './panels/copy-link.js';
export { useDiagram } from './panels/diagram-tabs.js';
export { Problem } from './panels/problem.js';
export { ThemeButton, useIsProjected } from './panels/theme-button.js';
export { blankState, type ShownCluster } from './sources/shown-cluster.js';
export { unpackedText } from './sources/unpacked-text.js';
export { LogCell } from './stage/log-cell.js';
export { useSize } from './use-size.js';
export { TermColours } from './use-term-colour.js';
export { variables } from './variables.js';
