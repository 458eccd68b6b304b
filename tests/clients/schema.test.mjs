// Real reports follow the schema that the program prints, according to an independent validator.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { ROOT, recording, run } from './program.mjs';

/** The published schema allows fields that later versions add. This copy does not, so that a missing field shows. */
const closed = JSON.parse(run('schema'), (_, it) => (it?.properties && it.type === 'object' ? { ...it, additionalProperties: false } : it));
const validate = new Ajv2020({ validateFormats: false }).compile(closed);

test('the reports on the gallery and on recordings are valid', () => {
  const gallery = readdirSync(join(ROOT, 'gallery')).map((it) => [join(ROOT, 'gallery', it, 'outputs.txt')]);
  const changed = ['fault', 'repaired'].map((it) => recording(`bad-command.${it}.txt.gz`));
  for (const paths of [...gallery, changed, gallery.slice(0, 2).flat()]) {
    assert.ok(validate(JSON.parse(run('--json', ...paths))), `${paths}: ${JSON.stringify(validate.errors)}`);
  }
});

test('a report with an unknown severity is not valid', () => {
  const report = JSON.parse(run('--json', recording('bad-command.fault.txt.gz')));
  report.findings[0].severity = 'fatal';
  assert.equal(validate(report), false);
});
