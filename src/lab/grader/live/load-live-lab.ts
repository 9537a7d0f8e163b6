/** Loads the live lab lazily, because only `lab up` needs it and its RESP code is slow to load. */

export async function loadLiveLab() {
  const { LiveLab } = await import('./live-lab.ts');
  return { LiveLab };
}
