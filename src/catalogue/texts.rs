//! Checks the YAML files with the texts of the diagnosis, and writes the Rust that names each text and its slots. Only `build.rs` compiles
//! this file.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

use serde::Deserialize;

/// Each `NAME.yaml` in this folder or below it has the texts of the `NAME.rs` beside it.
pub(crate) const FOLDER: &str = "src/diagnose";

/// The `en` and `zh` blocks of a catalogue entry, with keys of the author's choice.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Texts {
    en: BTreeMap<String, String>,
    zh: BTreeMap<String, String>,
}

/// One module for each file: `rules/crashloop.yaml` becomes `rules_crashloop`.
pub(crate) fn modules() -> Result<String, Box<dyn Error>> {
    let mut code = String::new();
    for path in files(Path::new(FOLDER))? {
        let stem = path.strip_prefix(FOLDER)?.with_extension("");
        let name: Vec<_> = stem.iter().map(|part| part.to_string_lossy()).collect();
        let items = items(&fs::read_to_string(&path)?).map_err(|error| format!("{}: {error}", path.display()))?;
        code += &format!("pub(crate) mod {} {{\n{items}}}\n", name.join("_"));
    }
    Ok(code)
}

fn files(folder: &Path) -> std::io::Result<BTreeSet<PathBuf>> {
    let mut found = BTreeSet::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(files(&path)?);
        } else if path.extension().is_some_and(|it| it == "yaml") {
            found.insert(path);
        }
    }
    Ok(found)
}

/// For each text, a constant and a struct of the same name with one field for each slot. `say!` fills in the struct, so a missing or
/// surplus value does not compile, and an unused constant is a warning.
fn items(yaml: &str) -> Result<String, Box<dyn Error>> {
    // Unlike a `BTreeMap`, a `Value` refuses a key that appears twice.
    let Texts { en, mut zh } = serde_yaml_ng::from_value(serde_yaml_ng::from_str(yaml)?)?;
    let mut code = String::new();
    for (key, english) in &en {
        let chinese = zh.remove(key).ok_or_else(|| format!("`{key}` has no Chinese text"))?;
        if slots(english) != slots(&chinese) {
            return Err(format!("the two languages of `{key}` use different values").into());
        }
        let fields: Vec<String> = slots(english).iter().map(|slot| format!("pub {slot}: ()")).collect();
        code += &format!("pub(crate) const {key}: crate::base::i18n::Text = crate::text!({english:?}, {chinese:?});\n");
        code += &format!("#[allow(dead_code)] pub(crate) struct {key} {{ {} }}\n", fields.join(", "));
    }
    zh.keys().next().map_or(Ok(code), |key| Err(format!("`{key}` has no English text").into()))
}

fn slots(template: &str) -> BTreeSet<&str> {
    let names = template.split('{').skip(1).filter_map(|part| Some(part.split_once('}')?.0));
    names.filter(|name| !name.is_empty() && name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')).collect()
}
