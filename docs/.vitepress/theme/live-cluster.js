/** A simulated cluster in the text: the page of `leto-cluster world` in a frame. */

import { useData, withBase } from 'vitepress';
import { defineComponent, h, onBeforeUnmount, onMounted, ref, watch } from 'vue';

/** Where the page in the frame keeps the colours that the visitor has chosen. Only that page writes it. */
const themeKey = 'leto-cluster-theme';

/** Returns null if the browser blocks the storage, as in some private windows. */
function storage(name) {
  try {
    return window[name];
  } catch {
    return null;
  }
}

/** Gives the frame the site's colours, unless the visitor has chosen others there. */
function useSiteColours(frame) {
  const { isDark } = useData();
  const isPainted = ref(false);
  const paint = () => {
    const page = frame.value?.contentDocument?.documentElement;
    if (page) page.dataset.theme = isDark.value ? 'dark' : 'light';
  };
  watch(isDark, paint);
  const onLoad = () => {
    if ((storage('localStorage')?.getItem(themeKey) ?? 'system') === 'system') paint();
    isPainted.value = true;
  };
  return { isPainted, onLoad };
}

/** Returns the fragment with which the frame opens: where the visitor has left it in this tab. A server has none. */
function useResumedFragment(frame, first) {
  const key = `leto-cluster-frame ${first}`;
  const resumed = ref(null);
  const keep = () => {
    const hash = frame.value?.contentWindow?.location.hash;
    if (hash) storage('sessionStorage')?.setItem(key, hash);
  };
  onMounted(() => {
    resumed.value = storage('sessionStorage')?.getItem(key) ?? first;
    addEventListener('pagehide', keep);
  });
  onBeforeUnmount(() => {
    keep();
    removeEventListener('pagehide', keep);
  });
  return resumed;
}

export const LiveCluster = defineComponent({
  props: {
    /** The end of the page's address, which says what to show: `#world` or `#lesson=election`. */
    fragment: { type: String, required: true },
  },
  setup(props) {
    const frame = ref(null);
    const { isPainted, onLoad } = useSiteColours(frame);
    const resumed = useResumedFragment(frame, props.fragment);
    const addressOf = (fragment) => withBase('/world.html') + fragment;
    const linked = ref(null);
    // The frame's own address names no cluster until the visitor acts, and then lags behind. So ask its page.
    const updateLink = async () => {
      const page = frame.value?.contentWindow;
      const shown = await page?.shownFragment?.().catch(() => null);
      linked.value = shown ?? (page?.location.hash || null);
    };
    const href = () => addressOf(linked.value ?? resumed.value ?? props.fragment);
    const open = async (event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      event.preventDefault();
      await updateLink();
      location.assign(href());
    };
    const cluster = () =>
      h('iframe', {
        ref: frame,
        title: 'A simulated cluster',
        src: addressOf(resumed.value),
        loading: 'lazy',
        style: { opacity: isPainted.value ? 1 : 0 },
        onLoad,
      });
    // A frame is small on a phone, and has no address to share. With a target, VitePress leaves the link alone.
    // The browser reads `href` itself to open a new tab or to copy the link, so it is updated before any click.
    const link = {
      target: '_self',
      onClick: open,
      onPointerenter: updateLink,
      onFocus: updateLink,
    };
    return () => [
      h('div', { class: 'live-cluster' }, resumed.value ? [cluster()] : []),
      h('p', h('a', { ...link, href: href() }, 'Open this cluster on a page of its own')),
    ];
  },
});
