/**
 * Runs the real page without a browser. The page gets a DOM that has no layout, and a clock that
 * the test advances, so its pauses cost no time and every run is the same.
 */

import { setImmediate } from 'node:timers/promises';
import { createClock } from '@sinonjs/fake-timers';
import { type Element, Window } from 'happy-dom';
import { Listeners } from '../../../src/core/base/index.ts';
import type { SimulatedCluster } from '../../../src/screens/web/page/sources/simulated-cluster.ts';
import '../../helpers/load-tsx.ts';

/** What every element measures. It is generous, so that the picture leaves nothing out for lack of room. */
export const pictureSize = { width: 1880, height: 800 };

/** Imports a module of the page. This hides it from the type check of the tests, which lacks the browser's types. */
export function importFromPage(name: string) {
  return import(`../../../src/screens/web/page/${name}`);
}

/** Longer than any pause of a lesson, and than any one motion. */
const frameMs = 2000;
/** React takes a turn of the event loop for each round of drawing or effects. Its clock stands still, so load adds none. */
const turnsPerFrame = 8;

/** What a browser's tab would be. */
export interface Tab {
  readonly window: Window;
  readonly body: Element;
  readonly clock: ReturnType<typeof createClock>;
  /** Lets frames pass. In each, the clock jumps by `ms` and every timer that is due fires once. */
  readonly pass: (frames: number, ms?: number) => Promise<void>;
  /** Shows the component `name` of one of the page's modules. */
  readonly render: (module: string, name: string, props: object) => Promise<void>;
  /** Replaces further globals until the tab closes. */
  readonly define: (globals: Record<string, unknown>) => void;
}

export interface PageInNode extends Pick<Tab, 'body' | 'pass'> {
  /** Tells the page that its cluster has changed, and gives it this many frames to show that. */
  readonly draw: (frames: number) => Promise<void>;
  /** Subscribes to every change of the cluster, drawn or not. */
  readonly subscribe: SimulatedCluster['subscribe'];
}

/** Keeps a tab open while `use` runs. This replaces globals, so only one can be open at a time. */
export async function withTab(
  motion: 'reduced' | 'full',
  use: (tab: Tab) => Promise<void>,
): Promise<void> {
  const window = new Window({ url: 'http://localhost/' });
  const clock = createClock();
  reducedMotion.matches = motion === 'reduced';
  Object.assign(window.Element.prototype, withoutAnimations, { setPointerCapture() {} });
  const restores: (() => void)[] = [];
  const define: Tab['define'] = (globals) => void restores.unshift(replaceGlobals(globals));
  define({ ...globalsOfWindow(window), ...globalsOfClock(clock) });
  const errors: unknown[] = [];
  const pass = async (frames: number, ms = frameMs) => {
    for (let frame = 0; frame < frames; frame += 1) {
      clock.jump(ms);
      for (let turn = 0; turn < turnsPerFrame; turn += 1) await setImmediate();
      if (errors.length > 0) throw errors[0];
    }
  };
  try {
    const [{ createElement }, { createRoot }] = await loadReact();
    const { body } = window.document;
    const root = createRoot(body, { onUncaughtError: (error) => void errors.push(error) });
    const render: Tab['render'] = async (module, name, props) =>
      root.render(createElement((await importFromPage(module))[name], props));
    await use({ window, body, clock, pass, render, define }).finally(async () => {
      root.unmount();
      await pass(1);
    });
  } finally {
    for (const restore of restores) restore();
    await window.happyDOM.close();
  }
}

/** Shows `cluster` while `use` runs. */
export function withPage(
  cluster: SimulatedCluster,
  motion: 'reduced' | 'full',
  use: (page: PageInNode) => Promise<void>,
): Promise<void> {
  return withTab(motion, async ({ body, pass, render }) => {
    const { subscribe } = cluster;
    const announce = withholdChanges(cluster);
    const draw = async (frames: number) => {
      await pass(1);
      announce();
      await pass(frames);
    };
    await render('panels/simulation.tsx', 'SimulatedPage', { cluster, problem: null });
    await use({ body, pass, draw, subscribe }).finally(() => cluster.teach({ type: 'leave' }));
  });
}

/** Drawing the moments between two scenes would take most of a test's time. Returns a function that reports a change. */
function withholdChanges(cluster: SimulatedCluster): () => void {
  const listeners = new Listeners();
  // The cluster keeps its state current only while it has a subscriber.
  cluster.subscribe(() => {});
  Object.assign(cluster, { subscribe: listeners.subscribe });
  return () => listeners.emit();
}

/** Loads the build of React that the page ships with, which is also several times faster. */
async function loadReact() {
  const { NODE_ENV: before } = process.env;
  process.env.NODE_ENV = 'production';
  try {
    return await Promise.all([
      import('react'),
      import('react-dom/client'),
      import('react/jsx-runtime'),
    ]);
  } finally {
    if (before === undefined) delete process.env.NODE_ENV;
    else process.env.NODE_ENV = before;
  }
}

/** All pages share this answer, because the page's code asks only once. */
const reducedMotion = { matches: true };

const withoutAnimations = {
  animate: () => ({ cancel() {}, finish() {}, pause() {}, play() {} }),
  getAnimations: () => [],
};

class FixedSizeObserver {
  readonly observe: () => void;

  constructor(report: (entries: unknown[]) => void) {
    this.observe = () => report([{ contentRect: pictureSize }]);
  }

  disconnect(): void {}
}

function globalsOfWindow(window: Window) {
  const { document, location, history, localStorage, navigator, Element, HTMLElement } = window;
  return {
    ...{ window, document, location, history, localStorage, navigator, Element, HTMLElement },
    addEventListener: window.addEventListener.bind(window),
    removeEventListener: window.removeEventListener.bind(window),
    getComputedStyle: window.getComputedStyle.bind(window),
    matchMedia: (query: string) =>
      query.includes('reduced-motion') ? reducedMotion : window.matchMedia(query),
    sessionStorage: window.sessionStorage,
    MutationObserver: window.MutationObserver,
    ResizeObserver: FixedSizeObserver,
  };
}

function globalsOfClock(clock: ReturnType<typeof createClock>) {
  const { setTimeout, clearTimeout, setInterval, clearInterval } = clock;
  const { requestAnimationFrame, cancelAnimationFrame } = clock;
  return {
    ...{ setTimeout, clearTimeout, setInterval, clearInterval },
    ...{ requestAnimationFrame, cancelAnimationFrame },
    performance: { now: () => clock.now },
  };
}

/** Returns a function that puts the former globals back. */
function replaceGlobals(globals: Record<string, unknown>): () => void {
  const former = new Map(
    Object.keys(globals).map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name)]),
  );
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
  return () => {
    for (const [name, descriptor] of former) {
      if (descriptor) Object.defineProperty(globalThis, name, descriptor);
      else Reflect.deleteProperty(globalThis, name);
    }
  };
}
