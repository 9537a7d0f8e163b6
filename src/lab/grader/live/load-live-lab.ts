/** Loads the live lab only for `lab up`, because its ports need code that takes long to load. */

export async function loadLiveLab() {
  const { LiveLab } = await import('./live-lab.js');
  return { LiveLab };
}
