// Clusters of the corpus as a user would paste them: all files of a folder, concatenated.
import { readFile, readdir } from 'node:fs/promises';

const folder = new URL('../corpus/real/', import.meta.url);

// The files of one case. A file without a prompt line gets the command that it is named after.
export async function corpus(name) {
  const files = (await readdir(new URL(`${name}/`, folder))).filter((it) => it.endsWith('.txt')).sort();
  const texts = await Promise.all(files.map((it) => readFile(new URL(`${name}/${it}`, folder), 'utf8')));
  return texts.join('\n\n');
}
