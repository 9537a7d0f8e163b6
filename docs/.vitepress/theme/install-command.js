/** The command that installs and starts a cluster, as tools/site/home-page.ts has taken it from the README. */

import { useData } from 'vitepress';
import { defineComponent, h } from 'vue';

export const InstallCommand = defineComponent(() => {
  const { frontmatter } = useData();
  return () => {
    const { introduction, command } = frontmatter.value.installation ?? {};
    // This is VitePress's markup for a block of code, whose button it serves.
    return h('div', { class: 'home-install vp-doc' }, [
      h('p', introduction),
      h('div', { class: 'language-sh' }, [
        h('button', { class: 'copy', title: 'Copy the command' }),
        h('span', { class: 'lang' }, 'sh'),
        h('pre', h('code', command)),
      ]),
    ]);
  };
});
