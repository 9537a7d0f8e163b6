module.exports = () => globalThis.cluster.close();
