// The made-up logs of a story.

/** @typedef {import('./servers.mjs').Thing} Thing */

/**
 * The logs that a story gives its pods, in story time. If several logs match a pod, the most specific one is used.
 * @param {import('./stage.mjs').Story} story
 * @param {Thing[]} pods
 * @param {import('./clock.mjs').Clock} time
 */
export function logs(story, pods, time) {
  const parts = (/** @type {string} */ of) => (/([^ :!]+)(?: ([^!]+))?(?::([^!]+))?/.exec(of) ?? []).slice(1);
  return Object.entries(story.logs).flatMap(([of, log]) => {
    const [begin, image = '', container] = parts(of);
    return pods.flatMap(({ metadata, spec, status }) => {
      const name = `${metadata.namespace}/${metadata.name}`;
      const better = Object.keys(story.logs).some((it) => parts(it)[0].length > begin.length && name.startsWith(parts(it)[0]));
      const all = [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])];
      const wrote = all.find((it) => (it.restartCount || !it.state.waiting) && (!container || it.name === container));
      if (!name.startsWith(begin) || better || !spec.containers[0].image.endsWith(image) || !wrote) return [];
      const before = of.endsWith('!');
      const text = time.log(log, before ? '' : wrote.state.running?.startedAt, Number.parseInt(metadata.uid.slice(0, 4), 16));
      const address = (/** @type {string} */ of) => pods.find((it) => `${it.metadata.namespace}/${it.metadata.name}`.startsWith(of))?.status.podIP;
      const placed = text.replaceAll('ADDRESS', status.podIP).replace(/IP\((.*?)\)/g, (_, of) => address(of));
      return { namespace: metadata.namespace, pod: metadata.name, container, previous: before, text: `${placed.trim()}\n` };
    });
  });
}
