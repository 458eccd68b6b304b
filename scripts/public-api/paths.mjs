// The public paths in rustdoc's JSON, and how they differ from those of the releases.

/**
 * @typedef {{ id: number, name: string | null, attrs: unknown[], inner: Record<string, any> }} Item
 * @typedef {{ root: number, index: Record<string, Item> }} Crate
 */

/** @param {Item} item */
const isHidden = (item) => JSON.stringify(item.attrs).includes('doc(hidden)');

/**
 * The fields, variants, and own methods and constants of a type or trait.
 * @param {Crate} crate
 * @param {Item | undefined} item
 * @returns {Item[]}
 */
function members(crate, item) {
  if (item?.inner.type_alias) return members(crate, crate.index[item.inner.type_alias.type.resolved_path?.id]);
  const type = item?.inner.struct ?? item?.inner.enum ?? item?.inner.trait ?? {};
  const blocks = (type.impls ?? []).map((/** @type {number} */ id) => crate.index[id]?.inner.impl);
  const methods = blocks.flatMap((/** @type {any} */ block) => (block && !block.trait ? block.items : []));
  const ids = [type.variants ?? [], type.items ?? [], type.kind?.plain?.fields ?? [], methods].flat();
  return ids.map((id) => crate.index[id]).filter((member) => member?.name != null);
}

/**
 * Every public path with its item, which is undefined for a re-export from another crate.
 * @param {Crate} crate
 */
export function publicPaths(crate) {
  /** @type {Map<string, Item | undefined>} */
  const paths = new Map();
  /**
   * @param {Item | undefined} module
   * @param {string} prefix
   * @param {Item[]} parents
   */
  const walk = (module, prefix, parents) => {
    if (!module?.inner.module || parents.includes(module)) return;
    for (const id of module.inner.module.items) {
      const use = crate.index[id]?.inner.use;
      const item = crate.index[use ? use.id : id];
      const name = use?.name ?? item?.name;
      const path = use?.is_glob ? prefix : `${prefix}::${name}`;
      walk(item, path, [...parents, module]);
      if (!name || use?.is_glob) continue;
      paths.set(path, item);
      for (const member of members(crate, item)) paths.set(`${path}::${member.name}`, member);
    }
  };
  walk(crate.index[crate.root], 'porthole', []);
  return paths;
}

/**
 * The ids of the types and fields that a signature mentions.
 * @param {any} value
 * @returns {number[]}
 */
function mentioned(value) {
  if (typeof value !== 'object' || value === null) return [];
  const fields = [value.tuple, value.struct?.fields].flat().filter((id) => typeof id === 'number');
  return [...(typeof value.id === 'number' ? [value.id] : []), ...fields, ...Object.values(value).flatMap(mentioned)];
}

/**
 * The documented items at the root, and all that their members and signatures lead to.
 * @param {Crate} crate
 */
function reachable(crate) {
  const atRoot = crate.index[crate.root]?.inner.module.items.map((/** @type {number} */ id) => crate.index[id]);
  /** @type {Set<Item>} */
  const found = new Set();
  /** @param {Item | undefined} item */
  const add = (item) => item && !isHidden(item) && found.add(item);
  atRoot.forEach(add);
  // A set also iterates over what is added meanwhile.
  for (const item of found) {
    const ids = [...mentioned(item.inner), ...(item.inner.module?.items ?? [])];
    [...members(crate, item), ...ids.map((id) => crate.index[id])].forEach(add);
  }
  return found;
}

/**
 * @param {Crate} crate
 * @param {Set<string>} released
 */
export function compare(crate, released) {
  const paths = publicPaths(crate);
  const documented = reachable(crate);
  const isAllowed = (/** @type {[string, Item | undefined]} */ [path, item]) => {
    const isData = item?.inner.struct_field !== undefined || item?.inner.variant !== undefined;
    return released.has(path) || (item && documented.has(item)) || (isData && released.has(path.slice(0, path.lastIndexOf('::'))));
  };
  return {
    lost: [...released].filter((path) => !paths.has(path)),
    added: [...paths].filter((entry) => !isAllowed(entry)).map(([path]) => path),
  };
}
