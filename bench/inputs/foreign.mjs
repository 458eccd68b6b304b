// Files that have nothing to do with Kubernetes, which somebody drops by mistake.
import { fill, Random, times, word } from './random.mjs';

const WORDS = `the a of to and in that for with on as by from was were is are has had not but after before during harbour ferry timetable council
  garden winter river bridge market library teacher museum village recipe flour weather journey letter window station morning price report
  opened carried planned repaired measured described visited changed followed early narrow quiet northern wooden several public ordinary`.split(/\s+/);

/** A spreadsheet of orders. @param {number} bytes */
export function csv(bytes) {
  const random = new Random(2);
  let id = 100_000;
  const order = () => {
    const date = new Date(Date.UTC(2025, 0, 1 + random.below(600))).toISOString().slice(0, 10);
    const note = times(random.below(6), () => random.pick(WORDS)).join(' ');
    const [country, state] = [random.pick(['DE', 'FR', 'JP', 'BR', 'CA']), random.pick(['paid', 'shipped', 'returned', 'open'])];
    return `${id++},${date},${word(random.below(9_000))},${country},${1 + random.below(20)},${(random.below(90_000) / 100).toFixed(2)},${state},"${note}"\n`;
  };
  return `id,date,customer,country,quantity,price,state,note\n${fill(bytes, order)}`;
}

/** Paragraphs of prose between pieces of source code. @param {number} bytes */
export function proseAndCode(bytes) {
  const random = new Random(3);
  const name = () => word(random.below(5_000));
  const sentence = () => `The ${times(5 + random.below(14), () => random.pick(WORDS)).join(' ')}.`;
  const paragraph = () => times(2 + random.below(5), sentence).join(' ');
  const pieces = [
    paragraph,
    () => paragraph().replace(/(.{60,}?) /g, '$1\n'),
    () => `## ${name()}\n\n${times(3, () => `- ${sentence()}`).join('\n')}`,
    () =>
      `def ${name()}(rows, limit=${random.below(99)}):\n    """${sentence()}"""\n    for row in rows:\n        if row.${name()} > limit:\n            yield row`,
    () =>
      `function ${name()}(items) {\n  const options = {\n    ${name()}: ${random.below(999)},\n  };\n  return items.map((it) => ${name()}(it, options));\n}`,
    () => `static int ${name()}(const char *path)\n{\n\tint fd = open(path, O_RDONLY);\n\tif (fd < 0)\n\t\treturn -1;\n\treturn ${name()}(fd);\n}`,
    () => `SELECT ${name()}, count(*)\nFROM   ${name()}\nWHERE  ${name()} > ${random.below(500)}\nGROUP  BY 1;`,
  ];
  return fill(bytes, () => `${random.pick(pieces)()}\n\n`);
}
