/** VitePress's own theme, in the colours of the page, with clusters in the text. */

import defaultTheme from 'vitepress/theme';
import { h } from 'vue';
import { InstallCommand } from './install-command.js';
import { LiveCluster } from './live-cluster.js';
import './style.css';

export default {
  extends: defaultTheme,
  Layout: () =>
    h(defaultTheme.Layout, null, {
      'home-hero-actions-after': () => h(InstallCommand),
      'home-hero-after': () =>
        h('div', { class: 'home-cluster' }, h(LiveCluster, { fragment: '#world' })),
    }),
  enhanceApp: ({ app }) => app.component('LiveCluster', LiveCluster),
};
