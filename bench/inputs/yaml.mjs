// Writes objects as YAML in kubectl's style.

/** @param {unknown} value */
const isFilled = (value) => typeof value === 'object' && value !== null && Object.keys(value).length > 0;

/** @param {unknown} value */
function scalar(value) {
  const plain = typeof value === 'string' && /^[a-z/][\w ./:@,-]*$/i.test(value) && !/^(true|false|null)$|: /i.test(value);
  return plain ? value : JSON.stringify(value);
}

/** @param {object} value @returns {string} */
export function yaml(value, indent = '') {
  const inner = `${indent}  `;
  if (Array.isArray(value)) return value.map((item) => `${indent}- ${isFilled(item) ? yaml(item, inner).trimStart() : `${scalar(item)}\n`}`).join('');
  return Object.entries(value)
    .map(([key, item]) => `${indent}${key}:${isFilled(item) ? `\n${yaml(item, Array.isArray(item) ? indent : inner)}` : ` ${scalar(item)}\n`}`)
    .join('');
}
