/** A simulated cluster in the text: the page of `leto-cluster world` in a frame. */

import { useData, withBase } from 'vitepress';
import { defineComponent, h, onMounted, ref, watch } from 'vue';

/** Where the page in the frame keeps its choice of colours. */
const themeKey = 'leto-cluster-theme';

export const LiveCluster = defineComponent({
  props: {
    /** The end of the page's address, which says what to show: `#world` or `#lesson=election`. */
    fragment: { type: String, required: true },
  },
  setup(props) {
    const { isDark } = useData();
    const frame = ref(null);
    // The frame comes once its colours are known, which a server cannot know.
    const isMounted = ref(false);
    const paint = () => {
      const theme = isDark.value ? 'dark' : 'light';
      localStorage.setItem(themeKey, theme);
      const page = frame.value?.contentDocument?.documentElement;
      if (page) page.dataset.theme = theme;
    };
    onMounted(() => {
      paint();
      isMounted.value = true;
    });
    watch(isDark, paint);
    const address = () => withBase('/world.html') + props.fragment;
    const cluster = () =>
      h('iframe', {
        ref: frame,
        title: 'A simulated cluster',
        src: address(),
        loading: 'lazy',
      });
    // A frame is small on a phone, and has no address to keep. With a target, VitePress leaves the link alone.
    return () => [
      h('div', { class: 'live-cluster' }, isMounted.value ? [cluster()] : []),
      h(
        'p',
        h('a', { href: address(), target: '_self' }, 'Open this cluster on a page of its own'),
      ),
    ];
  },
});
