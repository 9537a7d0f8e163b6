module.exports = () => Promise.all(globalThis.clusters.map((cluster) => cluster.close()));
